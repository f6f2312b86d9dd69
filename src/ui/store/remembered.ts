/** Preferences in `localStorage`. If storage is blocked, they last only as long as the page. */

export function recall(what: string): string | null {
  try {
    return localStorage.getItem(`kubarium.${what}`);
  } catch {
    return null;
  }
}

export function remember(what: string, choice: string): void {
  try {
    localStorage.setItem(`kubarium.${what}`, choice);
  } catch {}
}
