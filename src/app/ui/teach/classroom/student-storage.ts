/**
 * State that survives when a phone discards and reloads the page. A student's identity is shared between tabs. The
 * reload for another build is recorded per tab.
 */
type Key = "key" | "who" | "answer" | "undelivered" | "build";

const storeOf = (key: Key): Storage => (key === "build" ? sessionStorage : localStorage);

export function loadStudentValue(key: Key): string | null {
  try {
    return storeOf(key).getItem(`kubarium.class.${key}`);
  } catch {
    return null;
  }
}

/** @returns whether the value was stored */
export function saveStudentValue(key: Key, value: string): boolean {
  try {
    storeOf(key).setItem(`kubarium.class.${key}`, value);
    return true;
  } catch {
    return false;
  }
}
