/** The properties that lesson conditions can use. They are evaluated in src/app/lessons/judge. */
import { own } from "../../../shared/data/own";
import { nearest } from "./nearest";

export type PropertyType = "number" | "yes or no" | "text" | "quantity";

export const PROPERTIES = {
  workload: {
    wanted: "number",
    ready: "number",
    believed: "number",
    pods: "number",
    /** Pods that were not there when the step began. */
    new: "number",
    /** Those of them that are ready. */
    newReady: "number",
    /** Pods that were there when the step began, and are gone. */
    gone: "number",
    restarts: "number",
    waiting: "number",
    /** Pods whose program or image fails. */
    failing: "number",
    nodes: "number",
    image: "text",
    rolling: "yes or no",
    /** The name of one ready pod, and its IP address. */
    pod: "text",
    address: "text",
    kind: "text",
    /** Pods of an earlier template, including those that are terminating. */
    outdated: "number",
    /** A pod of the current template that has an address, whether or not it is ready. */
    updatedPod: "text",
    /** The pods of the current template that are reported as ready, while outdated ones remain. */
    updatedReady: "number",
    /** Pods on nodes that are marked as unschedulable. */
    cordoned: "number",
    onMasters: "number",
    /** Whether a HorizontalPodAutoscaler sets its replicas. */
    autoscaled: "yes or no",
    /** The lowest among the containers and sidecars of its pods. */
    cpuRequest: "quantity",
    memoryRequest: "quantity",
    /** The highest; no value if one of them has none. */
    memoryLimit: "quantity",
  },
  pod: {
    ready: "yes or no",
    believed: "yes or no",
    recorded: "yes or no",
    status: "text",
    node: "text",
    address: "text",
    restarts: "number",
    /** Whether any of its containers has stopped responding. */
    hung: "yes or no",
  },
  machine: {
    powered: "yes or no",
    ready: "yes or no",
    status: "text",
    /** Whether the machine has a Node object. */
    registered: "yes or no",
    taints: "text",
    ip: "text",
    /** The version that the kubelet reports. */
    version: "text",
    schedulable: "yes or no",
    /** Excludes system pods. */
    pods: "number",
  },
  /** One instance, such as `worker-1/kubelet`, or all instances, such as `kube-proxy`. */
  component: { running: "yes or no", role: "text" },
  service: {
    endpoints: "number",
    address: "text",
    type: "text",
    clusterIP: "text",
    nodePort: "number",
    /** Its pods that are ready, really run, and are not terminating. */
    serving: "number",
    /** The workloads of its ready endpoints, each as `KIND/NAME`. */
    workloads: "text",
  },
  claim: {
    /** `waiting` (unbound), `attaching`, `used`, `free` (bound, but no pod uses it) or `lost`. */
    state: "text",
    /** The pod that uses or waits for it. */
    pod: "text",
  },
  serviceaccount: {
    /** All that RBAC allows it, also through its groups, whether or not it exists. See `judge/rights.ts`. */
    rights: "text",
  },
  /** One key of a Secret, such as `db/password`. */
  secret: {
    length: "number",
    /** The first ConfigMap, pod or pod template that contains the value, with its field; "" if there is none. */
    copiedTo: "text",
  },
  /** The newest traced request that has ended since the step began. */
  request: {
    count: "number",
    ok: "yes or no",
    status: "number",
    cause: "text",
    from: "text",
    url: "text",
    /** The kinds of its hops, such as `dns, service, pod`. */
    hops: "text",
    /** The Services on its path. */
    services: "text",
    /** The field that the first Service rule matched: `clusterIP`, `nodePort` or `externalIP`. */
    via: "text",
    /** The first pod that received the request, excluding ingress controllers. */
    pod: "text",
    /** All such pods in order; "" if there is none. */
    pods: "text",
    /** The start of the response's body. */
    body: "text",
    /** The last pod that received the request. */
    server: "text",
    /** The name and the kind of that pod's workload, and the image of the container that listens. */
    workload: "text",
    kind: "text",
    image: "text",
    /** Whether that pod was not there when the step began. */
    new: "yes or no",
    /** That container's name. */
    container: "text",
  },
  users: {
    ok: "number",
    rate: "number",
    /** The requests that have failed since the step began. Unlike `ok`, this is not rounded. */
    failed: "number",
  },
  cluster: { settled: "yes or no" },
  etcd: {
    members: "number",
    alive: "number",
    writes: "yes or no",
    /** Whether any member has a slow disk. */
    slow: "yes or no",
    leaders: "number",
    /** The leader of the latest term, which the majority follows. */
    leader: "text",
  },
  masters: {
    /** Whether a master is being added or removed. */
    changing: "yes or no",
    /** The error of the latest addition or removal that failed since the step began. */
    error: "text",
  },
  scheduler: {
    leader: "text",
    /** Workers that accept any pod: ready and untainted. */
    workers: "number",
  },
  controllers: { leader: "text" },
  /** The learner's actions since the step began. */
  you: {
    /** HTTP status of the latest request that an API server rejected. */
    refused: "number",
    /** All command lines, including those that forms and menu items run. */
    typed: "text",
    /** Like `typed`, but excludes commands run by forms. Used by steps that teach the command itself. */
    terminal: "text",
    /** The output of all commands, including errors. */
    printed: "text",
    /** Attempts to scale, by button or by `kubectl scale`. */
    scaled: "number",
    /** Like `typed`, `terminal` and `scaled`, but only for commands that succeeded. */
    ran: "text",
    ranInTerminal: "text",
    scalings: "number",
    /** Single requests sent to a Service. */
    requests: "number",
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, PropertyType>>>>;

export type Subject = keyof typeof PROPERTIES;

const isSubject = (name: string): name is Subject => Object.hasOwn(PROPERTIES, name);

/** The existence check, available on every named subject. */
export const EXISTS_PROPERTY = "there";
/** The scene lacks these, so commands read them. */
const STORED: readonly Subject[] = ["serviceaccount", "secret"];
const NAMED: ReadonlySet<Subject> = new Set([
  "workload",
  "pod",
  "machine",
  "component",
  "service",
  "claim",
  ...STORED,
]);

export const isStored = (subject: Subject): boolean => STORED.includes(subject);

export const hasName = (subject: Subject): boolean => NAMED.has(subject);

export const propertiesOf = (subject: Subject): readonly string[] => [
  ...(hasName(subject) ? [EXISTS_PROPERTY] : []),
  ...Object.keys(PROPERTIES[subject]),
];

export const propertyTypeOf = (subject: Subject, property: string): PropertyType | undefined =>
  property === EXISTS_PROPERTY ? "yes or no" : own<PropertyType>(PROPERTIES[subject], property);

/** The kinds that can qualify a name. */
export const SUBJECTS: readonly string[] = [...NAMED];

/** Suggests a misspelled subject, such as `users.ok` for `user.ok`. */
export function nearestProperty(name: string, property: string): string {
  const others = Object.keys(PROPERTIES).filter(
    (subject) => isSubject(subject) && !hasName(subject) && propertiesOf(subject).includes(property),
  );
  const subject = nearest(name, others);
  return subject && `${subject}.${property}`;
}

/** The kinds that a name may refer to, most likely first. Placeholders are only resolved at run time. */
export function subjectsOf(kind: string | undefined, name: string): readonly Subject[] {
  if (kind !== undefined) return isSubject(kind) && hasName(kind) ? [kind] : [];
  if (name === "you") return [name, "workload"];
  // A workload with one of these names takes precedence.
  if (name === "request" || name === "masters" || name === "cluster") return ["workload", name];
  if (isSubject(name) && !hasName(name)) return [name];
  if (/^(?:master|worker)-\d+$/.test(name)) return ["machine"];
  return name.startsWith("{") ? ["pod", "machine", "workload"] : ["workload"];
}
