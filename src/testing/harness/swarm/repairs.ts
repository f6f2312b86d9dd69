/** Repairs that let a cluster recover, derived only from its current state. */
import { cronJobs } from "../../../kubernetes/api/kinds/cron-job";
import { resourceQuotas } from "../../../kubernetes/api/kinds/resource-quota";
import { formatTime } from "../../../shared/time/time";
import {
  conditionStatus,
  controllerOf,
  isControlledBy,
  isPodReady,
  isPodTerminal,
  podCondition,
} from "../../../kubernetes/api/objects/meta";
import type {
  ApiObject,
  CronJob,
  DaemonSet,
  Deployment,
  Pod,
  PodSpec,
  ResourceQuota,
  StatefulSet,
} from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import { FAULT_DEFINITIONS } from "../../../cluster/faults/plan-fault";
import { missingStarts } from "../../../cluster/start-stop/start-order";
import { CONFLICT } from "../../../kubernetes/scheduler/volumes/volume-plan";
import { listOf } from "../invariants/list-of";
import { machinesOf, runningLines } from "./actions";
import { endLeaks, waysBack } from "./faults";
import { repairMasters } from "./masters";
import { ASTRAY, BAD_IMAGE, GOOD_IMAGES, MAIN, SETTINGS } from "./workloads";

/** The number of workers that the generated workloads need. */
const WORKERS = 2;
const ENOUGH_PODS = "500";
const WIDTH = 120;

/** Ends every fault. */
export function endFaults(cluster: Cluster): void {
  const hangUp = { kind: "interrupt" } as const;
  for (const id of runningLines(cluster)) cluster.apply({ type: "shell-input", id, input: hangUp });
  for (const id of cluster.calls.open) cluster.apply({ type: "http-cancel", id });
  if (cluster.config.cloud) cluster.apply({ type: "cloud-outage", on: false });
  for (const { name: host, powered } of machinesOf(cluster)) {
    cluster.apply({ type: "heal", a: host, b: "*" });
    cluster.apply({ type: "slow-disk", host, factor: 1 });
    if (!powered) cluster.apply({ type: "power-on", host });
  }
  endLeaks(cluster);
  const back = waysBack(cluster);
  for (const command of back) cluster.apply(command);
  if (back.some(({ fault }) => FAULT_DEFINITIONS[fault].needsKubeletRestart))
    for (const { name: host } of machinesOf(cluster))
      cluster.apply({ type: "crash-process", host, process: "kubelet" });
  while (machinesOf(cluster).length < cluster.machines.masters.length + WORKERS)
    cluster.apply({ type: "add-worker" });
}

/** Applies an operator's repairs, unless they are in progress. @returns whether any repair was needed */
export function repair(cluster: Cluster): boolean {
  // Retry, because some faults can only be reverted in a working cluster.
  for (const { fault, target } of cluster.kernel.faults.active)
    cluster.apply({ type: "fault", fault, target, on: false });
  const changesMasters = repairMasters(cluster);
  const starts = missingStarts(cluster);
  for (const command of starts) cluster.apply(command);
  const crowdedOut = [...cluster.recorded.pods.values()].filter((pod) =>
    podCondition(pod, "PodScheduled")?.message?.includes("Insufficient"),
  );
  // A new worker does not help a DaemonSet pod, which is tied to its node.
  if (crowdedOut.some((pod) => controllerOf(pod)?.kind !== "DaemonSet"))
    cluster.apply({ type: "add-worker" });
  const lines = [...nodeRepairs(cluster), ...workloadRepairs(cluster), ...podRepairs(cluster)];
  if (lines.length === 0) return changesMasters || starts.length > 0;
  const id = `repair-${cluster.history.entries.length}`;
  cluster.apply({ type: "shell", id, session: "repair", line: lines.join("\n"), width: WIDTH });
  return true;
}

function nodeRepairs(cluster: Cluster): string[] {
  const machines = new Set(machinesOf(cluster).map(({ name }) => name));
  return [...cluster.recorded.nodes.values()].flatMap(({ metadata: { name }, spec, status }) => {
    // Without a cloud provider, the Node of a removed machine must be deleted manually.
    if (!machines.has(name)) return cluster.config.cloud ? [] : [`kubectl delete node ${name} --wait=false`];
    return [
      ...(conditionStatus(status.conditions, "Ready") === "True"
        ? []
        : [`ssh ${name} systemctl start kubelet`]),
      ...(spec.unschedulable === true ? [`kubectl uncordon ${name}`] : []),
      ...(spec.taints?.some(({ key }) => key === "swarm") === true
        ? [`kubectl taint node ${name} swarm-`]
        : []),
    ];
  });
}

const usesBadImage = (spec: PodSpec | undefined): boolean =>
  spec?.containers.some(({ image }) => image === BAD_IMAGE) === true;

const named = (kind: string, { metadata }: ApiObject): string =>
  `-n ${metadata.namespace} ${kind}/${metadata.name}`;

const suspended = (kind: string, object: ApiObject, suspend: boolean): string =>
  `kubectl patch ${named(kind, object)} -p '{"spec":{"suspend":${suspend}}}'`;

/**
 * As upstream, a Deployment gets stuck if it switches to Recreate during a rollout and is scaled before its old pods
 * are gone. Every sync stops at the scaling event, and proportional scaling applies only to rolling updates.
 */
const standsStill = (deployment: Deployment, { recorded }: Cluster): boolean =>
  deployment.spec.strategy?.type === "Recreate" &&
  [...recorded.replicaSets.values()].filter(
    (set) => isControlledBy(set, deployment) && set.spec.replicas !== 0,
  ).length > 1;

/** Pods of equal priority can fill a node, so a DaemonSet pod needs a higher priority to preempt them. */
const FIRST = '{"spec":{"template":{"spec":{"priorityClassName":"system-node-critical"}}}}';

const isCrowdedOut = (set: DaemonSet, { recorded }: Cluster): boolean =>
  set.spec.template.spec?.priorityClassName !== "system-node-critical" &&
  [...recorded.pods.values()].some(
    (pod) => isControlledBy(pod, set) && podCondition(pod, "PodScheduled")?.message?.includes("Insufficient"),
  );

const NO_PARTITION = '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}';

/** As upstream, pods below the partition keep the old template, so they are recreated with the bad image. */
const keepsBadImage = (set: StatefulSet, { recorded }: Cluster): boolean =>
  (set.spec.updateStrategy?.rollingUpdate?.partition ?? 0) > 0 &&
  [...recorded.pods.values()].some((pod) => isControlledBy(pod, set) && usesBadImage(pod.spec));

function workloadRepairs(cluster: Cluster): string[] {
  const { deployments, replicaSets, statefulSets, daemonSets, jobs } = cluster.recorded;
  const templated = [
    ...[...deployments.values()].map((object) => ["deployment", object] as const),
    ...[...statefulSets.values()].map((object) => ["statefulset", object] as const),
    ...[...daemonSets.values()].map((object) => ["daemonset", object] as const),
  ];
  return [
    ...templated
      .filter(([, { spec }]) => usesBadImage(spec.template.spec))
      .map(([kind, object]) => `kubectl set image ${named(kind, object)} ${MAIN}=${GOOD_IMAGES[0]}`),
    ...[...statefulSets.values()]
      .filter((set) => keepsBadImage(set, cluster))
      .map((set) => `kubectl patch ${named("statefulset", set)} -p '${NO_PARTITION}'`),
    ...[...daemonSets.values()]
      .filter((set) => isCrowdedOut(set, cluster))
      .map((set) => `kubectl patch ${named("daemonset", set)} -p '${FIRST}'`),
    // ReplicaSets that were orphaned when their Deployment was deleted.
    ...[...replicaSets.values()]
      .filter((set) => controllerOf(set) === undefined && usesBadImage(set.spec.template?.spec))
      .map((set) => `kubectl delete ${named("replicaset", set)} --wait=false`),
    ...[...deployments.values()]
      .filter(({ spec }) => spec.paused === true)
      .map((object) => `kubectl rollout resume ${named("deployment", object)}`),
    ...[...deployments.values()]
      .filter((deployment) => standsStill(deployment, cluster))
      .map(
        (object) =>
          `kubectl patch ${named("deployment", object)} -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'`,
      ),
    ...[...jobs.values()]
      .filter(({ spec }) => spec.suspend === true)
      .map((job) => suspended("job", job, false)),
    // Jobs started under clock skew: the API server rejects a completionTime before the startTime.
    ...[...jobs.values()]
      .filter(({ status }) => (status.startTime ?? "") > formatTime(cluster.kernel.now))
      .map((job) => `kubectl delete ${named("job", job)} --wait=false`),
    ...listOf<CronJob>(cluster, cronJobs)
      .filter(({ spec }) => spec.suspend !== true)
      .map((cronJob) => suspended("cronjob", cronJob, true)),
    ...listOf<ResourceQuota>(cluster, resourceQuotas)
      .filter(({ spec }) => spec.hard?.["pods"] !== ENOUGH_PODS)
      .map(
        (quota) => `kubectl patch ${named("quota", quota)} -p '{"spec":{"hard":{"pods":"${ENOUGH_PODS}"}}}'`,
      ),
  ];
}

/**
 * A `restartPolicy: Never` pod whose machine rebooted before it ran. As upstream, the kubelet neither restarts it
 * nor marks it failed.
 */
const isLeftBehind = (pod: Pod): boolean =>
  pod.spec.restartPolicy === "Never" &&
  pod.status.phase === "Pending" &&
  podCondition(pod, "PodReadyToStartContainers")?.status === "False" &&
  [...(pod.status.initContainerStatuses ?? []), ...(pod.status.containerStatuses ?? [])].some(
    ({ containerID }) => containerID !== undefined,
  );

/** True if clock skew put the Ready transition in the future. `minReadySeconds` counts from that time. */
const hasPostdatedReadiness = (pod: Pod, { kernel }: Cluster): boolean =>
  pod.metadata.namespace !== "kube-system" &&
  isPodReady(pod) &&
  (podCondition(pod, "Ready")?.lastTransitionTime ?? "") > formatTime(kernel.now);

/** Only a StatefulSet recreates a deleted claim, so a pod that it has orphaned stays Pending. */
const hasDeletedClaim = ({ metadata, spec }: Pod, { recorded }: Cluster): boolean =>
  (spec.volumes ?? [])
    .flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? [])
    .map((name) => recorded.persistentVolumeClaims.get(`${metadata.namespace}/${name}`))
    .some((claim) => claim === undefined || claim.metadata.deletionTimestamp !== undefined);

const NO_SETTINGS = "CreateContainerConfigError";

/** Repairs pods that cannot recover, and that no controller replaces while they exist. */
function podRepairs(cluster: Cluster): string[] {
  const { recorded } = cluster;
  return [...recorded.pods.values()].flatMap((pod) => {
    const { namespace, deletionTimestamp, labels } = pod.metadata;
    const away = `kubectl delete ${named("pod", pod)} --wait=false`;
    if (deletionTimestamp !== undefined) return [];
    // An orphaned pod may hold the name that a StatefulSet needs for its next pod.
    if (labels?.["app"] === ASTRAY || isLeftBehind(pod)) return [away];
    if (hasPostdatedReadiness(pod, cluster)) return [away];
    if (isPodReady(pod) || isPodTerminal(pod)) return [];
    if (pod.status.containerStatuses?.some(({ state }) => state?.waiting?.reason === NO_SETTINGS) === true)
      return [`kubectl create configmap -n ${namespace} ${SETTINGS}`];
    const claims = lostClaims(pod, cluster);
    if (claims.length > 0)
      return [`kubectl delete pvc -n ${namespace} ${claims.join(" ")} --wait=false`, away];
    const owner = controllerOf(pod)?.kind;
    if (owner === undefined && hasDeletedClaim(pod, cluster)) return [away];
    return usesBadImage(pod.spec) && (owner === "StatefulSet" || owner === undefined) ? [away] : [];
  });
}

/**
 * Without a cloud, a volume is a directory on one machine and is lost with it. A deleted volume can no longer be
 * attached. As upstream, a volume that was deleted before its claim was bound is never bound, and its provisioner's
 * finalizer keeps it until the claim is gone.
 */
function lostClaims(pod: Pod, { recorded, config }: Cluster): string[] {
  const why = podCondition(pod, "PodScheduled")?.message ?? "";
  const isOutOfReach = !config.cloud && (why.includes(CONFLICT) || /volume.*not found/.test(why));
  const deleted = [...recorded.persistentVolumes.values()].filter(
    ({ metadata }) => metadata.deletionTimestamp !== undefined,
  );
  return (pod.spec.volumes ?? [])
    .flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? [])
    .filter((claim) => {
      const { metadata } = recorded.persistentVolumeClaims.get(`${pod.metadata.namespace}/${claim}`) ?? {};
      return isOutOfReach || (metadata && deleted.some(({ spec }) => spec.claimRef?.uid === metadata.uid));
    });
}
