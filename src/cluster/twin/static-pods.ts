/** Reconstructs a machine's static pod manifests from its mirror pods. */
import type { Pod as Manifest } from "kubernetes-types/core/v1";
import type { Pod } from "../../kubernetes/api/types";
import { isMirror } from "../../kubernetes/node/kubelet/pods/pod-kind";

const KUBELET_ANNOTATION = /^kubernetes\.io\/config\./;

/** Control plane components that run from the simulation's own manifests. */
const BUILT_IN_COMPONENTS = new Set(["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]);

/** True if the pod mirrors a component that the simulation provides itself. */
export const isBuiltInComponent = (pod: Pod): boolean =>
  isMirror(pod) && pod.spec.containers.some(({ name }) => BUILT_IN_COMPONENTS.has(name));

/** Strips the fields that the kubelet added. */
function manifestOf({ metadata, spec }: Pod, node: string): Manifest {
  const { name, namespace, labels, annotations = {} } = metadata;
  const own = Object.entries(annotations).filter(([key]) => !KUBELET_ANNOTATION.test(key));
  const { nodeName: _, ...rest } = spec;
  const base = name.endsWith(`-${node}`) ? name.slice(0, -node.length - 1) : name;
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: base, namespace, ...(labels && { labels }), annotations: Object.fromEntries(own) },
    spec: rest,
  };
}

/**
 * A machine's manifests by file name: `builtIn` with the metadata from the dump, then the dump's other static pods.
 * @param mirrors the mirror pods of this machine
 */
export function manifestsOf(
  builtIn: ReadonlyMap<string, Manifest>,
  mirrors: readonly Pod[],
  node: string,
): ReadonlyMap<string, Manifest> {
  const found = new Map<string, Manifest>();
  const taken = new Set<Pod>();
  for (const [file, pod] of builtIn) {
    const component = pod.spec?.containers[0]?.name;
    const mirror = mirrors.find((one) => one.spec.containers.some(({ name }) => name === component));
    if (mirror === undefined) {
      found.set(file, pod);
      continue;
    }
    taken.add(mirror);
    found.set(file, { ...pod, metadata: { ...pod.metadata, ...manifestOf(mirror, node).metadata } });
  }
  for (const mirror of mirrors) {
    if (taken.has(mirror) || isBuiltInComponent(mirror)) continue;
    const { namespace, name } = mirror.metadata;
    found.set(`${namespace}-${name}.yaml`, manifestOf(mirror, node));
  }
  return found;
}
