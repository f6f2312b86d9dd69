/** The choices of the form that names a cause, and the answer that they make. */
import { namesComponent, type Cause, type IncidentObject } from "../../../../../shared/contracts/incidents";
import { compareText } from "../../../../../shared/text/compare";
import { childPath, type ManifestLine } from "./manifest-lines";

export const MISSING_OBJECT = "missing";
export const MACHINE = "machine";

/** Offered as missing even if the cluster has none. */
const COMMON_KINDS = [
  ...["ConfigMap", "DaemonSet", "Deployment", "Ingress", "NetworkPolicy", "PersistentVolumeClaim", "Pod"],
  ...["Role", "RoleBinding", "Secret", "Service", "ServiceAccount", "StatefulSet"],
];
export const COMMON_CLUSTER_KINDS = ["IngressClass", "PersistentVolume", "PriorityClass", "StorageClass"];

export function partsOfId(id: string): Readonly<Record<"kind" | "namespace" | "name", string>> {
  const [kind = "", namespace = "", name = ""] = id.split("/");
  return { kind, namespace, name };
}

/** As in `Service api`. */
export function objectLabel(id: string): string {
  const { kind, name } = partsOfId(id);
  return `${kind} ${name}`;
}

/** The ids of each namespace; "" holds the objects without one. The users' largest namespace comes first. */
export function objectGroups(
  objects: readonly IncidentObject[],
): readonly (readonly [string, readonly string[]])[] {
  const ids = objects.map(({ id }) => id).toSorted(compareText);
  const rankOf = (namespace: string): number =>
    namespace.startsWith("kube-") ? 1 : namespace === "" ? 2 : 0;
  return [...Map.groupBy(ids, (id) => partsOfId(id).namespace)].toSorted(
    ([a, ofA], [b, ofB]) => rankOf(a) - rankOf(b) || ofB.length - ofA.length,
  );
}

/** Each kind, and whether it has a namespace. */
export function kindsOf(objects: readonly IncidentObject[]): ReadonlyMap<string, boolean> {
  const stored = objects
    .map(({ id }) => partsOfId(id))
    .map(({ kind, namespace }) => [kind, namespace !== ""] as const);
  const usual = [...COMMON_KINDS, ...COMMON_CLUSTER_KINDS].map(
    (kind) => [kind, COMMON_KINDS.includes(kind)] as const,
  );
  return new Map([...usual, ...stored].toSorted(([a], [b]) => compareText(a, b)));
}

export interface CauseDraft {
  /** The chosen entry: an object's id, `MACHINE/COMPONENT`, `MACHINE`, `MISSING_OBJECT`, or "". */
  readonly subject: string;
  readonly line: ManifestLine | undefined;
  readonly lacksField: boolean;
  /** Of the missing field or object, or the path of a file that is not offered. */
  readonly name: string;
  readonly kind: string;
  /** "" if the kind has none. */
  readonly namespace: string;
  readonly machine: string;
  readonly component: string;
  /** One of the component's states, or "". */
  readonly state: string;
}

export interface DraftProps {
  readonly draft: CauseDraft;
  readonly onChange: (changes: Partial<CauseDraft>) => void;
}

export function draftOf(subject: string, objects: readonly IncidentObject[]): CauseDraft {
  const [machine = "", component = ""] = namesComponent({ object: subject }) ? subject.split("/") : [];
  return {
    subject,
    machine,
    component,
    line: undefined,
    lacksField: false,
    name: "",
    state: "",
    kind: "Service",
    namespace: objectGroups(objects)[0]?.[0] || "default",
  };
}

export type DraftGap = "object" | "line" | "name" | "machine" | "component" | "state";

export const isObjectId = (subject: string): boolean => subject.split("/").length === 3;

function componentCauseOf({ machine, component, state, name }: CauseDraft): Cause | DraftGap {
  if (machine === "") return "machine";
  if (component === "") return "component";
  const field = state || name.trim().replace(/(?<=.)\/$/, "");
  return field ? { object: `${machine}/${component}`, field } : "state";
}

/** @returns what is left to choose, if the draft is incomplete */
export function causeOf(draft: CauseDraft): Cause | DraftGap {
  const { subject, line, lacksField, kind, namespace } = draft;
  const name = draft.name.trim().replace(/:$/, "");
  if (subject === "") return "object";
  if (subject === MISSING_OBJECT)
    return name ? { object: `${kind}/${namespace}/${name}`, field: "missing" } : "name";
  if (!isObjectId(subject)) return componentCauseOf(draft);
  if (!lacksField) return line ? { object: subject, field: line.path } : "line";
  return name ? { object: subject, field: `${childPath(line?.parent ?? "", name)} missing` } : "name";
}
