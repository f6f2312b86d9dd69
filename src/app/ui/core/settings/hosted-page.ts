/** The address of a copy of this page that stays online, for links that students open later. */
import { create } from "zustand";
import { isLocalUrl } from "../../../../shared/text/local-url";
import { currentAddress } from "../navigation/address";
import { followsClass } from "../session/classes";
import { loadPreference, savePreference } from "./preferences";

const KEY = "hosted-page";

const useHostedPage = create<{ readonly address: string | undefined }>()(() => {
  const stored = loadPreference(KEY) ?? "";
  return { address: isLocalUrl(stored) ? undefined : stored };
});

export function hostedPageEntered(address: string | undefined): void {
  savePreference(KEY, address ?? "");
  useHostedPage.setState({ address });
}

/** Without query, fragment and credentials. Avoids `origin`, which Firefox gives as "null" for a file. */
export function thisPage(): string {
  const { protocol, host, pathname } = currentAddress();
  return `${protocol}//${host}${pathname}`;
}

/** True if only this computer or a running class can reach this page. */
export const needsHostedPage = (): boolean => isLocalUrl(thisPage()) || followsClass();

export const hostedPage = (): string | undefined => useHostedPage.getState().address;
/** The page on which students can open a link later, if any. */
export const publicPage = (): string | undefined => (needsHostedPage() ? hostedPage() : thisPage());
export const useHostedAddress = (): string | undefined => useHostedPage(({ address }) => address);
export const usePublicPage = (): string | undefined => useHostedPage(publicPage);

/** Moves a link to this page to the public page. Undefined if there is none. */
export function publicLink(link: string): string | undefined {
  const page = publicPage();
  const { search, hash } = new URL(link);
  return page === undefined ? undefined : page + search + hash;
}

export interface SessionLinks {
  /** On the public page, or else on that of the running class. */
  readonly forOthers: string | undefined;
  /** On a loopback server. A `file:` address is never offered. */
  readonly forThisComputer: string | undefined;
}

export function sessionLinks(link: string): SessionLinks {
  const isLocal = isLocalUrl(link);
  return {
    forOthers: publicLink(link) ?? (isLocal ? undefined : link),
    forThisComputer: isLocal && link.startsWith("http") ? link : undefined,
  };
}

export const onHostedPageChanged = (listener: () => void): void => void useHostedPage.subscribe(listener);
