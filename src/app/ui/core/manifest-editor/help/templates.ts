/** Whole objects as snippets, from the defaults of **Add…** and the kinds of RBAC. */
import type { ObjectSummary } from "../../../../../shared/contracts/manifest-help";
import { own } from "../../../../../shared/data/own";
import { at, isRecord, recordsIn, textIn } from "../../../../../shared/data/record";
import { decodeBase64 } from "../../../../../shared/encoding/base64";
import { DEFAULT_MANIFESTS, WORKLOAD_KINDS } from "../../../../../shared/kubernetes/default-manifests";
import { hasLabels, labelsIn, podOf } from "../../../../../shared/kubernetes/object-summary";
import { clusterObjects } from "./cluster-cache";
import type { WrittenObject } from "./documents";
import { yamlText } from "./yaml-line";

export interface Template {
  readonly kind: string;
  /** The name of the folder's object that it is for. */
  readonly target: string | undefined;
  /** In the syntax of CodeMirror's snippets. */
  readonly snippet: string;
}

/** The values at which Tab stops, after the name. */
const STOPS = new Set(
  `replicas image containerPort port targetPort host number schedule storage minReplicas maxReplicas minAvailable
  averageUtilization app COLOUR PASSWORD resources verbs service.name subjects.name roleRef.name`.split(
    /\s+/,
  ),
);
/** A kind is offered for at most this many of the folder's objects. */
const MAX_TARGETS = 3;

const escaped = (text: string): string => text.replaceAll(/[{}]/g, "\\$&");

function snippetOf(manifest: object): string {
  const name = textIn(at(manifest, "metadata"), "name");
  // The labels of a workload repeat its name. Those in another kind name a different object.
  const repeatsName = podOf(manifest) !== undefined;
  let stops = 1;
  const scalar = (value: unknown, path: readonly string[]): string => {
    const text = typeof value === "string" ? yamlText(value) : JSON.stringify(value);
    if (/[{}]/.test(text)) return escaped(text);
    if (path.join(".") === "metadata.name" || (repeatsName && value === name)) return `\${1:${text}}`;
    if (!STOPS.has(path.at(-1) ?? "") && !STOPS.has(path.slice(-2).join("."))) return text;
    return text.startsWith('"') ? `"\${${++stops}:${text.slice(1, -1)}}"` : `\${${++stops}:${text}}`;
  };
  const linesOf = (value: unknown, path: readonly string[]): readonly string[] => {
    if (Array.isArray(value))
      return value.flatMap((item) =>
        linesOf(item, path).map((line, row) => (row === 0 ? "- " : "  ") + line),
      );
    if (!isRecord(value)) return [scalar(value, path)];
    return Object.entries(value).flatMap(([key, inner]) => {
      // Without a namespace, kubectl's current one applies.
      if (key === "namespace" && path.join(".") === "metadata" && inner === "default") return [];
      const [head, lines] = [`${escaped(yamlText(key))}:`, linesOf(inner, [...path, key])];
      return typeof inner === "object"
        ? [head, ...lines.map((line) => `  ${line}`)]
        : [`${head} ${lines[0]}`];
    });
  };
  return `${linesOf(manifest, []).join("\n")}\n\${0}`;
}

/** The parts of a written workload or Service that the defaults read, so that none of them is half typed. */
function targetOf({ data, summary }: WrittenObject): object {
  const { kind, name, namespace, podLabels, ports, images } = summary;
  const selector = labelsIn(at(data, "spec.selector.matchLabels"));
  const [port, replicas] = [ports[0]?.number, at(data, "spec.replicas")];
  const containers = [{ image: images[0], ports: [{ containerPort: port }] }];
  const spec = {
    replicas: typeof replicas === "number" ? replicas : 1,
    selector: { matchLabels: Object.keys(selector).length > 0 ? selector : podLabels },
    template: { spec: { containers } },
    ports: [{ port }],
  };
  return { kind, metadata: { name, namespace }, spec };
}

function backendsOf(ingress: unknown): readonly unknown[] {
  const paths = recordsIn(at(ingress, "spec.rules")).flatMap((rule) => recordsIn(at(rule, "http.paths")));
  return paths.map((path) => at(path, "backend.service.name"));
}

function isFor({ data, summary }: WrittenObject, { summary: target }: WrittenObject): boolean {
  if (summary.kind === "Ingress") return backendsOf(data).includes(target.name);
  const selector = labelsIn(at(data, "spec.selector"));
  return (
    summary.name === target.name ||
    (Object.keys(selector).length > 0 && hasLabels(target.podLabels, selector))
  );
}

/** The objects that a new one of this kind can be for. Those that have none yet come first. */
function targetsFor(kind: string, written: readonly WrittenObject[]): readonly WrittenObject[] {
  const kinds = new Set([...(own(WORKLOAD_KINDS, kind) ?? []), ...(kind === "Service" ? ["Pod"] : [])]);
  const candidates = written.filter(({ summary: { kind: its, name, podLabels = {}, ports } }) => {
    if (name === "") return false;
    if (kind === "Ingress") return its === "Service" && ports.length > 0;
    return kinds.has(its) && Object.keys(podLabels).length > 0;
  });
  const existing = written.filter(({ summary }) => summary.kind === kind);
  // Only the nearest are compared, so that the time stays linear.
  const nearest = candidates.slice(0, 20);
  const free = nearest.filter((target) => !existing.some((object) => isFor(object, target)));
  return [...new Set([...free, ...nearest])].slice(0, MAX_TARGETS);
}

/** People write a Secret's values as text, and choose to have more replicas than the API's default. */
function asWritten(kind: string, manifest: object): object {
  const { data, ...rest }: { data?: unknown; spec?: object } = manifest;
  if (at(rest, "spec.replicas") !== undefined) return { ...rest, spec: { ...rest.spec, replicas: 1 } };
  if (kind !== "Secret") return manifest;
  const entries = Object.entries(labelsIn(data)).map(([key, value]) => [key, decodeBase64(value)]);
  return { ...rest, stringData: Object.fromEntries(entries) };
}

/** Names the only IngressClass, which need not be the default. Without a name, the API server sets the default. */
function withIngressClass(manifest: object, written: readonly WrittenObject[]): object {
  const all = [...written.map(({ summary }) => summary), ...clusterObjects()];
  const classes = all.filter(({ kind, name }) => kind === "IngressClass" && name !== "");
  const [ingressClassName, ...others] = new Set(classes.map(({ name }) => name));
  const isOnlyClass = ingressClassName !== undefined && others.length === 0;
  return {
    ...manifest,
    spec: { ...(isOnlyClass && { ingressClassName }), rules: at(manifest, "spec.rules") },
  };
}

/** The target is the API's default, since the right one depends on the pods' requests. */
function withDefaultTarget(manifest: { readonly spec?: object }): object {
  const resource = { name: "cpu", target: { type: "Utilization", averageUtilization: 80 } };
  return { ...manifest, spec: { ...manifest.spec, metrics: [{ type: "Resource", resource }] } };
}

const RBAC_GROUP = "rbac.authorization.k8s.io";
const ACCOUNT = { name: "app", namespace: "default" };
const ROLE = { name: "read-pods", namespace: "default" };

/** Binds the nearest written Role to the nearest written ServiceAccount. */
function roleBinding(written: readonly WrittenObject[]): object {
  const nearest = (kind: string): ObjectSummary | undefined =>
    written.find(({ summary }) => summary.kind === kind && summary.name !== "")?.summary;
  const [account, role] = [nearest("ServiceAccount") ?? ACCOUNT, nearest("Role") ?? ROLE];
  return {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: "RoleBinding",
    metadata: { name: account.name, namespace: role.namespace || "default" },
    subjects: [{ kind: "ServiceAccount", name: account.name, namespace: account.namespace || "default" }],
    roleRef: { apiGroup: RBAC_GROUP, kind: "Role", name: role.name },
  };
}

/** **Add…** has no form for the kinds of RBAC, so they are defined here, outside the first load. */
const MANIFESTS: Readonly<Record<string, (target: unknown, written: readonly WrittenObject[]) => object>> = {
  ...DEFAULT_MANIFESTS,
  Ingress: (target, written) => withIngressClass(DEFAULT_MANIFESTS.Ingress(target), written),
  HorizontalPodAutoscaler: (target) => withDefaultTarget(DEFAULT_MANIFESTS.HorizontalPodAutoscaler(target)),
  ServiceAccount: () => ({ apiVersion: "v1", kind: "ServiceAccount", metadata: ACCOUNT }),
  Role: () => ({
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: "Role",
    metadata: ROLE,
    rules: [{ apiGroups: [""], resources: ["pods"], verbs: ["get"] }],
  }),
  RoleBinding: (_target, written) => roleBinding(written),
};

export const TEMPLATE_KINDS = Object.keys(MANIFESTS);

export const templatesFor = (written: readonly WrittenObject[]): readonly Template[] =>
  Object.entries(MANIFESTS).flatMap(([kind, manifestFor]): readonly Template[] => {
    const targets = targetsFor(kind, written);
    if (targets.length > 0)
      return targets.map((target) => ({
        kind,
        target: target.summary.name,
        snippet: snippetOf(manifestFor(targetOf(target), written)),
      }));
    const manifest = manifestFor(
      kind in WORKLOAD_KINDS ? DEFAULT_MANIFESTS.Deployment() : undefined,
      written,
    );
    return [{ kind, target: undefined, snippet: snippetOf(asWritten(kind, manifest)) }];
  });
