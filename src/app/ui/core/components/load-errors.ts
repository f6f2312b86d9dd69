/** Recognizes a chunk that failed to load, such as one that a new release removed from the host. */
import { text } from "../../../i18n/text";

/** Browsers give these errors no type of their own. The words are Chrome's and Firefox's, Safari's, and Vite's. */
const LOAD_FAILURE =
  /dynamically imported module|Importing a module script failed|JavaScript MIME type|Unable to preload CSS/;

const loadErrors = new WeakSet<Error>();

export const isLoadError = (error: unknown): boolean => error instanceof Error && loadErrors.has(error);

/**
 * Gives the error of every failed `import()` a message for users, before its caller sees it.
 * @param onUnhandled called if nothing catches such an error
 */
export function explainLoadErrors(onUnhandled: () => void): void {
  // Vite also reports the errors of a `then` that follows the import.
  window.addEventListener("vite:preloadError", ({ payload }) => {
    if (!(payload instanceof Error) || !LOAD_FAILURE.test(payload.message)) return;
    loadErrors.add(payload);
    payload.message = text.toast.partMissing;
  });
  window.addEventListener("unhandledrejection", ({ reason }) => {
    if (isLoadError(reason)) onUnhandled();
  });
}
