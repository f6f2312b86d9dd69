/** What istiod answers the API server, which asks it of each new pod in a namespace with `istio-injection=enabled`. */
import { at, isRecord, recordsIn } from "../../../../../shared/record";
import type { Answer, Asked } from "../../programs/behaviour";
import type { Call } from "../../programs/call";
import { plain } from "../answers";
import { answerTo, reviewIn, type Change } from "../policies/review";
import { resized, VERTICAL } from "./vertical";

const INJECT = "sidecar.istio.io/inject";

/** The proxy runs beside the pod's containers from before the first of them starts. */
function proxy(image: string): readonly object[] {
  const resources = { requests: { cpu: "100m", memory: "128Mi" }, limits: { cpu: "2", memory: "1Gi" } };
  const ready = { httpGet: { path: "/healthz/ready", port: 15_021 } };
  return [
    {
      name: "istio-init",
      image,
      args: ["istio-iptables", "-p", "15001", "-z", "15006", "-u", "1337"],
      resources,
    },
    {
      name: "istio-proxy",
      image,
      restartPolicy: "Always",
      args: ["proxy", "sidecar"],
      ports: [{ name: "http-envoy-prom", containerPort: 15_090 }],
      startupProbe: { ...ready, periodSeconds: 1, failureThreshold: 600 },
      readinessProbe: { ...ready, periodSeconds: 15, failureThreshold: 4 },
      securityContext: { runAsUser: 1337, runAsGroup: 1337, runAsNonRoot: true },
      resources,
    },
  ];
}

/** What is to be changed in a pod. Gateways have a container that is the proxy, and say so with its image. */
function changes(pod: unknown, image: string): readonly Change[] {
  const own = recordsIn(at(pod, "spec.containers")).findIndex((container) => container["image"] === "auto");
  if (own >= 0) return [{ op: "replace", path: `/spec/containers/${own}/image`, value: image }];
  const annotations = recordOf(at(pod, "metadata.annotations"));
  const refused = [recordOf(at(pod, "metadata.labels")), annotations].some((of) => of[INJECT] === "false");
  if (refused || at(pod, "spec.hostNetwork") === true) return [];
  const others = recordsIn(at(pod, "spec.initContainers"));
  const status = {
    "sidecar.istio.io/status": '{"initContainers":["istio-init","istio-proxy"],"revision":"default"}',
  };
  return [
    { op: "add", path: "/spec/initContainers", value: [...proxy(image), ...others] },
    { op: "add", path: "/metadata/annotations", value: { ...annotations, ...status } },
  ];
}

const recordOf = (value: unknown): Readonly<Record<string, unknown>> => (isRecord(value) ? value : {});

/** Linkerd's proxy comes into pods whose annotation asks for it. */
function linked(pod: unknown): readonly Change[] {
  const annotations = recordOf(at(pod, "metadata.annotations"));
  const containers = recordsIn(at(pod, "spec.containers"));
  const isThere = containers.some((one) => one["name"] === "linkerd-proxy");
  if (annotations["linkerd.io/inject"] !== "enabled" || isThere) return [];
  const proxy = {
    name: "linkerd-proxy",
    image: "cr.l5d.io/linkerd/proxy:edge-25.12.1",
    ports: [
      { name: "linkerd-proxy", containerPort: 4143 },
      { name: "linkerd-admin", containerPort: 4191 },
    ],
    readinessProbe: { httpGet: { path: "/ready", port: 4191 }, initialDelaySeconds: 2 },
    securityContext: { runAsUser: 2102, runAsNonRoot: true },
  };
  const init = { name: "linkerd-init", image: "cr.l5d.io/linkerd/proxy-init:v2.4.3" };
  const others = recordsIn(at(pod, "spec.initContainers"));
  const own = { "kubectl.kubernetes.io/default-container": containers[0]?.["name"], ...annotations };
  return [
    { op: "add", path: "/spec/containers", value: [proxy, ...containers] },
    { op: "add", path: "/spec/initContainers", value: [init, ...others] },
    {
      op: "add",
      path: "/metadata/annotations",
      value: { ...own, "linkerd.io/proxy-version": "edge-25.12.1" },
    },
  ];
}

export function reviewed(asked: Asked, { context, process }: Call): Answer {
  const review = reviewIn(asked);
  if (review === undefined) return plain("", 200);
  if (context.container.image.includes(VERTICAL))
    return answerTo(review, { changes: resized(process, review) });
  if (context.container.image.includes("linkerd"))
    return answerTo(review, { changes: linked(review.object) });
  const image = context.container.image.replace(/\/pilot(?=[:@]|$)/, "/proxyv2");
  return answerTo(review, { changes: asked.path.startsWith("/inject") ? changes(review.object, image) : [] });
}
