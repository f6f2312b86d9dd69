/** Parses the component or pod that a step opens, as in `show: inside kubelet on worker-2`. */
import { placeOfPath, type InsidePlace } from "../../../shared/contracts/components";

const MANAGER = "kube-controller-manager";

/** Maps component names in lessons to their URL paths. */
export const INSIDE_NAMES: ReadonlyMap<string, string> = new Map([
  ["api server", "kube-apiserver"],
  ["etcd", "etcd"],
  ["scheduler", "kube-scheduler"],
  ["controller manager", MANAGER],
  ["deployment controller", `${MANAGER}/deployment-controller`],
  ["replicaset controller", `${MANAGER}/replicaset-controller`],
  ["node controller", `${MANAGER}/node-lifecycle-controller`],
  ["endpoints controller", `${MANAGER}/endpoints-controller`],
  ["endpointslice controller", `${MANAGER}/endpointslice-controller`],
  ["serviceaccount controller", `${MANAGER}/serviceaccount-controller`],
  ["token controller", `${MANAGER}/serviceaccount-token-controller`],
  ["cloud controller manager", "cloud-controller-manager"],
  ["kubelet", "kubelet"],
  ["containerd", "containerd"],
  ["kube-proxy", "kube-proxy"],
]);

/** The returned host and pod may still contain `{name}` placeholders. */
export function readInside(text: string): InsidePlace | undefined {
  const normalized = text.split(/\s+/).join(" ");
  const [, name = "", host] = /^inside (?:the )?(.+?)(?: on (\S+))?$/i.exec(normalized) ?? [];
  const place = placeOfPath(INSIDE_NAMES.get(name.toLowerCase()) ?? name.replace(/^pod (?=\S+$)/i, "pod/"));
  return place ? { ...place, host: host ?? place.host } : undefined;
}
