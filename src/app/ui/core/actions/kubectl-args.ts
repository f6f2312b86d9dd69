/** Fragments of the kubectl commands shown next to stage actions. */

export interface NamedObject {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

export const namespaceFlag = (namespace: string): string =>
  namespace === "default" ? "" : ` -n ${namespace}`;

/** `kubectl VERB TYPE/NAME`. @param rest follows the name, with its leading space */
export const kubectlLine = (verb: string, { kind, name, namespace }: NamedObject, rest = ""): string =>
  `kubectl ${verb} ${kind.toLowerCase()}/${name}${rest}${namespaceFlag(namespace)}`;

/** Converts `resource/namespace/name` or `resource/name` to kubectl arguments. */
export function objectArgs(subject: string): string {
  const [resource, first = "", name] = subject.split("/");
  return `${resource} ${name === undefined ? first : name + namespaceFlag(first)}`;
}
