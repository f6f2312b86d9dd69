/** Serves the last cached build when offline. Other requests, notably the bridge's, bypass it. */
const worker = self as unknown as ServiceWorkerGlobalScope;

/** Injected by the build. File paths are relative to the page's folder, and `files` has no HTML. */
declare const BUILD: {
  readonly id: string;
  readonly files: readonly string[];
  /** Each HTML file's scripts and styles, which distinguish it from that of another build. */
  readonly pages: Readonly<Record<string, readonly string[]>>;
};

const { scope } = worker.registration;
/** Other deployments on the same origin have their own caches. */
const PREFIX = `kubarium ${scope} `;
const CACHE_NAME = PREFIX + BUILD.id;
/** These files have content hashes in their names, so any build's cache can serve them. */
const HASHED = "assets/";
/** A host may allow only figures in frames, so the page is cached with the headers of each of these addresses. */
const PAGES = { app: "./", figure: "./?figure" };
const INDEX = "index.html";
const ARTICLES = Object.keys(BUILD.pages).filter((file) => file !== INDEX);
/** Time to wait for the network before serving the cached page. */
const NETWORK_TIMEOUT_MS = 4000;
/** Limits parallel downloads, to leave bandwidth for code that the user is waiting for. */
const MAX_PARALLEL_DOWNLOADS = 2;

async function fetchFile(file: string): Promise<Response> {
  const response = await fetch(new URL(file, scope), {
    cache: file.startsWith(HASHED) ? "default" : "no-cache",
  });
  const isPage = response.headers.get("content-type")?.startsWith("text/html") === true;
  // Some hosts return HTML for missing files, or another build's page during a deployment.
  const assets = BUILD.pages[Object.values(PAGES).includes(file) ? INDEX : file];
  const html = assets ? await response.clone().text() : "";
  const right = assets ? assets.every((name) => html.includes(name)) : !isPage;
  if (!response.ok || !right) throw new Error(`${file} is not there`);
  // Browsers refuse a redirected response for a navigation.
  return response.redirected ? new Response(response.body, response) : response;
}

/** Caches all files or none, since a partial build would not open. */
async function cacheBuild(): Promise<void> {
  const cache = await caches.open(CACHE_NAME);
  const remaining = [...Object.values(PAGES), ...ARTICLES, ...BUILD.files];
  const download = async (): Promise<void> => {
    for (let file = remaining.shift(); file !== undefined; file = remaining.shift())
      await cache.put(new URL(file, scope), await fetchFile(file));
  };
  try {
    await Promise.all(Array.from({ length: MAX_PARALLEL_DOWNLOADS }, download));
  } catch (error) {
    remaining.length = 0;
    await caches.delete(CACHE_NAME);
    throw error;
  }
  await worker.skipWaiting();
}

/** Keeps the previous build for open tabs that have not loaded all of it. */
async function dropOldBuilds(): Promise<void> {
  const others = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE_NAME);
  await Promise.all(others.slice(0, -1).map((name) => caches.delete(name)));
  await worker.clients.claim();
}

async function cached(file: string): Promise<Response | undefined> {
  return (await caches.open(CACHE_NAME)).match(new URL(file, scope));
}

/** Network first, so that a new build appears at once. Falls back to the cache. */
async function page(request: Request, address: string): Promise<Response> {
  const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS));
  const fetching = fetch(request);
  const first = await Promise.race([fetching, timeout]).catch(() => undefined);
  if (first !== undefined && first.status < 500) return first;
  return (await cached(address)) ?? fetching;
}

async function asset(request: Request): Promise<Response> {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}

worker.addEventListener("install", (event) => event.waitUntil(cacheBuild()));
worker.addEventListener("activate", (event) => event.waitUntil(dropOldBuilds()));
worker.addEventListener("fetch", (event) => {
  const { request } = event;
  const { origin, pathname, searchParams } = new URL(request.url);
  if (request.method !== "GET" || !(origin + pathname).startsWith(scope)) return;
  const file = (origin + pathname).slice(scope.length);
  // Some hosts redirect to the name without its extension.
  const article = ARTICLES.find((name) => name === file || name === `${file}.html`);
  if (file === "" || file === INDEX)
    event.respondWith(page(request, searchParams.has("figure") ? PAGES.figure : PAGES.app));
  else if (article) event.respondWith(page(request, article));
  else if (file.startsWith(HASHED)) event.respondWith(asset(request));
  else if (BUILD.files.includes(file)) {
    event.respondWith(fetch(request).catch(async () => (await cached(file)) ?? Response.error()));
  }
});
