/** Reads the properties used by lesson conditions from a scene. */
import { displayName, type NamespacedName } from "../../../shared/kubernetes/namespaced-name";
import { own } from "../../../shared/data/own";
import type {
  HostView,
  PodView,
  ProcessView,
  Scene,
  ServiceView,
  VolumeView,
  WorkloadView,
} from "../../worker/protocol/protocol";
import { nearest } from "../format/nearest";
import { hasName, EXISTS_PROPERTY, type Subject } from "../format/properties";
import {
  commandLines,
  hasSucceeded,
  isFromTerminal,
  scaleAttempts,
  successfulScalings,
  type LearnerCommand,
} from "./learner-commands";
import { findWorkload, isCalled, one, type Kind, type ReadContext } from "./property-kind";
import { highestLimit, lowestRequest } from "./quantities";
import { REQUEST } from "./read-request";
import { SECRET, SERVICE_ACCOUNT } from "./read-stored";
import { servingPods, servingWorkloads } from "./service-pods";
import { isSettled } from "./settled";

export type PropertyValue = string | number | boolean | undefined;

const podsOf = (workload: WorkloadView, { pods }: Scene): readonly PodView[] =>
  workload.pods.map((uid) => pods[uid]).filter((pod) => pod !== undefined);

const readyPodsOf = (workload: WorkloadView, scene: Scene): readonly PodView[] =>
  podsOf(workload, scene).filter(({ look }) => look === "ready");

const hostsOf = (workload: WorkloadView, scene: Scene): readonly HostView[] =>
  podsOf(workload, scene).flatMap(({ node }) => own(scene.hosts, node) ?? []);

const isUpdated = ({ revision, ip, look }: PodView): boolean =>
  revision !== "old" && ip !== "" && look !== "terminating";

const leading = ({ hosts }: Scene, process: string): string | undefined =>
  Object.values(hosts).find(({ processes }) =>
    processes.some((one) => one.name === process && one.alive && one.role === "leading"),
  )?.id;

const etcdLeaders = ({ hosts }: Scene): readonly HostView[] =>
  Object.values(hosts).filter(({ powered, etcd }) => powered && etcd?.role === "leader");

const takesPods = ({ kind, powered, node }: HostView): boolean =>
  kind === "worker" && powered && node?.word === "Ready" && node.taints.length === 0;

const byName =
  <T extends { readonly namespace: string; readonly name: string }>(
    of: (scene: Scene) => Readonly<Record<string, T>>,
  ) =>
  (scene: Scene, name: string): T | undefined =>
    Object.values(of(scene)).find((thing) => isCalled(thing, name));

const WORKLOAD: Kind<"workload", WorkloadView> = {
  find: findWorkload,
  read: {
    wanted: ({ want }) => want,
    ready: ({ reallyReady }) => reallyReady,
    believed: ({ believedReady }) => believedReady,
    pods: ({ pods }) => pods.length,
    new: (workload, { begin }) => workload.pods.filter((uid) => begin.pods[uid] === undefined).length,
    newReady: (workload, { scene, begin }) =>
      readyPodsOf(workload, scene).filter(({ uid }) => begin.pods[uid] === undefined).length,
    gone: (workload, { scene, begin }) => {
      const before = Object.values(begin.pods).filter((pod) => pod.workload === workload.id);
      return before.filter(({ uid }) => scene.pods[uid] === undefined).length;
    },
    restarts: (workload, { scene }) => podsOf(workload, scene).reduce((sum, pod) => sum + pod.restarts, 0),
    waiting: (workload, { scene }) => podsOf(workload, scene).filter(({ node }) => node === "").length,
    failing: (workload, { scene }) => podsOf(workload, scene).filter(({ look }) => look === "crash").length,
    nodes: (workload, { scene }) => new Set(podsOf(workload, scene).map(({ node }) => node)).size,
    image: ({ images }) => images.join(", "),
    rolling: ({ rolling }) => rolling,
    pod: (workload, { scene }) => readyPodsOf(workload, scene)[0]?.name,
    address: (workload, { scene }) => readyPodsOf(workload, scene)[0]?.ip,
    kind: ({ kind }) => kind,
    outdated: (workload, { scene }) =>
      podsOf(workload, scene).filter(({ revision }) => revision === "old").length,
    updatedPod: (workload, { scene }) => podsOf(workload, scene).find(isUpdated)?.name,
    updatedReady: (workload, { scene }) =>
      readyPodsOf(workload, scene).filter(({ revision }) => revision === "new").length,
    cordoned: (workload, { scene }) =>
      hostsOf(workload, scene).filter(({ node }) => node?.schedulable === false).length,
    onMasters: (workload, { scene }) =>
      hostsOf(workload, scene).filter(({ kind }) => kind === "master").length,
    autoscaled: ({ autoscaler }) => autoscaler !== undefined,
    cpuRequest: (workload, { scene }) => lowestRequest(podsOf(workload, scene), "cpuRequest"),
    memoryRequest: (workload, { scene }) => lowestRequest(podsOf(workload, scene), "memoryRequest"),
    memoryLimit: (workload, { scene }) => highestLimit(podsOf(workload, scene), "memoryLimit"),
  },
};

const POD: Kind<"pod", PodView> = {
  find: byName(({ pods }) => pods),
  read: {
    ready: ({ actual }) => actual === "ready",
    believed: ({ believedReady }) => believedReady,
    recorded: ({ recorded }) => recorded,
    status: ({ status }) => status,
    node: ({ node }) => node,
    address: ({ ip }) => ip,
    restarts: ({ restarts }) => restarts,
    hung: ({ unresponsive = false }) => unresponsive,
  },
};

const MACHINE: Kind<"machine", HostView> = {
  find: ({ hosts }, name) => own(hosts, name),
  read: {
    powered: ({ powered }) => powered,
    ready: ({ node }) => node?.word === "Ready",
    status: ({ node }) => node?.word,
    registered: ({ node }) => Boolean(node),
    taints: ({ node }) => node?.taints.join(", "),
    ip: ({ ip }) => ip,
    version: ({ node }) => node?.version,
    schedulable: ({ node }) => node?.schedulable ?? false,
    pods: ({ id }, { scene }) =>
      Object.values(scene.pods).filter((pod) => pod.node === id && !pod.system).length,
  },
};

const processesOf = ({ hosts }: Scene): readonly ProcessView[] =>
  Object.values(hosts).flatMap(({ processes }) => processes);

const COMPONENT: Kind<"component", ProcessView> = {
  find: (scene, name) => {
    const instances = processesOf(scene).filter((process) => process.id === name || process.name === name);
    return instances.find(({ alive }) => alive) ?? instances[0];
  },
  read: { running: ({ alive }) => alive, role: ({ role }) => role },
};

const SERVICE: Kind<"service", ServiceView> = {
  find: byName(({ services }) => services),
  read: {
    endpoints: ({ readyEndpoints }) => readyEndpoints,
    address: ({ external }) => external.join(", "),
    type: ({ type }) => type,
    clusterIP: ({ clusterIP }) => clusterIP,
    // `ports` has the format of kubectl's column: `80:30080/TCP`.
    nodePort: ({ ports }) => Number(/:(\d+)/.exec(ports)?.[1]) || undefined,
    serving: (service, { scene }) => servingPods(service, scene),
    workloads: (service, { scene }) => servingWorkloads(service, scene),
  },
};

const CLAIM: Kind<"claim", VolumeView> = {
  find: byName(({ volumes }) => volumes),
  read: { state: ({ state }) => state, pod: ({ pod }, { scene }) => scene.pods[pod]?.name },
};

const ETCD: Kind<"etcd", object> = {
  find: one,
  read: {
    members: (_, { scene }) => scene.health.etcdTotal,
    alive: (_, { scene }) => scene.health.etcdUp,
    writes: (_, { scene }) => scene.health.writes === "ok",
    slow: (_, { scene }) =>
      Object.values(scene.hosts).some(
        ({ kind, diskSlowdown }) => kind === "master" && diskSlowdown !== undefined,
      ),
    leaders: (_, { scene }) => etcdLeaders(scene).length,
    leader: (_, { scene }) =>
      etcdLeaders(scene).toSorted((a, b) => (b.etcd?.term ?? 0) - (a.etcd?.term ?? 0))[0]?.id,
  },
};

const MASTERS: Kind<"masters", object> = {
  find: one,
  read: {
    changing: (_, { scene }) => scene.health.masterProcedures !== undefined,
    error: (_, { scene, begin }) =>
      scene.captions
        .filter(({ at }) => at > begin.time)
        .map((caption) => (caption.key === "master-procedure" ? caption.values.error : ""))
        .findLast((error) => error !== ""),
  },
};

const USERS: Kind<"users", object> = {
  find: one,
  read: {
    ok: (_, { scene }) =>
      scene.traffic.okShare < 0 ? undefined : Math.round(scene.traffic.okShare * 1000) / 10,
    rate: (_, { scene }) => scene.traffic.requestsPerSecond,
    // `before` and moves read a single scene, and see the total.
    failed: (_, { scene, begin }) =>
      (scene.traffic.failures ?? 0) - (scene === begin ? 0 : (begin.traffic.failures ?? 0)),
  },
};

const CLUSTER: Kind<"cluster", object> = { find: one, read: { settled: (_, { scene }) => isSettled(scene) } };

const SCHEDULER: Kind<"scheduler", object> = {
  find: one,
  read: {
    leader: (_, { scene }) => leading(scene, "kube-scheduler"),
    workers: (_, { scene }) => Object.values(scene.hosts).filter(takesPods).length,
  },
};

const CONTROLLERS: Kind<"controllers", object> = {
  find: one,
  read: { leader: (_, { scene }) => leading(scene, "kube-controller-manager") },
};

const linesOf =
  (...filters: readonly ((command: LearnerCommand) => boolean)[]) =>
  (_: object, { commands = [], addsSpellings }: ReadContext): string =>
    commandLines(
      commands.filter((command) => filters.every((matches) => matches(command))),
      addsSpellings,
    );

const sumOf =
  (count: (command: LearnerCommand) => number) =>
  (_: object, { commands = [] }: ReadContext): number =>
    commands.reduce((sum, command) => sum + count(command), 0);

const YOU: Kind<"you", object> = {
  find: one,
  read: {
    refused: (_, { scene, begin }) => {
      const last = scene.captions.findLast(({ key, at }) => key === "refused" && at > begin.time);
      return last?.key === "refused" ? last.values.status : undefined;
    },
    typed: linesOf(),
    terminal: linesOf(isFromTerminal),
    printed: (_, { printed = "" }) => printed,
    scaled: sumOf(scaleAttempts),
    ran: linesOf(hasSucceeded),
    ranInTerminal: linesOf(hasSucceeded, isFromTerminal),
    scalings: sumOf(successfulScalings),
    requests: sumOf(({ command }) => Number(command.type === "send-request")),
  },
};

/** A type-erased `Kind`: `find` always returns the type that `read` expects. */
interface AnyKind {
  readonly find: (scene: Scene, name: string) => object | undefined;
  readonly exists?: (thing: never, context: ReadContext) => boolean | undefined;
  readonly read: Readonly<Record<string, (thing: never, context: ReadContext) => PropertyValue>>;
}

const KINDS: Readonly<Record<Subject, AnyKind>> = {
  workload: WORKLOAD,
  pod: POD,
  machine: MACHINE,
  component: COMPONENT,
  service: SERVICE,
  claim: CLAIM,
  serviceaccount: SERVICE_ACCOUNT,
  secret: SECRET,
  request: REQUEST,
  users: USERS,
  cluster: CLUSTER,
  etcd: ETCD,
  masters: MASTERS,
  scheduler: SCHEDULER,
  controllers: CONTROLLERS,
  you: YOU,
};

/** Returns undefined if the object does not exist. */
export function readProperty(
  subjects: readonly Subject[],
  name: string,
  property: string,
  context: ReadContext,
): PropertyValue {
  for (const subject of subjects) {
    const { find, exists = () => true, read } = KINDS[subject];
    const thing = find(context.scene, name);
    if (thing !== undefined)
      return (property === EXISTS_PROPERTY ? exists : own(read, property))?.(thing as never, context);
  }
  return property === EXISTS_PROPERTY ? false : undefined;
}

/** All objects of a namespaced kind. */
const listOf = (
  subject: Subject,
  { workloads, pods, services, volumes }: Scene,
): Readonly<Record<string, NamespacedName>> =>
  own<Readonly<Record<string, NamespacedName>>>(
    { workload: workloads, pod: pods, service: services, claim: volumes },
    subject,
  ) ?? {};

/** Suggests a similar name for a missing object, or "". Returns undefined if the object exists. */
export function suggestMissingName(
  subjects: readonly Subject[],
  name: string,
  context: ReadContext,
): string | undefined {
  if (!subjects.some(hasName) || readProperty(subjects, name, EXISTS_PROPERTY, context) !== false)
    return undefined;
  const namesOf = (subject: Subject): readonly string[] => {
    if (subject === "machine") return Object.keys(context.scene.hosts);
    if (subject === "component")
      return processesOf(context.scene).flatMap((process) => [process.id, process.name]);
    return Object.values(listOf(subject, context.scene)).map(displayName);
  };
  return nearest(name, subjects.flatMap(namesOf));
}

/** If the object is missing, lists others of its kind created since the step began. */
export function createdInstead(
  subjects: readonly Subject[],
  name: string,
  context: ReadContext,
): readonly NamespacedName[] {
  if (suggestMissingName(subjects, name, context) === undefined) return [];
  return subjects.flatMap((subject) => {
    const before = listOf(subject, context.begin);
    return Object.entries(listOf(subject, context.scene)).flatMap(([id, thing]) =>
      Object.hasOwn(before, id) ? [] : [thing],
    );
  });
}
