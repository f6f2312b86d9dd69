import type { Pod, PodTemplateSpec } from "../../kubernetes/api/types";

/** True for the mirror pod of a static pod. */
export const isMirror = ({ metadata }: Pod): boolean =>
  metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined;

/** True for the pod spec of kube-proxy. */
export const isProxy = (namespace: string, spec: PodTemplateSpec["spec"]): boolean =>
  namespace === "kube-system" &&
  spec?.hostNetwork === true &&
  spec.containers.some(({ name }) => name === "kube-proxy");

/** True if a pod is drawn as a process of its machine. */
export const isMachinePart = (pod: Pod): boolean =>
  isMirror(pod) || isProxy(pod.metadata.namespace, pod.spec);
