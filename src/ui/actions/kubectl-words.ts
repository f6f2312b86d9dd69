/** Pieces of the kubectl lines that stand beside what the stage offers. */

export const namespaceFlag = (namespace: string): string =>
  namespace === "default" ? "" : ` -n ${namespace}`;

/** From `resource/namespace/name` or `resource/name`. */
export function objectWords(subject: string): string {
  const [resource, first = "", name] = subject.split("/");
  return `${resource} ${name === undefined ? first : name + namespaceFlag(first)}`;
}
