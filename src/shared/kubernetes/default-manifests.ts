/** A manifest of working defaults for each kind that **Add…** and the editor's templates create. */
import { at, listIn, textIn } from "../data/record";
import { encodeBase64 } from "../encoding/base64";

const WEB_IMAGE = "kubarium/web:1.0";

/** The port on which an image probably listens. */
export const defaultPortOf = (image: string): number => (image.startsWith("kubarium/") ? 8080 : 80);

const nameOf = (object: unknown): string => textIn(at(object, "metadata"), "name");

/** @param target the object whose namespace it shares */
const manifest = (
  apiVersion: string,
  kind: string,
  name: string,
  body: object,
  target?: unknown,
): object => ({
  apiVersion,
  kind,
  metadata: { name, namespace: textIn(at(target, "metadata"), "namespace") || "default" },
  ...body,
});

const labeled = (name: string, labels: object): object => ({
  metadata: { name, namespace: "default", labels },
});

function workload(kind: string, name: string, spec: object): object {
  const labels = { app: name };
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: "web", image: WEB_IMAGE, ports: [{ containerPort: 8080 }] }] },
  };
  return manifest("apps/v1", kind, name, {
    ...labeled(name, labels),
    spec: { ...spec, selector: { matchLabels: labels }, template },
  });
}

const jobSpec = (name: string, restartPolicy: string): object => ({
  template: { spec: { restartPolicy, containers: [{ name, image: "kubarium/job:1.0" }] } },
});

/** An object that takes its name and namespace from a workload. */
const manifestFor = (target: unknown, apiVersion: string, kind: string, spec: object): object =>
  manifest(apiVersion, kind, nameOf(target), { spec }, target);

function service(target: unknown): object {
  const [container] = listIn(at(target, "spec.template.spec.containers"));
  const [port] = listIn(at(container, "ports"));
  return manifestFor(target, "v1", "Service", {
    type: "ClusterIP",
    selector: at(target, "spec.selector.matchLabels") ?? at(target, "spec.template.metadata.labels"),
    ports: [{ port: 80, targetPort: at(port, "containerPort") ?? defaultPortOf(textIn(container, "image")) }],
  });
}

function ingress(target: unknown): object {
  const [port] = listIn(at(target, "spec.ports"));
  const backend = { service: { name: nameOf(target) || "web", port: { number: at(port, "port") ?? 80 } } };
  const rules = [{ host: "shop.example", http: { paths: [{ path: "/", pathType: "Prefix", backend }] } }];
  const spec = { ingressClassName: "nginx", rules };
  return manifest("networking.k8s.io/v1", "Ingress", "shop", { spec }, target);
}

const autoscaler = (target: unknown): object =>
  manifestFor(target, "autoscaling/v2", "HorizontalPodAutoscaler", {
    scaleTargetRef: { apiVersion: "apps/v1", kind: textIn(target, "kind"), name: nameOf(target) },
    minReplicas: 2,
    maxReplicas: 10,
    metrics: [
      {
        type: "Resource",
        resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 50 } },
      },
    ],
  });

/** The argument is the workload that the object is for, or an Ingress's Service. The most common kinds come first. */
export const DEFAULT_MANIFESTS = {
  Deployment: () => workload("Deployment", "api", { replicas: 2 }),
  Service: service,
  Ingress: ingress,
  ConfigMap: () => manifest("v1", "ConfigMap", "settings", { data: { COLOUR: "blue" } }),
  Secret: () => manifest("v1", "Secret", "credentials", { data: { PASSWORD: encodeBase64("changeme") } }),
  Pod: () =>
    manifest("v1", "Pod", "hello", {
      ...labeled("hello", { run: "hello" }),
      spec: { containers: [{ name: "hello", image: WEB_IMAGE }] },
    }),
  PersistentVolumeClaim: () =>
    manifest("v1", "PersistentVolumeClaim", "data", {
      spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
    }),
  Namespace: () => ({ apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } }),
  StatefulSet: () => workload("StatefulSet", "db", { replicas: 2, serviceName: "db" }),
  DaemonSet: () => workload("DaemonSet", "agent", {}),
  Job: () => manifest("batch/v1", "Job", "report", { spec: jobSpec("report", "Never") }),
  CronJob: () =>
    manifest("batch/v1", "CronJob", "backup", {
      spec: { schedule: "* * * * *", jobTemplate: { spec: jobSpec("backup", "OnFailure") } },
    }),
  NetworkPolicy: () =>
    manifest("networking.k8s.io/v1", "NetworkPolicy", "allow-web", {
      spec: {
        podSelector: { matchLabels: { app: "api" } },
        ingress: [{ from: [{ podSelector: { matchLabels: { app: "web" } } }], ports: [{ port: 8080 }] }],
      },
    }),
  HorizontalPodAutoscaler: autoscaler,
  PodDisruptionBudget: (target) =>
    manifestFor(target, "policy/v1", "PodDisruptionBudget", {
      selector: at(target, "spec.selector"),
      minAvailable: Math.max(1, (Number(at(target, "spec.replicas")) || 0) - 1),
    }),
} satisfies Record<string, (target: unknown) => object>;

const SCALABLE = ["Deployment", "StatefulSet"];

/** The workload kinds that an object can target. */
export const WORKLOAD_KINDS = {
  Service: [...SCALABLE, "DaemonSet"],
  HorizontalPodAutoscaler: SCALABLE,
  PodDisruptionBudget: SCALABLE,
};
