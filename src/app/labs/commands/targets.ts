/** Finds the pod and the object that a cause refers to. */
import type { Cluster } from "../../../cluster/cluster";
import type { Location } from "../../../cluster/diagnosis/diagnosis";
import { fieldIn } from "../../../cluster/diagnosis/fields";
import { selectedPods } from "../../../cluster/diagnosis/service";
import type { PodView } from "../../../scene/model/pods";
import type { Problem } from "../../../scene/model/problems";
import type { Scene } from "../../../scene/model/scene";
import type { RequestTrace } from "../../../shared/contracts/request-trace";
import { namespacedKey } from "../../../shared/kubernetes/namespaced-name";
import { afterFirst, firstPart } from "../../../shared/text/path";
import { objectOf, type Target } from "./kubectl-lines";

/** A test's cluster after its failure. */
export interface FailedRun {
  readonly cluster: Cluster;
  readonly scene: Scene;
}

/** Of the pods that kubectl can read, the one that has restarted most often. */
export const findPod = ({ scene }: FailedRun, matches: (pod: PodView) => boolean): PodView | undefined =>
  Object.values(scene.pods)
    .filter((pod) => pod.recorded && matches(pod))
    .toSorted((a, b) => b.restarts - a.restarts)[0];

/** @param key the Service's `NAMESPACE/NAME` */
export function podOfService(run: FailedRun, key = ""): PodView | undefined {
  const { services, pods } = run.cluster.recorded;
  const service = services.get(key);
  const selected = service ? selectedPods(service, pods.values()) : [];
  return findPod(run, ({ uid }) => selected.some(({ metadata }) => metadata.uid === uid));
}

export const serviceOfTrace = (trace: RequestTrace | undefined): string | undefined =>
  trace?.hops.flatMap((hop) => ("service" in hop && hop.service) || []).at(-1);

/** The pod that received the request, or else its replacement. */
export function podOfTrace(run: FailedRun, trace: RequestTrace | undefined): PodView | undefined {
  const key = trace?.hops.findLast((hop) => hop.kind === "pod")?.pod;
  return findPod(run, (pod) => namespacedKey(pod) === key) ?? podOfService(run, serviceOfTrace(trace));
}

export function targetOfLocation(run: FailedRun, { check, observedAt }: Location): Target {
  const owner = observedAt ?? check;
  if (owner === undefined) return { pod: podOfTrace(run, run.cluster.traces.at(-1)) };
  const id = `${owner.kind}/${namespacedKey(owner)}`;
  const pod = findPod(run, (one) => one.workload === id || `Pod/${namespacedKey(one)}` === id);
  return { object: check ?? owner, pod };
}

function targetOfSubject(run: FailedRun, { kind, id }: Problem["subject"]): Target {
  switch (kind) {
    case "pod":
      return { pod: findPod(run, ({ uid }) => uid === id) };
    case "workload":
      return { object: fieldIn(id, ""), pod: findPod(run, ({ workload }) => workload === id) };
    case "service":
      // The id of an Ingress or a Gateway begins with its kind.
      return { object: id.split("/").length > 2 ? fieldIn(id, "") : objectOf("Service", id) };
    case "volume":
      return { object: objectOf("PersistentVolumeClaim", afterFirst(id)) };
    case "object":
      return { object: objectOf(firstPart(id), afterFirst(id)) };
    case "host":
    case "process":
      return {};
  }
}

export function targetOfProblem(run: FailedRun, { subject, check }: Problem): Target {
  const { object, pod } = targetOfSubject(run, subject);
  return { object: check ?? object, pod };
}
