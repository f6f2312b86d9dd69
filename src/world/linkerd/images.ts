/** Linkerd's proxy injection webhook. */
import { mutating, type Change, type Review } from "../kit/admission-review";
import { imageRunning } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { at, isRecord, recordsIn } from "../kit/shared";
import { standInThat } from "../kit/stand-in";

const recordOf = (value: unknown): Readonly<Record<string, unknown>> => (isRecord(value) ? value : {});

/** Injects the proxy into annotated pods. */
function linked({ object: pod }: Review): readonly Change[] {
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

export const IMAGES: readonly Entry[] = [
  imageRunning("cr.l5d.io/linkerd/controller", 70, (call) => standInThat(call, mutating(linked))),
];
