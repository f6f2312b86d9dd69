/** Generates random realistic manifests. Each kind uses few names, so that many of them update existing objects. */
import type { Container, PodSpec } from "../../../kubernetes/api/types";
import type { Rng } from "../../../machine/kernel/rng";

export const GOOD_IMAGES = ["kubarium/web:1.0", "kubarium/web:1.1", "kubarium/web:2.0"] as const;
export const BAD_IMAGE = "kubarium/absent:1.0";
/** The name of each pod's main container. */
export const MAIN = "web";

/** A namespace that is repeatedly created and deleted. */
export const TEAM = "team";
/** A ConfigMap that some pods need, and that may be missing. */
export const SETTINGS = "settings";
/** The label value that orphans a pod from its controller. */
export const ASTRAY = "astray";

type Manifest = Readonly<Record<string, unknown>>;
type Draw = (rng: Rng) => Manifest;

/** Returns true with the given probability. */
const often = (rng: Rng, percent: number): boolean => rng.below(100) < percent;

const image = (rng: Rng): string => (often(rng, 8) ? BAD_IMAGE : rng.pick(GOOD_IMAGES));

function server(rng: Rng): Container {
  return {
    name: MAIN,
    image: image(rng),
    ports: [{ containerPort: 8080 }],
    resources: { requests: { cpu: often(rng, 5) ? "1500m" : `${rng.between(1, 15)}0m`, memory: "32Mi" } },
    ...(often(rng, 70) && {
      readinessProbe: { httpGet: { path: "/", port: 8080 }, periodSeconds: rng.pick([1, 5, 10]) },
    }),
    ...(often(rng, 10) && { envFrom: [{ configMapRef: { name: SETTINGS } }] }),
    ...(often(rng, 20) && { livenessProbe: { httpGet: { path: "/", port: 8080 } } }),
  };
}

const shell = (script: string, name = MAIN): Container => ({
  name,
  image: "busybox:1.37",
  command: ["sh", "-c", script],
  resources: { requests: { cpu: "10m" } },
});

/** A native sidecar, which terminates after the main container. */
const sidecar = { ...shell("sleep 1000000", "beside"), restartPolicy: "Always" };

function podSpec(rng: Rng, main: Container): PodSpec {
  return {
    containers: [main],
    terminationGracePeriodSeconds: rng.pick([0, 1, 5, 30]),
    ...(often(rng, 15) && { initContainers: often(rng, 50) ? [sidecar] : [shell("sleep 1", "first")] }),
    ...(often(rng, 20) && {
      tolerations: ["not-ready", "unreachable"].map((key) => ({
        key: `node.kubernetes.io/${key}`,
        operator: "Exists",
        effect: "NoExecute",
        tolerationSeconds: rng.pick([0, 5, 60]),
      })),
    }),
    ...(often(rng, 10) && { priorityClassName: "system-cluster-critical" }),
    ...(often(rng, 15) && {
      topologySpreadConstraints: [
        {
          maxSkew: 1,
          topologyKey: "kubernetes.io/hostname",
          whenUnsatisfiable: "ScheduleAnyway",
          labelSelector: { matchExpressions: [{ key: "app", operator: "Exists" }] },
        },
      ],
    }),
  };
}

const manifest = (apiVersion: string, kind: string, name: string, body: object): Manifest => ({
  apiVersion,
  kind,
  metadata: { name },
  ...body,
});

/** The spec fields shared by Deployments, StatefulSets and DaemonSets. */
const managed = (name: string, spec: PodSpec): object => ({
  selector: { matchLabels: { app: name } },
  template: { metadata: { labels: { app: name } }, spec },
});

function deployment(rng: Rng): Manifest {
  const name = rng.pick(["web", "shop", "api"]);
  const rollingUpdate = rng.pick([
    { maxSurge: 1, maxUnavailable: 0 },
    { maxSurge: 0, maxUnavailable: 1 },
    { maxSurge: "50%", maxUnavailable: "50%" },
  ]);
  const strategy = often(rng, 20) ? { type: "Recreate" } : { type: "RollingUpdate", rollingUpdate };
  const spec = { replicas: rng.below(7), minReadySeconds: rng.pick([0, 0, 3]), strategy };
  const pods = managed(name, podSpec(rng, server(rng)));
  return manifest("apps/v1", "Deployment", name, { spec: { ...spec, ...pods } });
}

function statefulSet(rng: Rng): Manifest {
  const name = rng.pick(["db", "queue"]);
  const stores = name === "db";
  const main = { ...server(rng), ...(stores && { volumeMounts: [{ name: "data", mountPath: "/data" }] }) };
  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
  const spec = {
    replicas: rng.below(5),
    serviceName: name,
    podManagementPolicy: stores ? "OrderedReady" : "Parallel",
    ...(stores && { volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }] }),
    ...(often(rng, 30) && {
      persistentVolumeClaimRetentionPolicy: {
        whenDeleted: "Delete",
        whenScaled: rng.pick(["Delete", "Retain"]),
      },
    }),
    ...(often(rng, 20) && {
      updateStrategy: { type: "RollingUpdate", rollingUpdate: { partition: rng.below(3) } },
    }),
  };
  const pods = managed(name, podSpec(rng, main));
  return manifest("apps/v1", "StatefulSet", name, { spec: { ...spec, ...pods } });
}

function daemonSet(rng: Rng): Manifest {
  const rollingUpdate = rng.pick([
    { maxSurge: 0, maxUnavailable: 1 },
    { maxSurge: 1, maxUnavailable: 0 },
  ]);
  const spec = { updateStrategy: { type: "RollingUpdate", rollingUpdate } };
  const pods = managed("agent", podSpec(rng, server(rng)));
  return manifest("apps/v1", "DaemonSet", "agent", { spec: { ...spec, ...pods } });
}

function jobSpec(rng: Rng): object {
  const work = `sleep ${rng.below(20)}${often(rng, 15) ? "; exit 1" : ""}`;
  const restartPolicy = rng.pick(["Never", "OnFailure"]);
  const indexed = often(rng, 40) && { completionMode: "Indexed" };
  return {
    completions: rng.between(1, 5),
    parallelism: rng.between(1, 3),
    backoffLimit: rng.between(0, 3),
    ...indexed,
    ...(indexed && restartPolicy === "Never" && often(rng, 30) && { backoffLimitPerIndex: 1 }),
    ...(often(rng, 20) && { ttlSecondsAfterFinished: rng.pick([0, 10, 40]) }),
    ...(often(rng, 10) && { activeDeadlineSeconds: rng.between(10, 60) }),
    ...(often(rng, 15) && restartPolicy === "Never" && { podReplacementPolicy: "Failed" }),
    template: { spec: { ...podSpec(rng, shell(work)), restartPolicy } },
  };
}

const job = (rng: Rng): Manifest =>
  manifest("batch/v1", "Job", `job-${rng.below(6)}`, { spec: jobSpec(rng) });

const cronJob = (rng: Rng): Manifest =>
  manifest("batch/v1", "CronJob", "tick", {
    spec: {
      schedule: "* * * * *",
      concurrencyPolicy: rng.pick(["Allow", "Forbid", "Replace"]),
      successfulJobsHistoryLimit: rng.below(3),
      failedJobsHistoryLimit: rng.below(3),
      jobTemplate: { spec: jobSpec(rng) },
    },
  });

const APPS = ["web", "shop", "api", "db", "queue", "agent"] as const;
const selected = (rng: Rng): object => ({ matchLabels: { app: rng.pick(APPS) } });

function budget(rng: Rng): Manifest {
  const limit = rng.pick([
    { minAvailable: 1 },
    { minAvailable: 2 },
    { minAvailable: "50%" },
    { maxUnavailable: 1 },
    { maxUnavailable: "30%" },
  ]);
  const spec = { selector: selected(rng), ...limit };
  return manifest("policy/v1", "PodDisruptionBudget", `budget-${rng.below(2)}`, { spec });
}

const service = (rng: Rng): Manifest => {
  const app = rng.pick(APPS);
  const access = rng.pick([{}, { clusterIP: "None" }, { type: "NodePort" }, { type: "LoadBalancer" }]);
  const spec = { selector: { app }, ports: [{ port: 80, targetPort: 8080 }], ...access };
  return manifest("v1", "Service", `${app}-${rng.below(2)}`, { spec });
};

const networkPolicy = (rng: Rng): Manifest =>
  manifest("networking.k8s.io/v1", "NetworkPolicy", "guard", {
    spec: {
      podSelector: often(rng, 50) ? selected(rng) : {},
      policyTypes: ["Ingress"],
      ...(often(rng, 50) && { ingress: [{ from: [{ podSelector: selected(rng) }] }] }),
    },
  });

const quota = (rng: Rng): Manifest =>
  manifest("v1", "ResourceQuota", "limits", { spec: { hard: { pods: `${rng.between(3, 25)}` } } });

const pod = (rng: Rng): Manifest =>
  manifest("v1", "Pod", `solo-${rng.below(3)}`, {
    spec: { ...podSpec(rng, server(rng)), restartPolicy: rng.pick(["Always", "OnFailure", "Never"]) },
  });

const scaler = (rng: Rng): Manifest => {
  const scaleTargetRef = { apiVersion: "apps/v1", kind: "Deployment", name: rng.pick(["web", "shop"]) };
  const resource = { name: "cpu", target: { type: "Utilization", averageUtilization: 50 } };
  const spec = { scaleTargetRef, minReplicas: rng.between(1, 3), maxReplicas: 6 };
  return manifest("autoscaling/v2", "HorizontalPodAutoscaler", "scaler", {
    spec: { ...spec, metrics: [{ type: "Resource", resource }] },
  });
};

const DRAWS: readonly Draw[] = [
  deployment,
  deployment,
  deployment,
  statefulSet,
  statefulSet,
  statefulSet,
  daemonSet,
  job,
  job,
  job,
  cronJob,
  budget,
  budget,
  service,
  networkPolicy,
  quota,
  pod,
  scaler,
];

/** Returns a random manifest. */
export const workload = (rng: Rng): Manifest => rng.pick(DRAWS)(rng);
