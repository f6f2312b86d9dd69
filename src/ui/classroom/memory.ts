/**
 * State that survives when a phone discards and reloads the page. A student's identity is shared between tabs. The
 * reload for another build is recorded per tab.
 */
const storeOf = (what: "who" | "answer" | "build"): Storage =>
  what === "build" ? sessionStorage : localStorage;

export function kept(what: "who" | "answer" | "build"): string | null {
  try {
    return storeOf(what).getItem(`kubarium.class.${what}`);
  } catch {
    return null;
  }
}

/** @returns whether the value was stored */
export function keep(what: Parameters<typeof kept>[0], value: string): boolean {
  try {
    storeOf(what).setItem(`kubarium.class.${what}`, value);
    return true;
  } catch {
    return false;
  }
}
