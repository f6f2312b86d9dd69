/** The manifests of the workload `shop`, and the operations on it. */
import { apply, line, wait, type Move, type Step } from "./moves";

export const KINDS = [
  "Deployment",
  "ReplicaSet",
  "ReplicationController",
  "StatefulSet",
  "DaemonSet",
  "Job",
  "CronJob",
  "Pod",
] as const;
export type Kind = (typeof KINDS)[number];

export const ROLLING: readonly Kind[] = ["Deployment", "StatefulSet", "DaemonSet"];
export const SCALABLE: readonly Kind[] = ["Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"];

/** Fields that replace those of the container, the pod's spec and the workload's spec. */
export interface Overrides {
  /** Default: `shop`. */
  readonly name?: string;
  readonly container?: object;
  readonly pod?: object;
  readonly spec?: object;
}

const SERVER = {
  image: "kubarium/web:1.0",
  ports: [{ containerPort: 8080 }],
  readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 },
};
const TASK = { image: "busybox", command: ["sleep", "20"] };
/** The disturbances hit worker-1, so a single pod should run there. */
const FIRST_WORKER = {
  nodeAffinity: {
    preferredDuringSchedulingIgnoredDuringExecution: [
      {
        weight: 100,
        preference: {
          matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values: ["worker-1"] }],
        },
      },
    ],
  },
};

/** The timeouts are short, so that a scenario reaches them within a minute. */
function podSpec(kind: Kind, { container, pod }: Overrides): object {
  const isTask = kind === "Job" || kind === "CronJob";
  const toleration = {
    key: "node.kubernetes.io/unreachable",
    operator: "Exists",
    effect: "NoExecute",
    tolerationSeconds: 20,
  };
  return {
    containers: [
      { name: "app", resources: { requests: { cpu: "100m" } }, ...(isTask ? TASK : SERVER), ...container },
    ],
    terminationGracePeriodSeconds: 3,
    ...(kind !== "DaemonSet" && { tolerations: [toleration] }),
    ...(isTask && { restartPolicy: "Never" }),
    ...((isTask || kind === "Pod") && { affinity: FIRST_WORKER }),
    ...pod,
  };
}

function specOf(kind: Kind, overrides: Overrides): readonly [apiVersion: string, spec: object] {
  const labels = { app: overrides.name ?? "shop" };
  const template = { metadata: { labels }, spec: podSpec(kind, overrides) };
  const selected = { selector: { matchLabels: labels }, template };
  switch (kind) {
    case "Pod":
      return ["v1", template.spec];
    case "ReplicationController":
      return ["v1", { replicas: 2, selector: labels, template }];
    case "Deployment":
      return ["apps/v1", { replicas: 2, progressDeadlineSeconds: 20, ...selected }];
    case "ReplicaSet":
    case "StatefulSet":
      return ["apps/v1", { replicas: 2, ...selected }];
    case "DaemonSet":
      return ["apps/v1", selected];
    case "Job":
      return ["batch/v1", { completions: 3, parallelism: 2, template }];
    case "CronJob":
      return [
        "batch/v1",
        { schedule: "* * * * *", concurrencyPolicy: "Forbid", jobTemplate: { spec: { template } } },
      ];
  }
}

export function create(kind: Kind, overrides: Overrides = {}): Move {
  const [apiVersion, spec] = specOf(kind, overrides);
  const { name = "shop" } = overrides;
  return apply(apiVersion, kind, name, {
    metadata: { name, labels: { app: name } },
    spec: { ...spec, ...overrides.spec },
  });
}

const target = (kind: Kind): string => `${kind.toLowerCase()}/shop`;
export const patch = (kind: Kind, body: object): Move =>
  line(`kubectl patch ${target(kind)} -p '${JSON.stringify(body)}'`);
const scale = (kind: Kind, count: number): Move =>
  kind === "Job"
    ? patch(kind, { spec: { parallelism: count } })
    : line(`kubectl scale ${target(kind)} --replicas=${count}`);
const update = (kind: Kind): Move =>
  line(`kubectl set image ${target(kind)} app=${kind === "CronJob" ? "busybox:1.36" : "kubarium/web:2.0"}`);
const rollout = (verb: string, kind: Kind): Move => line(`kubectl rollout ${verb} ${target(kind)}`);
const remove = (kind: Kind, cascade: string): Move =>
  line(`kubectl delete ${target(kind)} --cascade=${cascade} --wait=false`);
const suspend = (kind: Kind, on: boolean): Move => patch(kind, { spec: { suspend: on } });

export const FIRST_POD = "$(kubectl get pods -l app=shop -o name | head -n 1)";

export interface Operation {
  readonly kinds: readonly Kind[];
  /** The step that reports the operation in an undisturbed cluster. */
  readonly step: Step;
  readonly moves: (kind: Kind, overrides: Overrides) => readonly Move[];
}

const CONTROLLERS = KINDS.filter((kind) => kind !== "Pod");

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  create: { step: "pods-placed", kinds: KINDS, moves: (kind, overrides) => [create(kind, overrides)] },
  "scale-up": { step: /^You scaled/, kinds: [...SCALABLE, "Job"], moves: (kind) => [scale(kind, 3)] },
  "scale-down": { step: /^You scaled/, kinds: [...SCALABLE, "Job"], moves: (kind) => [scale(kind, 1)] },
  "scale-to-zero": { step: /^You scaled/, kinds: [...SCALABLE, "Job"], moves: (kind) => [scale(kind, 0)] },
  update: {
    step: /is updated to/,
    kinds: KINDS.filter((kind) => kind !== "Job"),
    moves: (kind) => [update(kind)],
  },
  restart: { step: "workload-updated", kinds: ROLLING, moves: (kind) => [rollout("restart", kind)] },
  pause: {
    step: "workload-paused",
    kinds: ["Deployment", "Job", "CronJob"],
    moves: (kind) =>
      kind === "Deployment"
        ? [rollout("pause", kind), wait(1), update(kind), wait(12), rollout("resume", kind)]
        : [suspend(kind, true), wait(15), suspend(kind, false)],
  },
  rollback: {
    step: /is rolled back to the image kubarium\/web:1/,
    kinds: ROLLING,
    moves: (kind) => [update(kind), wait(10), rollout("undo", kind)],
  },
  relabel: {
    step: "objects-released",
    kinds: CONTROLLERS,
    moves: () => [
      line(`kubectl label ${FIRST_POD} app=other batch.kubernetes.io/controller-uid- --overwrite`),
    ],
  },
  delete: { step: /was deleted|^You deleted/, kinds: KINDS, moves: (kind) => [remove(kind, "background")] },
  "delete-foreground": {
    step: /^You (?:requested the deletion|deleted)/,
    kinds: KINDS,
    moves: (kind) => [remove(kind, "foreground")],
  },
  "delete-orphan": {
    step: "objects-released",
    kinds: CONTROLLERS,
    moves: (kind) => [remove(kind, "orphan")],
  },
  "delete-finalizer": {
    step: /^You (?:requested the deletion|deleted)/,
    kinds: KINDS,
    moves: (kind) => [
      patch(kind, { metadata: { finalizers: ["example.com/hold"] } }),
      wait(1),
      remove(kind, "background"),
      wait(12),
      remove(kind, "foreground"),
    ],
  },
};
