/** Sidecar injection, shared by istiod and istioctl. */
import { at, isRecord, recordsIn, textIn } from "../kit/shared";

type Fields = Readonly<Record<string, unknown>>;

const INJECT = "sidecar.istio.io/inject";
export const XDS_PORT = 15_012;
/** The default discovery address. */
export const ISTIOD = `istiod.istio-system.svc:${XDS_PORT}`;
export const READY = { httpGet: { path: "/healthz/ready", port: 15_021 } };
export const METRICS = { path: "/stats/prometheus", port: 15_020 };
export const SCRAPE_ANNOTATIONS = {
  "prometheus.io/scrape": "true",
  "prometheus.io/path": METRICS.path,
  "prometheus.io/port": String(METRICS.port),
};

/** The proxy is a native sidecar, so it starts before the application containers. */
function proxy(image: string, env: readonly object[]): readonly object[] {
  const resources = { requests: { cpu: "100m", memory: "128Mi" }, limits: { cpu: "2", memory: "1Gi" } };
  return [
    {
      name: "istio-init",
      image,
      args: ["istio-iptables", "-p", "15001", "-z", "15006", "-u", "1337"],
      securityContext: { runAsUser: 0, runAsGroup: 0, runAsNonRoot: false },
      resources,
    },
    {
      name: "istio-proxy",
      image,
      restartPolicy: "Always",
      args: ["proxy", "sidecar"],
      env,
      ports: [{ name: "http-envoy-prom", containerPort: 15_090 }],
      startupProbe: { ...READY, periodSeconds: 1, failureThreshold: 600 },
      readinessProbe: { ...READY, periodSeconds: 15, failureThreshold: 4 },
      securityContext: { runAsUser: 1337, runAsGroup: 1337, runAsNonRoot: true },
      resources,
    },
  ];
}

const fieldsOf = (value: unknown): Fields => (isRecord(value) ? value : {});

/** Injects the proxy into a pod or template. A gateway already has a proxy container, marked by its image. */
export function injectSidecar(
  pod: unknown,
  image: string,
  istiod = ISTIOD,
): { readonly metadata: Fields; readonly spec: Fields } {
  const [metadata, spec] = [fieldsOf(at(pod, "metadata")), fieldsOf(at(pod, "spec"))];
  const [containers, others] = [recordsIn(spec["containers"]), recordsIn(spec["initContainers"])];
  const env = [{ name: "CA_ADDR", value: istiod }];
  if (containers.some((one) => one["image"] === "auto")) {
    const filled = containers.map((one) =>
      one["image"] === "auto"
        ? { args: ["proxy", "router"], ...one, image, env: [...env, ...recordsIn(one["env"])] }
        : one,
    );
    return { metadata, spec: { ...spec, containers: filled } };
  }
  const [labels, annotations] = [fieldsOf(metadata["labels"]), fieldsOf(metadata["annotations"])];
  const isThere = [...containers, ...others].some((one) => one["name"] === "istio-proxy");
  if ((labels[INJECT] ?? annotations[INJECT]) === "false" || isThere || spec["hostNetwork"] === true)
    return { metadata, spec };
  return {
    metadata: {
      ...metadata,
      labels: { ...labels, "security.istio.io/tlsMode": "istio" },
      annotations: {
        "kubectl.kubernetes.io/default-container": textIn(containers[0], "name"),
        ...(annotations["prometheus.io/scrape"] === undefined && SCRAPE_ANNOTATIONS),
        ...annotations,
        "sidecar.istio.io/status": '{"initContainers":["istio-init","istio-proxy"],"revision":"default"}',
      },
    },
    spec: { ...spec, initContainers: [...proxy(image, env), ...others] },
  };
}
