/** Kinds whose objects can be migrated from older API versions. A twin imports only these from a dump. */
import { resources } from "../registry";
import type { ResourceDefinition } from "../resource";

const MIGRATABLE_KINDS: readonly ResourceDefinition[] = [
  "namespaces nodes pods services configmaps serviceaccounts",
  "replicationcontrollers deployments replicasets statefulsets daemonsets controllerrevisions jobs cronjobs",
  "persistentvolumes persistentvolumeclaims storageclasses",
  "ingresses ingressclasses networkpolicies poddisruptionbudgets horizontalpodautoscalers",
  "limitranges resourcequotas priorityclasses runtimeclasses",
  "roles rolebindings clusterroles clusterrolebindings",
].flatMap((names) =>
  resources.filter(
    ({ resource, conversion }) => names.split(" ").includes(resource) && conversion === undefined,
  ),
);

const byKind = new Map(MIGRATABLE_KINDS.map((def) => [def.kind, def]));

/** Kinds formerly served in the `extensions` group. */
const ONCE_EXTENSIONS: ReadonlySet<string> = new Set([
  "DaemonSet",
  "Deployment",
  "Ingress",
  "NetworkPolicy",
  "ReplicaSet",
]);

/** The current definition for an `apiVersion` and `kind`; undefined if unsupported. */
export function findMigratableKind(apiVersion: unknown, kind: string): ResourceDefinition | undefined {
  const def = byKind.get(kind);
  if (def === undefined || typeof apiVersion !== "string" || apiVersion === "") return def;
  const group = apiVersion.includes("/") ? apiVersion.slice(0, apiVersion.indexOf("/")) : "";
  return group === def.group || (group === "extensions" && ONCE_EXTENSIONS.has(kind)) ? def : undefined;
}

export const isTaken = (def: ResourceDefinition): boolean =>
  byKind.has(def.kind) && byKind.get(def.kind)?.group === def.group;
