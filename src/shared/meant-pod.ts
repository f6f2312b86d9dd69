/** Suggests the intended pod when kubectl reports that a pod was not found. */

interface Named {
  readonly namespace: string;
  readonly name: string;
  readonly shortName: string;
  /** For example `Deployment/default/web`. */
  readonly workload: string;
}

export type Meant =
  /** The user typed the shortened name shown on the stage. */
  | { readonly key: "short"; readonly is: string; readonly wanted: string }
  /** The user typed the name of the pod's workload. */
  | { readonly key: "keeper"; readonly is: string; readonly wanted: string }
  /** The pod is in a different namespace. */
  | { readonly key: "namespace"; readonly is: string; readonly wanted: string; readonly name: string };

const NOT_FOUND = /\(NotFound\): pods "([^"]+)" not found/;

const typed = ({ name, namespace }: Named): string =>
  namespace === "default" ? name : `${name} -n ${namespace}`;

export function meantPod(printed: string, pods: readonly Named[]): Meant | undefined {
  const is = NOT_FOUND.exec(printed)?.[1];
  if (is === undefined) return undefined;
  const elsewhere = pods.find(({ name }) => name === is);
  if (elsewhere) return { key: "namespace", name: is, is: elsewhere.namespace, wanted: "" };
  const whole = pods.find(({ shortName }) => shortName === is);
  if (whole) return { key: "short", is, wanted: typed(whole) };
  const kept = pods.find(({ workload }) => workload.endsWith(`/${is}`));
  return kept && { key: "keeper", is, wanted: typed(kept) };
}
