/** The address of a copy of this page that stays online, for links that students open later. */
import { create } from "zustand";
import { isLoopbackUrl } from "../navigation/address";
import { followsClass } from "../session/classes";
import { loadPreference, savePreference } from "./preferences";

const KEY = "hosted-copy";

const useHostedCopy = create<{ readonly address: string | undefined }>()(() => ({
  address: loadPreference(KEY) || undefined,
}));

export function hostedCopyEntered(address: string | undefined): void {
  savePreference(KEY, address ?? "");
  useHostedCopy.setState({ address });
}

export const thisPage = (): string => location.origin + location.pathname;

/** True if only this computer or a running class can reach this page. */
export const needsHostedCopy = (): boolean => isLoopbackUrl(thisPage()) || followsClass();

export const hostedCopy = (): string | undefined => useHostedCopy.getState().address;
export const useHostedAddress = (): string | undefined => useHostedCopy(({ address }) => address);
export const onHostedCopyChanged = (listener: () => void): void => void useHostedCopy.subscribe(listener);
