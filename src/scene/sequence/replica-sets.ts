import { controllerOf } from "../../kubernetes/api/objects/meta";
import type { ApiObject } from "../../kubernetes/api/types";
import { REVISION } from "../../kubernetes/controllers/deployment/annotations";
import type { Step } from "./step";

const setOf = ({ fact }: Step): ApiObject | undefined =>
  fact?.kind === "object" && fact.subject.startsWith("replicasets/")
    ? (fact.data.next ?? fact.data.prev)
    : undefined;

const revisionOf = ({ metadata }: ApiObject): number => Number(metadata.annotations?.[REVISION]);

/**
 * Hashes are hard to read from a distance, so a single Deployment's sets are labelled "ReplicaSet", or old and new.
 */
export function withSetsNamed(steps: readonly Step[]): readonly Step[] {
  const sets = new Map(steps.flatMap((step) => setOf(step) ?? []).map((set) => [set.metadata.uid, set]));
  const owners = new Set([...sets.values()].map((set) => controllerOf(set)?.uid));
  if (owners.size !== 1 || owners.has(undefined) || sets.size > 2) return steps;
  const [newest] = [...sets.values()].sort((a, b) => revisionOf(b) - revisionOf(a));
  const named = new Map<Step | undefined, Step>();
  for (const step of steps) {
    const set = setOf(step);
    const age = sets.size === 1 ? undefined : set?.metadata.uid === newest?.metadata.uid ? "new" : "old";
    named.set(step, {
      ...step,
      cause: named.get(step.cause),
      label: set ? { ...step.label, name: "ReplicaSet", age } : step.label,
    });
  }
  return [...named.values()];
}
