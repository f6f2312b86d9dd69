/** The queries of a pod's inside view. */
import type { PodQuery } from "../../../../../scene/pod/types";
import type { RequestOf, Scene } from "../../../../worker/protocol/protocol";
import { gonePods } from "../../shared/kit/changes";

export const targetOf = ({ namespace, name }: PodQuery, withIsolation: boolean): PodQuery => ({
  namespace,
  name,
  ...(withIsolation && { withIsolation }),
});

/** A Secret's values are requested only while a step points at it. */
export const withSecrets = (target: PodQuery, secrets: readonly string[]): PodQuery => ({
  ...target,
  revealed: secrets.map((name) => name.replace(`${target.namespace}/`, "")),
});

/** Another pod of the namespace that a step points at. The picture draws it for comparison. */
export const comparedName = (target: PodQuery, pointed: readonly string[]): string | undefined =>
  pointed
    .map((name) => name.replace(`${target.namespace}/`, ""))
    .find((name) => name !== target.name && !name.includes("/"));

/** A pod that is new is compared with the one that it replaces. */
export function earlierName(
  name: string,
  uid: string,
  scene: Scene | null,
  before: Scene | undefined,
): string {
  const workload = before?.pods[uid] ? undefined : scene?.pods[uid]?.workload;
  return (workload && gonePods(before, scene).find((pod) => pod.workload === workload)?.name) || name;
}

export const podRequest = (query: PodQuery): RequestOf<"pod"> => ({ t: "pod", query });
