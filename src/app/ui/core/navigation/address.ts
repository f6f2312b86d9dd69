/** Reads and updates the page URL, including its lesson and session parameters. */

export const LESSON_PARAMS = ["lesson", "step", "course"] as const;

/** True in a figure, which uses no storage, bridge or standby clusters. */
export const isFigure = new URLSearchParams(globalThis.location?.search).has("figure");

/** True if a URL or fragment contains a session. */
export const hasSession = (link: string): boolean => /^[^\s{]*#(?:[^\s]*&)?s=/.test(link);

/** True if a URL fragment contains a lesson or learning progress. */
export const hasLesson = (hash: string): boolean => /[#&](?:lesson|done)=/.test(hash);

/** The current URL with this fragment, and without the lesson and view parameters. */
export function addressWith(fragment: string): string {
  const address = new URL(location.href);
  for (const part of [
    ...LESSON_PARAMS,
    "assign",
    "inside",
    "view",
    "lecture",
    "slide",
    "files",
    "lab",
    "task",
  ])
    address.searchParams.delete(part);
  address.hash = fragment;
  return address.href;
}

/** Loopback URLs cannot be shared with other machines. */
export const isLoopbackUrl = (link: string): boolean =>
  /^(?:(?:.+\.)?localhost|127\.[\d.]+|\[::1\])$/.test(new URL(link).hostname);

let newest: string | undefined;

/** Replaces the URL without adding a browser history entry. */
export function setAddress(address: string | URL): void {
  history.replaceState(history.state, "", address);
  newest = location.href;
}

/** Reapplies the latest URL, since all browser history entries share one page state. */
export function restoreAddress(): void {
  if (newest !== undefined && newest !== location.href) setAddress(newest);
}

/** Sets a query parameter without escaping slashes; null removes it. */
export function setQueryParam(name: string, path: string | null): void {
  const address = new URL(location.href);
  if (path === address.searchParams.get(name)) return;
  if (path === null) address.searchParams.delete(name);
  else address.searchParams.set(name, path);
  address.search = address.search.replaceAll("%2F", "/").replace(/\b(lecture|files)=(?=&|$)/g, "$1");
  setAddress(address);
}
