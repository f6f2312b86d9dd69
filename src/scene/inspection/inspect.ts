import { isStandInProcess } from "../actual";
import { afterFirst } from "../../shared/text/path";
import { isRecord } from "../../shared/data/record";
import { formatTime } from "../../shared/time/time";
import type {
  ApiObject,
  NetworkPolicy,
  PersistentVolumeClaim,
  Pod,
  Service,
} from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import type { Micros } from "../../machine/kernel/time";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import { RuleTable } from "../../kubernetes/node/kube-proxy/rule-table";
import { compareText } from "../../shared/text/compare";
import { activityOf } from "./activity";
import { lastRecordOf } from "./archive";
import { eventsOf, timeOf } from "./events";
import type { Inspection, InspectTarget, NamedObject, NodeRules, Relation, Row } from "./inspect-types";
import { lazyPolicyNarration } from "../narration/lazy-policy-narration";
import { loopsOf } from "../narration/loops";
import { storedAt } from "../objects/stored";
import { sourceOf, subjectOf, type Source } from "../source";
import { changedAt, writtenAt } from "../true-time";
import { lazyIngress } from "../views/lazy-ingress";
import { whyHost } from "../why/host";
import { whyObject } from "../why/object";
import { whyPod } from "../why/pod";
import { whyProcess } from "../why/process";
import { because, type ReasonKey, type Why } from "../why/reasons";
import { whyService } from "../why/service";
import { unmirroredPod } from "../why/static-pod";
import { volumeRows, whyVolume, withVolumeState } from "../why/volume";
import { whyWorkload } from "../why/workload";
import { findNamed } from "./named-object";
import { notSimulatedRows } from "./not-simulated";
import { podLog } from "./pod-log";

interface Conditioned extends ApiObject {
  status?: {
    conditions?: readonly {
      type: string;
      status: string;
      reason?: string;
      message?: string;
      lastTransitionTime?: string;
    }[];
  };
}

const unexplained = (key: ReasonKey & ("not-recorded" | "forgotten")): Why => ({
  time: 0,
  really: [],
  reasons: [because(key, {})],
  from: [],
  verdicts: [],
});

const NOTHING: Inspection = {
  title: "",
  summary: [],
  object: null,
  conditions: [],
  events: [],
  why: unexplained("not-recorded"),
};

/**
 * Returns a target's stored and actual state for the inspector; with `at`, only its stored state at that time. Takes
 * no simulated time.
 */
export function inspect(
  cluster: Cluster,
  target: InspectTarget | NamedObject,
  at?: Micros,
  isBrief = false,
): Inspection {
  if (target.kind === "named") return { ...NOTHING, object: findNamed(cluster, target, at) ?? null };
  const source = sourceOf(cluster, at);
  if (source === undefined) return { ...NOTHING, why: unexplained("forgotten") };
  if (isBrief && target.kind === "workload") return storedWorkload(source, target.id);
  if (target.kind === "pod" && target.log) {
    const log = podLog(source, target.uid, target.log);
    if (log) return { ...NOTHING, title: `${log.namespace}/${log.pod}`, log };
  }
  const activity = activityOf(source, target);
  return { ...inspectTarget(source, target), ...(activity && { activity }) };
}

/** Returns only the stored object, for forms. A full inspection of a workload with many pods is much slower. */
function storedWorkload(source: Source, id: string): Inspection {
  const [kind = "", namespace = "", name = ""] = id.split("/");
  const object = source.get(subjectOf(kind, namespace, name)) ?? null;
  return {
    ...NOTHING,
    title: id,
    object,
    ...(source.standing && { podLabels: podLabelsIn(source, namespace) }),
  };
}

function inspectTarget(source: Source, target: InspectTarget): Inspection {
  switch (target.kind) {
    case "pod":
      return inspectPod(source, target.uid);
    case "host":
      return inspectHost(source, target.host);
    case "process":
      return inspectProcess(source, target.host, target.process);
    case "workload": {
      const [kind = "", namespace = "", name = ""] = target.id.split("/");
      const object = source.get(subjectOf(kind, namespace, name));
      const base = inspectObject(source, object, target.id);
      if (object === undefined) return base;
      return { ...base, why: kind === "Pod" ? whyPod(source, object as Pod) : whyWorkload(source, object) };
    }
    case "volume": {
      const subject = target.id.replace("Volume/", "persistentvolumeclaims/");
      const claim = source.get(subject) as PersistentVolumeClaim | undefined;
      const base = inspectObject(source, claim, afterFirst(target.id));
      if (claim === undefined) return base;
      const summary = [...base.summary, ...volumeRows(source, claim)];
      return { ...base, summary, why: whyVolume(source, claim) };
    }
    case "service": {
      const [kind = "", namespace = "", name] = target.id.split("/");
      if (name !== undefined) return inspectRoute(source, kind, namespace, name);
      const service = source.get(`services/${target.id}`) as Service | undefined;
      const base = inspectObject(source, service, target.id);
      if (service === undefined) return base;
      return { ...base, relations: serviceRelations(source, service), why: whyService(source, service) };
    }
    case "object": {
      const stored = storedAt(source.cluster, source.time);
      const object = stored?.get(target.id);
      const base = inspectObject(source, object, target.id);
      if (stored === undefined || object === undefined) return base;
      const owners = (object.metadata.ownerReferences ?? []).map(({ kind, name }) => `${kind} ${name}`);
      const why = withVolumeState(source, object, whyObject(source, stored, object));
      return { ...base, relations: [["owner", owners.join("\n")]], why };
    }
    case "policy": {
      const policy = source.get(`networkpolicies/${target.id}`) as NetworkPolicy | undefined;
      const base = inspectObject(source, policy, target.id);
      return policy === undefined
        ? base
        : { ...base, ...lazyPolicyNarration.get().whatPolicySays(source, policy) };
    }
  }
}

function serviceRelations(source: Source, { metadata, spec, status }: Service): Relation[] {
  const relations: Relation[] = [
    ["selector", labels(spec.selector ?? {})],
    ["clusterIP", spec.clusterIP ?? ""],
    ["external", spec.externalName ?? (status.loadBalancer?.ingress ?? []).map(({ ip }) => ip).join(", ")],
    ["ports", (spec.ports ?? []).map(({ port, targetPort }) => `${port} → ${targetPort ?? port}`).join(", ")],
  ];
  // EndpointSlices are only available for the present.
  if (source.standing === undefined) return relations;
  const endpoints = [...source.cluster.recorded.endpointSlices.values()]
    .filter(
      (slice) =>
        slice.metadata.namespace === metadata.namespace &&
        slice.metadata.labels?.["kubernetes.io/service-name"] === metadata.name,
    )
    .flatMap((slice) => slice.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ addresses, targetRef }) => `${addresses.join(", ")}${targetRef ? ` (${targetRef.name})` : ""}`);
  return [...relations, ["endpoints", endpoints.join("\n")]];
}

/** An Ingress or a Gateway. */
function inspectRoute(source: Source, kind: string, namespace: string, name: string): Inspection {
  const object = source.get(subjectOf(kind, namespace, name));
  const base = inspectObject(source, object, `${namespace}/${name}`);
  return object === undefined ? base : { ...base, why: lazyIngress.get().why(source, object) };
}

function inspectPod(source: Source, uid: string): Inspection {
  const pod = source.podByUid(uid);
  return pod === undefined
    ? inspectDeletedPod(source, uid)
    : { ...podInspection(source, pod), why: whyPod(source, pod) };
}

/** Shows a deleted pod's last known state, and keeps its causes reachable. */
function inspectDeletedPod(source: Source, uid: string): Inspection {
  const pod = lastRecordOf(source.cluster, uid, source.time);
  if (pod === undefined) return { ...NOTHING, title: uid, ...unmirroredPod(source, uid) };
  const { title, summary, events } = podInspection(source, pod);
  const why = { ...NOTHING.why, time: source.time, from: [uid] };
  return { ...NOTHING, title, summary, events, why };
}

function podInspection(source: Source, pod: Pod): Inspection {
  const base = inspectObject(source, pod, `${pod.metadata.namespace}/${pod.metadata.name}`);
  const { deletionTimestamp: end } = pod.metadata;
  const summary: Row[] = [
    ...base.summary,
    ...(end === undefined ? [] : [["end", end] as const]),
    ["node", pod.spec.nodeName ?? ""],
    ["ip", pod.status.podIP ?? ""],
    ["phase", pod.status.phase ?? ""],
    ["qos-class", pod.status.qosClass ?? ""],
    ["image", pod.spec.containers.map((c) => c.image ?? "").join(", ")],
    ...standInRows(source, pod),
  ];
  const hasStandIn = summary.some(([key]) => key === "stand-in");
  const owner = controllerOf(pod);
  const relations: Relation[] = [["owner", owner ? `${owner.kind} ${owner.name}` : ""]];
  return { ...base, summary, relations, ...(hasStandIn && { says: [because("stand-in", {})] }) };
}

/** Lists the containers whose programs are not simulated. */
function standInRows({ standing, cluster }: Source, { metadata, spec }: Pod): Row[] {
  if (standing === undefined) return [];
  const processes = cluster.kernel.network.hosts.get(spec.nodeName ?? "")?.processes;
  const names = spec.containers
    .map(({ name }) => name)
    .filter((name) => {
      const process = processes?.get(`${metadata.name}/${name}`);
      return process !== undefined && isStandInProcess(process);
    });
  return names.length === 0 ? [] : [["stand-in", names.join(", ")]];
}

function inspectHost(source: Source, name: string): Inspection {
  const host = source.cluster.kernel.network.hosts.get(name);
  if (host === undefined) return { ...NOTHING, title: name };
  const base = inspectObject(source, source.get(`nodes/${name}`), name);
  // The users are people. Their host exists only to give their requests an address.
  if (name === "users")
    return { ...base, title: name, why: whyHost(source, name), summary: [["address", host.ip]] };
  const runs: Row[] = [
    ["power", host.powered ? formatTime(host.bootedAt) : ""],
    ["boots", String(host.boots)],
    ["processes", String(host.processes.size)],
  ];
  return {
    ...base,
    title: name,
    why: whyHost(source, name),
    summary: [
      ["address", host.ip],
      ...(source.standing ? runs : []),
      ["cpu", `${host.cpuMilli} m`],
      ["memory", `${Math.round(host.memoryBytes / (1024 * 1024))} MiB`],
      ...base.summary.filter(([key]) => key !== "name"),
    ],
  };
}

function inspectProcess(source: Source, hostName: string, name: string): Inspection {
  const mirror = source.get(`pods/kube-system/${name}-${hostName}`);
  const base = { ...inspectObject(source, mirror, name), why: whyProcess(source, hostName, name) };
  if (source.standing === undefined) return { ...base, title: name, host: hostName };
  const process = source.cluster.kernel.network.hosts.get(hostName)?.processes.get(name);
  const shown = process?.view;
  const facts = isRecord(shown) ? plainFields(shown) : [];
  return {
    ...base,
    title: name,
    host: hostName,
    loops: loopsOf(shown),
    ...(name === "kube-proxy" && { rules: rulesOf(source, hostName) }),
    summary: [
      ["state", process === undefined ? "" : formatTime(process.startedAt)],
      ...(process ? [["pid", String(process.pid)] as const] : []),
      ...facts,
    ],
  };
}

function rulesOf({ cluster }: Source, hostName: string): NodeRules {
  const host = cluster.kernel.network.hosts.get(hostName);
  const table = host && RuleTable.of(host);
  const writer = table?.writer;
  return {
    services: [...(table?.services ?? [])].toSorted(compareText),
    isUpdated: writer?.alive === true && !writer.frozen,
  };
}

/** The scalar fields and getters of a component's view. */
function plainFields(view: Record<string, unknown>): Row[] {
  const rows: Row[] = [];
  const names = new Set(Object.keys(view));
  const proto = Object.getPrototypeOf(view) as object | null;
  if (proto !== null && proto !== Object.prototype) {
    for (const [n, d] of Object.entries(Object.getOwnPropertyDescriptors(proto))) if (d.get) names.add(n);
  }
  for (const n of names) {
    const v = view[n];
    if (typeof v === "number" || typeof v === "string" || typeof v === "boolean")
      rows.push(["own", String(v), n]);
  }
  return rows;
}

function inspectObject(source: Source, object: ApiObject | undefined, title: string): Inspection {
  if (object === undefined) return { ...NOTHING, title };
  const meta = object.metadata;
  const summary: Row[] = [
    ["kind", `${object.kind} (${object.apiVersion})`],
    ["name", meta.name ?? ""],
    ...(meta.namespace ? [["namespace", meta.namespace] as const] : []),
    ["created", meta.creationTimestamp ?? ""],
    ["revision", meta.resourceVersion ?? ""],
    ...(meta.labels ? [["labels", labels(meta.labels)] as const] : []),
    ...notSimulatedRows(source, object),
  ];
  return {
    title,
    summary,
    object,
    conditions: ((object as Conditioned).status?.conditions ?? []).map((c) => ({
      type: c.type,
      status: c.status,
      reason: c.reason ?? "",
      message: c.message ?? "",
      since: changedAt(source.cluster, object, c.lastTransitionTime),
    })),
    events: eventsOf(source, object).map((e) => ({
      at: writtenAt(source.cluster, e, "lastTimestamp", e.lastTimestamp ?? "") ?? timeOf(e),
      type: e.type ?? "",
      reason: e.reason ?? "",
      message: e.message ?? "",
      count: e.count ?? 1,
      source: e.source?.component ?? e.reportingComponent ?? "",
    })),
    why: NOTHING.why,
    ...(source.standing &&
      SELECTING_KINDS.has(object.kind) && { podLabels: podLabelsIn(source, meta.namespace) }),
  };
}

/** The kinds whose forms count the pods that a selector matches. */
const SELECTING_KINDS: ReadonlySet<unknown> = new Set(["Service", "NetworkPolicy"]);

function podLabelsIn(
  { cluster }: Source,
  namespace: string | undefined,
): NonNullable<Inspection["podLabels"]> {
  const pods = [...cluster.recorded.pods.values()].filter(({ metadata }) => metadata.namespace === namespace);
  const groups = Map.groupBy(pods, ({ metadata }) => JSON.stringify(metadata.labels));
  return [...groups.values()].map((group) => ({
    labels: group[0]?.metadata.labels ?? {},
    count: group.length,
  }));
}

function labels(all: Readonly<Record<string, string>>): string {
  return Object.entries(all)
    .map(([k, v]) => `${k}=${v}`)
    .join(", ");
}
