/** Serves the files of the built page. */
import path from "node:path";
import { staticMiddleware } from "srvx/static";
import { ONE_FILE_NAME } from "../../shared/contracts/one-file";

/** Security headers that supplement the page's own CSP, notably to forbid framing. */
export const PAGE_HEADERS = {
  "content-security-policy": "frame-ancestors 'none'",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
};

/** The article, the Embed dialog and exports show the page with `?figure` in a frame of the same origin. */
function isFigure(request: Request, pathname: string): boolean {
  return (pathname === "/" || pathname === "/index.html") && new URL(request.url).searchParams.has("figure");
}

/** File names here contain a content hash, so the files are immutable. */
const HASHED = "/assets/";
const A_YEAR = 31_536_000;

/** @param meta name of the meta element that identifies the server type to the page */
export function pageFiles(
  dir: string,
  meta: string,
): (request: Request, pathname: string) => Promise<Response> {
  // The build precompresses the files that benefit.
  const common = { dir, compress: false, encodings: { br: ".br" } };
  // Copies of the single file are passed on, so it must not claim to have a server.
  const marked = (html: string, file: string): string =>
    path.basename(file) === ONE_FILE_NAME
      ? html
      : html.replace("</head>", `<meta name="${meta}" content="1"></head>`);
  const files = staticMiddleware({
    ...common,
    maxAge: 0,
    renderHTML: ({ html, filename }) =>
      new Response(marked(html, filename), {
        headers: { "content-type": "text/html; charset=utf-8", "cache-control": "no-cache" },
      }),
  });
  const hashed = staticMiddleware({ ...common, maxAge: A_YEAR, immutable: true });
  // A whole class downloads the single file at once, so it is not read into memory.
  const streamed = staticMiddleware({ ...common, maxAge: 0 });
  return async (request, pathname) => {
    const serve = pathname.startsWith(HASHED) ? hashed : pathname === `/${ONE_FILE_NAME}` ? streamed : files;
    const found = await serve(request, () => new Response("not found\n", { status: 404 }));
    for (const [name, value] of Object.entries(PAGE_HEADERS)) found.headers.set(name, value);
    if (isFigure(request, pathname)) found.headers.set("content-security-policy", "frame-ancestors 'self'");
    return found;
  };
}
