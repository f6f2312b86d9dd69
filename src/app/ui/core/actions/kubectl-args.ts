/** Fragments of the kubectl commands shown next to stage actions. */

export const namespaceFlag = (namespace: string): string =>
  namespace === "default" ? "" : ` -n ${namespace}`;

/** Converts `resource/namespace/name` or `resource/name` to kubectl arguments. */
export function objectArgs(subject: string): string {
  const [resource, first = "", name] = subject.split("/");
  return `${resource} ${name === undefined ? first : name + namespaceFlag(first)}`;
}
