/** The links from a HorizontalPodAutoscaler to its workload. */
import { isPodActive, joinKey } from "../../kubernetes/api/objects/meta";
import { hasPodLevelRequests, specRequests } from "../../kubernetes/api/objects/pod-requests";
import type { HorizontalPodAutoscaler, Pod } from "../../kubernetes/api/types";
import { groupBy } from "../../shared/data/group-by";
import { own } from "../../shared/data/own";
import type { Recorded } from "../recorded";
import { fieldIn, podField } from "./fields";
import type { BrokenLink } from "./link";
import { similarObject } from "./similar";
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

export function autoscalerLinks(objects: Recorded): BrokenLink[] {
  if (objects.horizontalPodAutoscalers.size === 0) return [];
  const pods = groupBy(objects.pods.values(), (pod) => workloadOf(objects, pod));
  return [...objects.horizontalPodAutoscalers.values()].flatMap((scaler): BrokenLink[] => {
    const { namespace, name } = scaler.metadata;
    const { kind: targetKind, name: target } = scaler.spec.scaleTargetRef;
    const table = own(SCALABLE, targetKind);
    if (table === undefined) return [];
    const [from, to] = [objectIdOf(scaler), `${targetKind}/${namespace}/${target}`];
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
