/** Preferences in `localStorage`. If storage is blocked, they last only as long as the page. A figure has none. */
import { isFigure } from "../navigation/address";

export function loadPreference(key: string): string | null {
  try {
    return isFigure ? null : localStorage.getItem(`kubarium.${key}`);
  } catch {
    return null;
  }
}

/** @returns false if storage is full, blocked or unavailable */
export function savePreference(key: string, choice: string): boolean {
  try {
    if (!isFigure) localStorage.setItem(`kubarium.${key}`, choice);
    return !isFigure;
  } catch {
    return false;
  }
}
