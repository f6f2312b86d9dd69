/** Preferences in `localStorage`. If storage is blocked, they last only as long as the page. A figure has none. */
import { isFigure } from "../navigation/address";
import { hasLaterFormat, storageFaultOf, type StorageFault } from "./storage-fault";

export function loadPreference(key: string): string | null {
  try {
    return isFigure ? null : localStorage.getItem(`kubarium.${key}`);
  } catch {
    return null;
  }
}

/**
 * Never overwrites a value in a later format than `format`, since several versions can share the storage.
 * @returns undefined if the value was stored
 */
export function savePreference(key: string, choice: string, format?: number): StorageFault | undefined {
  if (isFigure) return "unavailable";
  if (hasLaterFormat(loadPreference(key), format)) return "other-version";
  try {
    localStorage.setItem(`kubarium.${key}`, choice);
    return undefined;
  } catch (error) {
    return storageFaultOf(error);
  }
}
