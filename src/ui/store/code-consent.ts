/** Decides whether a controller's code may run, and asks the user if it may have come from a link or a file. */

/** Sources that the user started from the editor. */
const ownSources = new Set<string>();

/** Lets the user's own code run without a question, even in a session from a link or a file. */
export function allowUserCode(source: string): void {
  ownSources.add(source);
}
