/** Finds what a student may have written in place of a missing object. */
import type { Scene } from "../../scene/model/scene";
import { own } from "../../shared/data/own";
import type { NamespacedName } from "../../shared/kubernetes/namespaced-name";
import { baseName } from "../../shared/text/path";
import type { Subject } from "../lessons/format/properties";
import type { Cause } from "./results";

/** @param missing the name of an object that does not exist, as a condition writes it */
export function namesakeOf(subjects: readonly Subject[], missing: string, scene: Scene): Cause["namesake"] {
  const { workloads, pods, services, volumes } = scene;
  const lists = {
    workload: Object.values(workloads).filter(({ cron }) => !cron),
    pod: Object.values(pods),
    // The others are Ingresses and Gateways.
    service: Object.values(services).filter(({ backends }) => backends === undefined),
    claim: Object.values(volumes),
  };
  const hasName = ({ name }: NamespacedName): boolean => name === baseName(missing);
  const elsewhere = subjects
    .flatMap((subject) => own<readonly NamespacedName[]>(lists, subject) ?? [])
    .find(hasName);
  if (elsewhere) return { type: "other-namespace", namespace: elsewhere.namespace };
  return subjects.includes("workload") && lists.pod.some(hasName) ? { type: "bare-pod" } : undefined;
}
