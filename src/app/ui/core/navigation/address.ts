/** Reads and updates the page URL, including its lesson and session parameters. */
import type { AddressParam } from "../../../../shared/contracts/address-params";
import { pageLocation, replaceLocation } from "./page-source";

export { hasLesson, hasSession } from "../../../../shared/contracts/address-params";

export const LESSON_PARAMS = ["lesson", "step", "course"] as const;

/** True in a figure, which uses no storage, bridge or standby clusters. */
export const isFigure = new URLSearchParams(pageLocation().search).has("figure");

/** The current URL with this fragment, and without the lesson and view parameters. */
export function addressWith(fragment: string): string {
  const address = currentAddress();
  for (const part of [
    ...LESSON_PARAMS,
    "assign",
    "inside",
    "view",
    "lecture",
    "deck",
    "slide",
    "files",
    "lab",
    "task",
    "incident",
    "catalog",
    "learn",
  ])
    address.searchParams.delete(part);
  address.hash = fragment;
  return address.href;
}

const RETRY_MS = 1000;

/** The latest URL. It has a `retry` until the browser has accepted it. */
let newest: { readonly href: string; readonly retry?: ReturnType<typeof setTimeout> } | undefined;

/** The page's URL, including changes that the browser has not accepted yet. */
export const currentAddress = (): URL =>
  new URL(newest?.retry === undefined ? pageLocation().href : newest.href);

/** Browsers limit the rate of changes to the history: Safari throws after 100, and Chromium ignores the excess. */
export function tryHistoryChange(change: () => void): void {
  try {
    change();
  } catch (error) {
    if (!(error instanceof DOMException && error.name === "SecurityError")) throw error;
  }
}

/** Sets an absolute URL without adding a browser history entry. Retries until the browser accepts it. */
export function setAddress(address: string | URL): void {
  const href = String(address);
  clearTimeout(newest?.retry);
  tryHistoryChange(() => replaceLocation(address));
  newest =
    href === pageLocation().href
      ? { href }
      : { href, retry: setTimeout(() => setAddress(address), RETRY_MS) };
}

/** Reapplies the latest URL, since all browser history entries share one page state. */
export function restoreAddress(): void {
  if (newest !== undefined && newest.href !== pageLocation().href) setAddress(newest.href);
}

/** An empty fragment removes it. */
export function setFragment(fragment: string): void {
  const address = currentAddress();
  address.hash = fragment;
  setAddress(address);
}

/** Sets a query parameter without escaping slashes; null removes it. */
export function setQueryParam(name: AddressParam, path: string | null): void {
  const address = currentAddress();
  if (path === address.searchParams.get(name)) return;
  if (path === null) address.searchParams.delete(name);
  else address.searchParams.set(name, path);
  address.search = address.search
    .replaceAll("%2F", "/")
    .replace(/\b(lecture|files|incident|learn)=(?=&|$)/g, "$1");
  setAddress(address);
}
