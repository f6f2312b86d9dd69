/** Reports the current state of the user's controller. */
import { isControllerImage, USER_CONTROLLER } from "../../shared/contracts/components";
import { objectKey } from "../../kubernetes/api/objects/meta";
import { podSummary } from "../../kubernetes/api/printing/pod";
import type { Cluster } from "../../cluster/cluster";
import { controllerActivityOf, type ControllerInstance } from "../../cluster/custom-controller/activity";
import type { ControllerStatus } from "./custom-types";

function stateOf({ process, kinds }: ControllerInstance): ControllerStatus["state"] {
  if (!process.alive) return process.host.powered ? "crashed" : "stopped";
  if (process.frozen || process.hangs) return "frozen";
  return kinds.length > 0 ? "running" : "starting";
}

/** @param preferredPod `namespace/name`; selects one of several replicas */
export function controllerStatusOf({ recorded, kernel }: Cluster, preferredPod = ""): ControllerStatus {
  recorded.refresh();
  const pods = [...recorded.pods.values()].filter(
    ({ metadata, spec, status }) =>
      !metadata.deletionTimestamp &&
      status.phase !== "Failed" &&
      spec.containers.some(({ image = "" }) => isControllerImage(image)),
  );
  const pod = pods.find((one) => objectKey(one) === preferredPod) ?? pods[0];
  const attempts = controllerActivityOf(kernel).instances.filter((one) => pod && one.pod === objectKey(pod));
  const [instance, previous] = attempts.toReversed();
  // Keep reporting an exceeded limit after the same code restarts.
  const isRestarted = instance && stateOf(instance) === "running" && previous?.source === instance.source;
  const lastCrash = isRestarted && previous.problem?.type.endsWith("-limit") ? previous.problem : undefined;
  const replicas = pod ? 1 : recorded.deployments.get(`default/${USER_CONTROLLER}`)?.spec.replicas;
  const withoutProcess = replicas === undefined ? "absent" : replicas > 0 ? "starting" : "stopped";
  return {
    state: instance ? stateOf(instance) : withoutProcess,
    host: pod?.spec.nodeName ?? "",
    podStatus: pod ? podSummary(pod).status : "",
    source: instance?.source,
    kinds: instance?.kinds ?? [],
    problem: instance?.problem ?? lastCrash,
    output: [...(instance?.output ?? [])],
  };
}
