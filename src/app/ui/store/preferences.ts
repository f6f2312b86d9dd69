/** Preferences in `localStorage`. If storage is blocked, they last only as long as the page. */

export function loadPreference(key: string): string | null {
  try {
    return localStorage.getItem(`kubarium.${key}`);
  } catch {
    return null;
  }
}

export function savePreference(key: string, choice: string): void {
  try {
    localStorage.setItem(`kubarium.${key}`, choice);
  } catch {}
}
