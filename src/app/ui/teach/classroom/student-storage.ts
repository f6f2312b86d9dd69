/**
 * State that survives when a phone discards and reloads the page. A student's identity is shared between tabs. The
 * reload for another build is recorded per tab.
 */
const storeOf = (key: "who" | "answer" | "build"): Storage =>
  key === "build" ? sessionStorage : localStorage;

export function loadStudentValue(key: "who" | "answer" | "build"): string | null {
  try {
    return storeOf(key).getItem(`kubarium.class.${key}`);
  } catch {
    return null;
  }
}

/** @returns whether the value was stored */
export function saveStudentValue(key: Parameters<typeof loadStudentValue>[0], value: string): boolean {
  try {
    storeOf(key).setItem(`kubarium.class.${key}`, value);
    return true;
  } catch {
    return false;
  }
}
