/** Suggests the intended pod when kubectl reports that a pod was not found. */

interface PodNames {
  readonly namespace: string;
  readonly name: string;
  readonly shortName: string;
  /** For example `Deployment/default/web`. */
  readonly workload: string;
}

export type PodSuggestion =
  /** The user typed the shortened name shown on the stage. */
  | { readonly key: "short"; readonly is: string; readonly wanted: string }
  /** The user typed the name of the pod's workload. */
  | { readonly key: "owner"; readonly is: string; readonly wanted: string }
  /** The pod is in a different namespace. */
  | { readonly key: "namespace"; readonly is: string; readonly wanted: string; readonly name: string };

const NOT_FOUND = /\(NotFound\): pods "([^"]+)" not found/;

const kubectlArgs = ({ name, namespace }: PodNames): string =>
  namespace === "default" ? name : `${name} -n ${namespace}`;

export function suggestPod(printed: string, pods: readonly PodNames[]): PodSuggestion | undefined {
  const is = NOT_FOUND.exec(printed)?.[1];
  if (is === undefined) return undefined;
  const elsewhere = pods.find(({ name }) => name === is);
  if (elsewhere) return { key: "namespace", name: is, is: elsewhere.namespace, wanted: "" };
  const byShortName = pods.find(({ shortName }) => shortName === is);
  if (byShortName) return { key: "short", is, wanted: kubectlArgs(byShortName) };
  const owned = pods.find(({ workload }) => workload.endsWith(`/${is}`));
  return owned && { key: "owner", is, wanted: kubectlArgs(owned) };
}
