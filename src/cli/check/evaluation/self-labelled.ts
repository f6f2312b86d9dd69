/** Finds Services that select a label which a program sets on its own pod, such as a leader's. Stubs set none. */
import { shellWord } from "../../../shared/text/shell-word";
import { compileLabelMap } from "../../../kubernetes/api/requests/selector";
import type { Service } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import { templateOf } from "../../../engine/twin/repair/templates";
import { backendsOf } from "./operators";
import { runShell } from "../environment/run-shell";

/** Labels that the controllers of Kubernetes put on pods. */
const CONTROLLER_LABELS = /^(?:statefulset|apps|batch)\.kubernetes\.io\//;

/** @returns the ids of Services that select a self-assigned label, and of Ingresses that route to them */
export function selfLabelled(cluster: Cluster, ids: readonly string[]): readonly string[] {
  const { recorded } = cluster;
  recorded.refresh();
  const services = ids.filter((id) => {
    const service = recorded.services.get(id.replace(/^Service\//, ""));
    return service !== undefined && awaitsLabel(cluster, service);
  });
  const ingresses = ids.filter((id) => {
    const ingress = recorded.ingresses.get(id.replace(/^Ingress\//, ""));
    const isSelfLabelled = (name: string): boolean =>
      services.includes(`Service/${ingress?.metadata.namespace}/${name}`);
    return ingress !== undefined && backendsOf(ingress).some(isSelfLabelled);
  });
  return [...services, ...ingresses];
}

function awaitsLabel(
  cluster: Cluster,
  { metadata: { namespace, name }, spec: { selector = {} } }: Service,
): boolean {
  const { deployments, statefulSets, daemonSets } = cluster.recorded;
  const keys = Object.keys(selector);
  const templates = [...deployments.values(), ...statefulSets.values(), ...daemonSets.values()].flatMap(
    (one) =>
      one.metadata.namespace === namespace
        ? [{ ...templateOf(one), fixed: one.spec.selector?.matchLabels ?? {} }]
        : [],
  );
  if (keys.some((key) => CONTROLLER_LABELS.test(key))) return false;
  if (templates.some(({ metadata }) => compileLabelMap(selector).matches(metadata?.labels))) return false;
  return templates.some(({ metadata, spec, fixed }, i) => {
    const missing = keys.filter((key) => metadata?.labels?.[key] !== selector[key]);
    // A program would not change a label in its workload's selector.
    if (missing.length === keys.length || missing.some((key) => Object.hasOwn(fixed, key))) return false;
    const user = shellWord(`system:serviceaccount:${namespace}:${spec?.serviceAccountName || "default"}`);
    return ["patch", "update"].some((verb) => {
      const line = `kubectl auth can-i ${verb} pods -n ${namespace} --as ${user}`;
      return runShell(cluster, `${verb}-${namespace}-${name}-${i}`, line).code === 0;
    });
  });
}
