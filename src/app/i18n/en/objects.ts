/** English messages for the Objects view. */
import type { EdgeType, Missing } from "../../../scene/objects/types";
import { plural } from "./plural";

export const objects = {
  graph: (namespace: string) => `Objects of the namespace ${namespace}`,
  namespace: "namespace",
  owning: "Ownership",
  finding: "References",
  labels: "labels",
  empty: "This namespace has no workloads and no Services.",
  forgotten: "Records from this time are no longer available.",
  many: (count: number) => `${count} workloads are too many to show at once. Choose one.`,
  all: "All workloads",
  barePods: "Pods without an owner",
  rest: "Other objects",
  omitted: (count: number) => `${plural(count, "more object")} not shown`,
  pods: (count: number) => plural(count, "pod"),
  deadEnds: (count: number) => plural(count, "broken link"),
  more: (count: number) => `and ${count} more`,
  oldSets: (count: number) => plural(count, "old set"),
  revisions: (count: number) => plural(count, "revision"),
  wants: "wants",
  of: "of",
  notes: { orphan: "orphan", yours: "yours", old: "old", new: "new", ending: "ends" },
  states: { ready: "ready", unready: "not ready", ending: "terminating" },
  missing: {
    "no-object": (): string => "does not exist",
    optional: (): string => "optional, missing",
    "owner-gone": (): string => "was deleted",
    "no-pod": (near: string) => (near === "" ? "matches no pod" : `matches no pod. Some have ${near}`),
    "no-port": (port: string) => `has no port ${port}`,
    "no-key": (key: string) => `has no key ${key}`,
  } satisfies Record<Missing["key"], (detail: string) => string>,
  selector: "Selector",
  edges: {
    owns: "owns",
    selects: "selects",
    lists: "lists",
    routes: "routes to",
    attaches: "belongs to",
    uses: "uses",
    scales: "scales",
  } satisfies Record<EdgeType, string>,
  delete: (kind: string) => `Delete ${kind}`,
  orphan: "Delete, but keep its dependents",
};

export type ObjectsMessages = typeof objects;
