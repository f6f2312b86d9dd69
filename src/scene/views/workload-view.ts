import { compareText } from "../../shared/text/compare";
import { resolveIntOrPercent } from "../../kubernetes/api/objects/meta";
import { sameTemplate } from "../../kubernetes/api/objects/pod-template";
import type {
  CronJob,
  DaemonSet,
  Deployment,
  Job,
  PodTemplateSpec,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from "../../kubernetes/api/types";
import { lazyWork } from "../../kubernetes/controllers/work";
import type { PodView } from "../model/pods";
import type { ReplicaSetView, RolloutBlocker, WorkloadView } from "../model/workloads";

/** A row without the members that `progressOf` supplies. */
type PlainView = Omit<WorkloadView, "progress" | "rolling">;

const REVISION = "deployment.kubernetes.io/revision";

/** A Deployment's ledger row: desired, believed and actual state. */
export function deploymentView(
  d: Deployment,
  sets: readonly ReplicaSet[],
  pods: readonly PodView[],
  rolling: boolean,
): PlainView {
  const want = d.spec.replicas ?? 1;
  const newest = sets.find(({ spec }) => sameTemplate(spec.template, d.spec.template));
  const views = sets
    .map((s) => replicaSetView(s, s === newest))
    .filter((v) => v.want > 0 || v.have > 0 || v.current)
    .sort((a, b) => b.revision - a.revision || compareText(a.name, b.name));
  const bounds = rollingBounds(d, want);
  return {
    id: `Deployment/${d.metadata.namespace}/${d.metadata.name}`,
    kind: "Deployment",
    namespace: d.metadata.namespace,
    name: d.metadata.name,
    want,
    believedReady: d.status.readyReplicas ?? 0,
    reallyReady: pods.filter((p) => p.actual === "ready").length,
    ...templateView(d.spec.template),
    pods: pods.map((p) => p.uid),
    replicaSets: views,
    ...bounds,
    blockedBy: rolling ? (rolloutBlockerOf(d, views, bounds) ?? "") : "",
    system: d.metadata.namespace === "kube-system",
  };
}

/** Input for a row without child ReplicaSets. */
interface Plain {
  readonly kind: string;
  readonly metadata: { readonly namespace: string; readonly name: string };
  readonly want: number;
  readonly ready: number;
  readonly template: PodTemplateSpec | undefined;
}

function plainView({ kind, metadata, want, ready, template }: Plain, pods: readonly PodView[]): PlainView {
  const { namespace, name } = metadata;
  return {
    id: `${kind}/${namespace}/${name}`,
    kind,
    namespace,
    name,
    want,
    believedReady: ready,
    reallyReady: pods.filter((p) => p.actual === "ready").length,
    ...templateView(template),
    pods: pods.map((p) => p.uid),
    replicaSets: [],
    maxTotal: want,
    minAvailable: want,
    blockedBy: "",
    system: namespace === "kube-system",
  };
}

/** The row of a ReplicaSet, ReplicationController or StatefulSet that no Deployment owns. */
export function bareSetView(
  kind: string,
  set: ReplicaSet | ReplicationController | StatefulSet,
  pods: readonly PodView[],
): PlainView {
  const { metadata, spec, status } = set;
  const ready = status.readyReplicas ?? 0;
  return plainView({ kind, metadata, want: spec.replicas ?? 1, ready, template: spec.template }, pods);
}

/** The row of a DaemonSet, which desires one pod per eligible node. */
export function daemonSetView({ metadata, spec, status }: DaemonSet, pods: readonly PodView[]): PlainView {
  const want = status.desiredNumberScheduled;
  const ready = status.numberReady;
  return {
    ...plainView({ kind: "DaemonSet", metadata, want, ready, template: spec.template }, pods),
    ...(status.numberMisscheduled > 0 && { misscheduled: status.numberMisscheduled }),
  };
}

/** The row of a Job. A finished Job desires no pods. */
export function jobView({ metadata, spec, status }: Job, pods: readonly PodView[]): PlainView {
  const want = status.active ?? 0;
  const parent = metadata.ownerReferences?.find(({ controller, kind }) => controller && kind === "CronJob");
  return {
    ...plainView({ kind: "Job", metadata, want, ready: status.ready ?? 0, template: spec.template }, pods),
    succeeded: status.succeeded ?? 0,
    ...(parent && { cronJob: `CronJob/${metadata.namespace}/${parent.name}` }),
    ...(status.failed !== undefined && { failed: status.failed }),
    ...(spec.completions !== undefined && { completions: spec.completions }),
  };
}

/** The row of a CronJob. Its pods belong to the rows of its Jobs. */
export function cronJobView(cronJob: CronJob, now: number): PlainView {
  const { metadata, spec, status } = cronJob;
  const nextRunAt = lazyWork.get().nextRunOf(cronJob, now);
  const template = spec.jobTemplate.spec?.template;
  return {
    ...plainView({ kind: "CronJob", metadata, want: 0, ready: 0, template }, []),
    cron: {
      schedule: spec.schedule,
      activeJobs: status.active?.length ?? 0,
      ...(nextRunAt !== undefined && { nextRunAt }),
    },
  };
}

const imagesOf = (template: PodTemplateSpec | undefined): readonly string[] =>
  (template?.spec?.containers ?? []).map((c) => c.image ?? "");

function templateView(template: PodTemplateSpec | undefined): Pick<WorkloadView, "images" | "container"> {
  const { name, lifecycle } = template?.spec?.containers[0] ?? {};
  const preStop = lifecycle?.preStop && ({ preStop: lifecycle.preStop.sleep ? "sleep" : "other" } as const);
  return { images: imagesOf(template), ...(name && { container: { name, ...preStop } }) };
}

function replicaSetView(s: ReplicaSet, current: boolean): ReplicaSetView {
  const revision = s.metadata.annotations?.[REVISION] ?? "0";
  return {
    uid: s.metadata.uid,
    name: s.metadata.name,
    revision: Number(revision),
    want: s.spec.replicas ?? 1,
    have: s.status.replicas,
    ready: s.status.readyReplicas ?? 0,
    available: s.status.availableReplicas ?? 0,
    images: imagesOf(s.spec.template),
    current,
  };
}

function rollingBounds(d: Deployment, want: number): { maxTotal: number; minAvailable: number } {
  const rolling = d.spec.strategy?.rollingUpdate;
  if (d.spec.strategy?.type === "Recreate") return { maxTotal: want, minAvailable: 0 };
  const surge = resolveIntOrPercent(rolling?.maxSurge ?? "25%", want, "up") ?? 0;
  let unavailable = resolveIntOrPercent(rolling?.maxUnavailable ?? "25%", want, "down") ?? 0;
  if (surge === 0 && unavailable === 0) unavailable = 1;
  return { maxTotal: want + surge, minAvailable: Math.max(0, want - unavailable) };
}

function rolloutBlockerOf(
  { spec, status }: Deployment,
  sets: readonly ReplicaSetView[],
  bounds: { readonly maxTotal: number; readonly minAvailable: number },
): RolloutBlocker | undefined {
  if (spec.paused) return "paused";
  const full = sets.reduce((n, s) => n + s.have, 0) >= bounds.maxTotal;
  const scarce = (status.availableReplicas ?? 0) <= bounds.minAvailable;
  if (full && scarce) return "both";
  return full ? "new" : scarce ? "old" : undefined;
}
