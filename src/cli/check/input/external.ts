/** `external:` and `--external`: objects that exist in the real cluster and are not in the manifests. */
import { UserError } from "../../../shared/user-error";
import { findByName } from "../../../kubernetes/api/registry";

export interface ExternalObject {
  readonly kind: string;
  /** Undefined matches every namespace. */
  readonly namespace: string | undefined;
  readonly name: string;
}

const NAMESPACED_KINDS: readonly string[] = ["ConfigMap", "Secret", "ServiceAccount"];

/** The kinds for which the check can generate a placeholder. */
const KINDS: readonly string[] = [
  ...NAMESPACED_KINDS,
  "Namespace",
  "PriorityClass",
  "RuntimeClass",
  "StorageClass",
  "PersistentVolume",
  "CustomResourceDefinition",
];

/**
 * Parses `KIND/NAME` or `KIND/NAMESPACE/NAME`. A space may follow the kind, as in the report.
 * @param source the flag or key, for error messages
 */
export function parseExternal(entry: string, source: string): ExternalObject {
  const [, type = "", namespace, name] = /^(\w+)[/ ](?:([a-z\d-]+)\/)?([a-z\d.-]+)$/.exec(entry) ?? [];
  if (name === undefined)
    throw new UserError(
      `${source} must be KIND/NAME or KIND/NAMESPACE/NAME, such as Secret/db, not "${entry}"`,
    );
  const kind = findByName(type.toLowerCase())?.kind ?? type;
  if (!KINDS.includes(kind))
    throw new UserError(`${source} ${entry}: the kind must be one of ${KINDS.join(", ")}`);
  if (namespace !== undefined && !NAMESPACED_KINDS.includes(kind))
    throw new UserError(`${source} ${entry}: a ${kind} has no namespace`);
  return { kind, namespace, name };
}

/** Declaring an object in a namespace also declares that namespace. */
export function isExternal(id: string, declared: readonly ExternalObject[]): boolean {
  const [kind, namespace, name] = id.split("/");
  return declared.some(
    (entry) =>
      (entry.kind === kind && entry.name === name && (entry.namespace ?? namespace) === namespace) ||
      (kind === "Namespace" && entry.namespace === name),
  );
}
