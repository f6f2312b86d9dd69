/** English messages for the Objects view. */
import type { EdgeType, Missing } from "../../scene/objects/types";
import { plural } from "./plural";

export const objects = {
  graph: (namespace: string) => `Objects of the namespace ${namespace}`,
  namespace: "namespace",
  owning: "Who owns whom",
  finding: "Who finds whom",
  labels: "labels",
  empty: "This namespace has no workloads and no Services.",
  forgotten: "Records from so long ago are not kept.",
  many: (count: number) => `${count} workloads are too many for one picture. Choose one.`,
  all: "All workloads",
  barePods: "Pods without an owner",
  rest: "Other objects",
  omitted: (count: number) => `${plural(count, "more object")} not drawn`,
  pods: (count: number) => plural(count, "pod"),
  deadEnds: (count: number) => plural(count, "dead end"),
  more: (count: number) => `and ${count} more`,
  oldSets: (count: number) => plural(count, "old set"),
  revisions: (count: number) => plural(count, "revision"),
  wants: "wants",
  of: "of",
  notes: { orphan: "orphan", yours: "yours", old: "old", new: "new", ending: "ends" },
  states: { ready: "ready", unready: "not ready", ending: "ending" },
  missing: {
    "no-object": (): string => "does not exist",
    optional: (): string => "optional, not there",
    "owner-gone": (): string => "is gone",
    "no-pod": (near: string) => (near === "" ? "fits no pod" : `fits no pod. Some have ${near}`),
    "no-port": (port: string) => `has no port ${port}`,
    "no-key": (key: string) => `has no key ${key}`,
  } satisfies Record<Missing["key"], (detail: string) => string>,
  selector: "Selector",
  edges: {
    owns: "owns",
    selects: "selects",
    lists: "lists",
    routes: "leads to",
    attaches: "belongs to",
    uses: "uses",
    scales: "scales",
  } satisfies Record<EdgeType, string>,
  delete: (kind: string) => `Delete ${kind}`,
  orphan: "Delete, but keep what it owns",
};

export type ObjectsMessages = typeof objects;
