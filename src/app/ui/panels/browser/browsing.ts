/** The simulated browser's current page and history. */
import { create } from "zustand";
import { onSessionReset } from "../../core/session/session-reset";
import { send } from "../../core/session/session-transport";
import { onTerminalEvent } from "../../core/session/terminal-events";
import { curlCommandOf, pageOf, type Page, type SiteSettings, type Visit } from "./visit";

/** The browser uses its own hidden terminal session. */
const SESSION = "browser";

interface Browsing {
  /** The current page, or null for the start page. */
  readonly page: Page | null;
  /** The visit in progress. */
  readonly loading: Visit | null;
  /** Previous URLs, oldest first. */
  readonly before: readonly string[];
  /** Site settings, keyed by origin. */
  readonly sites: ReadonlyMap<string, SiteSettings>;
}

const BLANK: Browsing = { page: null, loading: null, before: [], sites: new Map() };

export const useBrowsing = create<Browsing>()(() => BLANK);
const { getState: get, setState: set } = useBrowsing;

// A fetched page stays when time is rewound. A new session resets the browser.
onSessionReset(() => set(BLANK));

function historyWithCurrent(): readonly string[] {
  const { page, before } = get();
  return page === null ? before : [...before, page.url];
}

async function fetchPage(visit: Visit): Promise<Page> {
  const data = { id: "", out: "", err: "" };
  const stop = onTerminalEvent((news) => {
    if (news.session !== SESSION) return;
    // Ignore remaining output of an earlier visit.
    if (news.t === "started") Object.assign(data, { id: news.id, out: "", err: "" });
    if (news.t === "output" && news.id === data.id) data[news.stream] += news.text;
  });
  try {
    const line = curlCommandOf(visit, get().sites.get(new URL(visit.url).origin) ?? {});
    const { code } = await send({ t: "shell", session: SESSION, line, width: 80 });
    return pageOf(visit, code, data.out, data.err);
  } catch (error) {
    return { kind: "failed", url: visit.url, why: error instanceof Error ? error.message : String(error) };
  } finally {
    stop();
  }
}

export async function navigateTo(
  visit: Visit,
  before: readonly string[] = historyWithCurrent(),
): Promise<void> {
  set({ loading: visit });
  const page = await fetchPage(visit);
  if (get().loading !== visit) return;
  set({ page, loading: null, before: before.at(-1) === page.url ? before.slice(0, -1) : before });
}

export const rejectAddress = (url: string, why: string): void =>
  set({ page: { kind: "failed", url, why }, loading: null });

export function goBack(): void {
  const { before } = get();
  const url = before.at(-1);
  if (url === undefined) set({ page: null, loading: null });
  else void navigateTo({ url }, before.slice(0, -1));
}

/** Stores settings for the page's origin, and reloads the page. */
export function retryWith(url: string, data: SiteSettings): void {
  const { sites } = get();
  const { origin } = new URL(url);
  set({ sites: new Map(sites).set(origin, { ...sites.get(origin), ...data }) });
  void navigateTo({ url });
}
