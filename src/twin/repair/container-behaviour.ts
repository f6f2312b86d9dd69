/** Derives stub behaviour from the dump's container statuses, for images without a model. */
import type { StubBehavior } from "../../shared/twin";
import { horizontalPodAutoscalers } from "../../sim/api/kinds/horizontal-pod-autoscaler";
import { pods } from "../../sim/api/kinds/pod";
import { milliValue, value } from "../../sim/api/notation/quantity";
import { controllerOf, isPodReady } from "../../sim/api/objects/meta";
import type { Container, ContainerStatus, Pod } from "../../sim/api/types";
import type { Cluster } from "./cluster";
import { isModelled } from "./models";
import { readsUnknown } from "./named";
import { imageOf } from "../../sim/node/runtime/image-catalog";

const NO_IMAGE = new Set(["ImagePullBackOff", "ErrImagePull", "ErrImageNeverPull", "InvalidImageName"]);

/** The assumed share of requested resources in use, when the dump has no figure. */
const HALF = 0.5;

type Deed = Pick<StubBehavior, "does" | "exitCode">;

/**
 * Stubs for all pods that should run. Each group of like containers gets one default stub, which also covers later
 * pods.
 */
export function behavioursOf(cluster: Cluster): readonly StubBehavior[] {
  const shares = sharesOfProcessor(cluster);
  const alike = new Map<string, Done[]>();
  for (const pod of cluster.of(pods)) {
    const { phase } = pod.status;
    if (!pod.spec.nodeName || phase === "Succeeded" || phase === "Failed") continue;
    const note = (container: Container, deed: Deed): void => {
      const key = `${pod.metadata.namespace} ${container.name} ${container.image}`;
      const group = alike.get(key);
      if (group === undefined) alike.set(key, [{ pod, container, deed }]);
      else group.push({ pod, container, deed });
    };
    for (const container of pod.spec.initContainers ?? []) note(container, firstDeed(pod, container));
    for (const container of pod.spec.containers) note(container, mainDeed(pod, container));
  }
  return [...alike.values()].flatMap((group) => behavioursOfGroup(cluster, group, shares));
}

interface Done {
  readonly pod: Pod;
  readonly container: Container;
  readonly deed: Deed;
}

function behavioursOfGroup(
  cluster: Cluster,
  group: readonly Done[],
  shares: ReadonlyMap<string, number>,
): readonly StubBehavior[] {
  const well = group.find(({ deed }) => deed.does === "runs" || deed.exitCode === 0);
  const usual = well ?? group[0];
  if (usual === undefined) return [];
  const isAsUsual = ({ deed }: Done): boolean =>
    deed.does === usual.deed.does && deed.exitCode === usual.deed.exitCode;
  const needsNone =
    usual.deed.does === "runs" && group.every((one) => !isAsUsual(one) || canRun(cluster, one));
  const others = group.filter((one) => !isAsUsual(one));
  return [
    ...(needsNone ? [] : [deedOf(usual, shares)]),
    ...others.map((one) => ({ ...deedOf(one, shares), pod: one.pod.metadata.name })),
  ];
}

/** Marks the proxy pods of Gateways, which a twin does not import. */
const OF_GATEWAY = /^gateway\..*gateway-name$/;

/**
 * True if the program is modelled and has all its configuration and data. Without them it might fail where the real
 * one did not.
 */
function canRun(cluster: Cluster, { pod, container }: Done): boolean {
  const hasData = pod.spec.volumes?.some(
    ({ name, persistentVolumeClaim: claim }) =>
      claim !== undefined && container.volumeMounts?.some((mount) => mount.name === name),
  );
  const { gatewayLabel } = imageOf({ image: container.image ?? "" }) ?? {};
  const labels = Object.keys(pod.metadata.labels ?? {});
  if (hasData === true || labels.some((key) => key === gatewayLabel || OF_GATEWAY.test(key))) return false;
  return isModelled(container, pod.spec) && !readsUnknown(cluster, pod, container);
}

function deedOf({ pod, container, deed }: Done, shares: ReadonlyMap<string, number>): StubBehavior {
  const { cpu, memory } = container.resources?.requests ?? {};
  const share = shares.get(workloadOf(pod)) ?? HALF;
  return {
    namespace: pod.metadata.namespace,
    container: container.name,
    image: container.image ?? "",
    ...deed,
    ...(cpu === undefined ? {} : { cpuMilli: Math.round(share * milliValue(cpu)) }),
    ...(memory === undefined ? {} : { memoryBytes: Math.round(HALF * value(memory)) }),
  };
}

const statusOf = (
  list: readonly ContainerStatus[] | undefined,
  { name }: Container,
): ContainerStatus | undefined => list?.find((one) => one.name === name);

function mainDeed(pod: Pod, container: Container): Deed {
  const status = statusOf(pod.status.containerStatuses, container);
  const { waiting, terminated, running } = status?.state ?? {};
  if (waiting !== undefined && NO_IMAGE.has(waiting.reason ?? "")) return { does: "no-image" };
  const ended =
    terminated ??
    (waiting?.reason === "CrashLoopBackOff" ? (status?.lastState?.terminated ?? { exitCode: 1 }) : undefined);
  if (ended !== undefined) return { does: "ends", exitCode: ended.exitCode };
  const isReady = running === undefined && waiting === undefined ? isPodReady(pod) : status?.ready === true;
  return { does: isReady ? "runs" : "unready" };
}

/** Init containers succeed, except the one that the pod was stuck at. */
function firstDeed(pod: Pod, container: Container): Deed {
  const status = statusOf(pod.status.initContainerStatuses, container);
  const { waiting, running } = status?.state ?? {};
  if (running !== undefined) return { does: "runs" };
  if (waiting !== undefined && NO_IMAGE.has(waiting.reason ?? "")) return { does: "no-image" };
  const failed = status?.state?.terminated ?? status?.lastState?.terminated;
  return { does: "ends", exitCode: failed?.exitCode ?? 0 };
}

/** The pod's workload as `namespace/name`, as autoscalers refer to it. */
function workloadOf({ metadata }: Pod): string {
  const owner = controllerOf({ apiVersion: "v1", kind: "Pod", metadata });
  const hash = metadata.labels?.["pod-template-hash"];
  const name = owner?.name ?? "";
  const isHashed = hash !== undefined && name.endsWith(`-${hash}`);
  return `${metadata.namespace}/${isHashed ? name.slice(0, -hash.length - 1) : name}`;
}

/** CPU usage as a share of requests, for workloads whose autoscaler reports it. */
function sharesOfProcessor(cluster: Cluster): ReadonlyMap<string, number> {
  const shares = new Map<string, number>();
  for (const { metadata, spec, status } of cluster.of(horizontalPodAutoscalers)) {
    const used = status.currentMetrics?.find(({ resource }) => resource?.name === "cpu")?.resource?.current
      .averageUtilization;
    if (used !== undefined) shares.set(`${metadata.namespace}/${spec.scaleTargetRef.name}`, used / 100);
  }
  return shares;
}
