/** This page's address, and what in it says which lesson is played, or which session. */

export const LESSON_PARTS = ["lesson", "step", "course"] as const;

/** The one that the first page offers. */
export const FIRST_LESSON = "42-masters-and-workers";

/** Does an address, or its last part, carry a session? */
export const hasSession = (link: string): boolean => /^[^\s{]*#(?:[^\s]*&)?s=/.test(link);

/** As it is, but for the lesson and what is open: whoever opens it gets what stands behind the `#`. */
export function addressWith(fragment: string): string {
  const address = new URL(location.href);
  for (const part of [...LESSON_PARTS, "inside", "view"]) address.searchParams.delete(part);
  address.hash = fragment;
  return address.href;
}

/** Does an address lead to whichever machine it is opened on? Then nobody else can use it. */
export const opensOnlyHere = (link: string): boolean =>
  /^(?:(?:.+\.)?localhost|127\.[\d.]+|\[::1\])$/.test(new URL(link).hostname);

let newest: string | undefined;

/** Changes what stands there; the browser's Back knows nothing of it. */
export function setAddress(address: string | URL): void {
  history.replaceState(history.state, "", address);
  newest = location.href;
}

/** Entries of the browser's history are of one page: what stands in one of them now is true for all. */
export function keepAddress(): void {
  if (newest !== undefined && newest !== location.href) setAddress(newest);
}

/** Sets one part of the query, with its slashes as they are; null takes it out. */
export function setQueryPart(name: string, path: string | null): void {
  const address = new URL(location.href);
  if (path === address.searchParams.get(name)) return;
  if (path === null) address.searchParams.delete(name);
  else address.searchParams.set(name, path);
  address.search = address.search.replaceAll("%2F", "/");
  setAddress(address);
}
