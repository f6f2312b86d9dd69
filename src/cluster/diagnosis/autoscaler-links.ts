/** The links from a HorizontalPodAutoscaler to its workload. */
import { groupOf } from "../../shared/kubernetes/api-group";
import { isPodActive, joinKey } from "../../kubernetes/api/objects/meta";
import { hasPodLevelRequests, specRequests } from "../../kubernetes/api/objects/pod-requests";
import type { HorizontalPodAutoscaler, Pod } from "../../kubernetes/api/types";
import { own } from "../../shared/data/own";
import type { Recorded } from "../recorded";
import { fieldIn, podField } from "./fields";
import type { BrokenLink, MistypedTarget } from "./link";
import { isNearName, similarObject } from "./similar";
import { objectIdOf, workloadOf } from "./workload";

/** Any other kind may be a custom resource that is not modeled. */
const SCALABLE = {
  Deployment: "deployments",
  StatefulSet: "statefulSets",
  ReplicaSet: "replicaSets",
  ReplicationController: "replicationControllers",
} as const;

/** `container` is undefined if the metric covers all of a pod's. */
interface Utilization {
  readonly resource: string;
  readonly container: string | undefined;
}

const utilizationsOf = ({ spec }: HorizontalPodAutoscaler): Utilization[] =>
  (spec.metrics ?? []).flatMap(({ resource, containerResource }) => {
    const metric = containerResource ?? resource;
    return metric?.target.averageUtilization === undefined
      ? []
      : { resource: metric.name, container: containerResource?.container };
  });

/** The first container or sidecar without the request, and its path in the pod's spec. */
function containerWithout({ spec }: Pod, { resource, container }: Utilization): [string, string] | undefined {
  if (container === undefined && hasPodLevelRequests(spec)) {
    const { cpuMilli, memoryBytes } = specRequests(spec);
    if ((resource === "cpu" ? cpuMilli : memoryBytes) > 0) return undefined;
  }
  for (const list of ["containers", "initContainers"] as const)
    for (const [index, { name, resources, restartPolicy }] of (spec[list] ?? []).entries()) {
      const counts = (list === "containers" || restartPolicy === "Always") && (container ?? name) === name;
      if (counts && resources?.requests?.[resource] === undefined) return [name, `${list}[${index}]`];
    }
  return undefined;
}

/** Reads pods, not the template, since a limit or a LimitRange supplies a request. One good pod means a rollout. */
function requestLink(
  objects: Recorded,
  scaler: HorizontalPodAutoscaler,
  to: string,
  pods: readonly Pod[],
  metric: Utilization,
): BrokenLink[] {
  let found: readonly [Pod, string, string] | undefined;
  for (const pod of pods.filter(isPodActive)) {
    const lacking = containerWithout(pod, metric);
    if (lacking === undefined) return [];
    found ??= [pod, ...lacking];
  }
  if (found === undefined) return [];
  const [pod, container, path] = found;
  const { name: target } = scaler.spec.scaleTargetRef;
  return [
    {
      key: "no-request",
      values: { name: scaler.metadata.name, target, container, resource: metric.resource },
      link: { from: objectIdOf(scaler), to },
      check: podField(objects, pod, `${path}.resources.requests`),
    },
  ];
}

/** The group of a custom resource has a dot. */
const isCustomGroup = (apiVersion: string): boolean => apiVersion.includes(".");

function mistypedTarget(apiVersion: string, written: string): MistypedTarget | undefined {
  const kind = Object.keys(SCALABLE).find((one) => isNearName(one.toLowerCase(), written.toLowerCase()));
  if (kind === undefined) return undefined;
  if (kind !== written) return { field: "kind", written, expected: kind };
  const expected = kind === "ReplicationController" ? "v1" : "apps/v1";
  // The controller ignores the version.
  return groupOf(apiVersion) === groupOf(expected)
    ? undefined
    : { field: "apiVersion", written: apiVersion, expected };
}

export function autoscalerLinks(objects: Recorded): BrokenLink[] {
  if (objects.horizontalPodAutoscalers.size === 0) return [];
  const pods = Map.groupBy(objects.pods.values(), (pod) => workloadOf(objects, pod));
  return [...objects.horizontalPodAutoscalers.values()].flatMap((scaler): BrokenLink[] => {
    const { namespace, name } = scaler.metadata;
    const { apiVersion = "", kind: targetKind, name: target } = scaler.spec.scaleTargetRef;
    if (isCustomGroup(apiVersion)) return [];
    const [from, to] = [objectIdOf(scaler), `${targetKind}/${namespace}/${target}`];
    const mistyped = mistypedTarget(apiVersion, targetKind);
    if (mistyped) {
      const check = fieldIn(from, `spec.scaleTargetRef.${mistyped.field}`);
      return [
        { key: "no-scale-target", values: { name, targetKind, target, mistyped }, link: { from }, check },
      ];
    }
    const table = own(SCALABLE, targetKind);
    if (table === undefined) return [];
    if (objects[table].get(joinKey(namespace, target)))
      return utilizationsOf(scaler).flatMap((metric) =>
        requestLink(objects, scaler, to, pods.get(to) ?? [], metric),
      );
    return [
      {
        key: "no-scale-target",
        values: { name, targetKind, target },
        link: { from, to },
        check: fieldIn(from, "spec.scaleTargetRef.name"),
        ...similarObject(objects[table].values(), namespace, target),
      },
    ];
  });
}
