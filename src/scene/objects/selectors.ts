/** Reads an object's pod selector, and finds the pods that a selector matches. */
import { compileLabelSelector } from "../../kubernetes/api/requests/selector";
import type { ApiObject, LabelSelector } from "../../kubernetes/api/types";
import { isKind } from "./stored";

/** The pod selector of a Service, a NetworkPolicy or a PodDisruptionBudget. An empty one matches every pod. */
export function referenceSelectorOf(object: ApiObject): LabelSelector | undefined {
  if (isKind(object, "NetworkPolicy")) return object.spec.podSelector ?? {};
  if (isKind(object, "PodDisruptionBudget")) return object.spec.selector;
  if (!isKind(object, "Service")) return undefined;
  const { selector = {}, type } = object.spec;
  return type === "ExternalName" || Object.keys(selector).length === 0
    ? undefined
    : { matchLabels: selector };
}

export function workloadSelectorOf(object: ApiObject): LabelSelector | undefined {
  if (isKind(object, "ReplicationController")) return { matchLabels: object.spec.selector ?? {} };
  const isWorkload =
    isKind(object, "Deployment") ||
    isKind(object, "ReplicaSet") ||
    isKind(object, "StatefulSet") ||
    isKind(object, "DaemonSet") ||
    isKind(object, "Job");
  return isWorkload ? object.spec.selector : undefined;
}

/** Indexes pods by label, so that a selector tests only the pods that have its rarest required label. */
export class PodIndex {
  readonly #pods: readonly ApiObject[];
  readonly #byKey = new Map<string, ReadonlyMap<string | undefined, readonly ApiObject[]>>();

  constructor(pods: readonly ApiObject[]) {
    this.#pods = pods;
  }

  matching(selector: LabelSelector): readonly ApiObject[] {
    const required = [
      ...Object.entries(selector.matchLabels ?? {}).map(([key, value]) => this.#having(key, [value])),
      ...(selector.matchExpressions ?? [])
        .filter(({ operator }) => operator === "In")
        .map(({ key, values = [] }) => this.#having(key, [...new Set(values)])),
    ];
    const candidates = required.reduce((a, b) => (b.length < a.length ? b : a), this.#pods);
    const compiled = compileLabelSelector(selector);
    return candidates.filter(({ metadata }) => compiled.matches(metadata.labels));
  }

  #having(key: string, values: readonly string[]): readonly ApiObject[] {
    const byValue = this.#byKey.get(key) ?? Map.groupBy(this.#pods, ({ metadata }) => metadata.labels?.[key]);
    this.#byKey.set(key, byValue);
    const [first = [], ...others] = values.map((value) => byValue.get(value) ?? []);
    return others.length === 0 ? first : first.concat(...others);
  }
}
