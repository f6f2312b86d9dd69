/** The simulated browser's current page and history. */
import { create } from "zustand";
import { useCluster } from "../store/cluster-store";
import { send } from "../store/session";
import { onTerminalNews } from "../store/terminal-news";
import { lineOf, pageOf, type Page, type Site, type Visit } from "./visit";

/** The browser uses its own hidden terminal session. */
const SESSION = "browser";

interface Browsing {
  /** null: the start page. */
  readonly page: Page | null;
  /** The visit in progress. */
  readonly loading: Visit | null;
  /** Previous URLs, oldest first. */
  readonly before: readonly string[];
  /** By origin. */
  readonly sites: ReadonlyMap<string, Site>;
}

const BLANK: Browsing = { page: null, loading: null, before: [], sites: new Map() };

export const useBrowsing = create<Browsing>()(() => BLANK);
const { getState: get, setState: set } = useBrowsing;

// A fetched page stays when time is rewound. A new session resets the browser.
useCluster.subscribe((state, was) => {
  if (state.session !== was.session) set(BLANK);
});

function leaving(): readonly string[] {
  const { page, before } = get();
  return page === null ? before : [...before, page.url];
}

async function fetched(visit: Visit): Promise<Page> {
  const said = { id: "", out: "", err: "" };
  const stop = onTerminalNews((news) => {
    if (news.session !== SESSION) return;
    // Ignore remaining output of an earlier visit.
    if (news.t === "started") Object.assign(said, { id: news.id, out: "", err: "" });
    if (news.t === "output" && news.id === said.id) said[news.stream] += news.text;
  });
  try {
    const line = lineOf(visit, get().sites.get(new URL(visit.url).origin) ?? {});
    const { code } = await send({ t: "shell", session: SESSION, line, width: 80 });
    return pageOf(visit, code, said.out, said.err);
  } catch (error) {
    return { kind: "failed", url: visit.url, why: error instanceof Error ? error.message : String(error) };
  } finally {
    stop();
  }
}

export async function go(visit: Visit, before: readonly string[] = leaving()): Promise<void> {
  set({ loading: visit });
  const page = await fetched(visit);
  if (get().loading !== visit) return;
  set({ page, loading: null, before: before.at(-1) === page.url ? before.slice(0, -1) : before });
}

export function goBack(): void {
  const { before } = get();
  const url = before.at(-1);
  if (url === undefined) set({ page: null, loading: null });
  else void go({ url }, before.slice(0, -1));
}

/** Stores settings for the page's origin, and reloads the page. */
export function retryWith(url: string, said: Site): void {
  const { sites } = get();
  const { origin } = new URL(url);
  set({ sites: new Map(sites).set(origin, { ...sites.get(origin), ...said }) });
  void go({ url });
}
