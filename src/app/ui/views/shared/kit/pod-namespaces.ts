/** Decides whether the map names the namespaces of pods, and how much of one fits before a pod's name. */
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import type { PodView } from "../../../../worker/protocol/protocol";
import { listsOf, useCluster } from "../../../core/scene/cluster-store";

/** Longer namespaces are shortened, so that they leave room for the pod's name. */
const MAX_PREFIX_CHARS = 12;
/** Two letters, an ellipsis and the slash. */
const MIN_PREFIX_CHARS = 4;

const cache = new WeakMap<readonly PodView[], readonly string[]>();

function userNamespacesOf(pods: readonly PodView[]): readonly string[] {
  const namespaces = cache.get(pods) ?? [
    ...new Set(pods.filter((pod) => !isInSystemNamespace(pod)).map(({ namespace }) => namespace)),
  ];
  cache.set(pods, namespaces);
  return namespaces;
}

/** True if the user's pods are in several namespaces. */
export const spansNamespaces = (lists: readonly (readonly PodView[])[]): boolean =>
  new Set(lists.flatMap(userNamespacesOf)).size > 1;

export const useShowsNamespaces = (): boolean =>
  useCluster((state) => spansNamespaces(Object.values(listsOf(state).podsOf)));

/** "shop/" in at most `available` characters, or "" if too little of it fits. As elsewhere, `default` is left out. */
export function namespacePrefix(namespace: string, available = MAX_PREFIX_CHARS): string {
  const chars = Math.min(available, MAX_PREFIX_CHARS);
  if (namespace === "default") return "";
  if (namespace.length < chars) return `${namespace}/`;
  return chars < MIN_PREFIX_CHARS ? "" : `${namespace.slice(0, chars - 2)}…/`;
}
