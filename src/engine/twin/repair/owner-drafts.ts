/** Infers the spec of a missing owner from its pods. */
import type {
  Labels,
  OwnerReference,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Toleration,
  Volume,
} from "../../../kubernetes/api/types";
import { TOKEN_PATH } from "../../../kubernetes/api/objects/token-volume";
import { isPodActive } from "../../../kubernetes/api/objects/meta";

interface Draft {
  readonly metadata: { readonly labels?: Labels };
  readonly spec: { readonly template: PodTemplateSpec; readonly [field: string]: unknown };
  readonly status?: object;
}

/** Labels that controllers put on each pod. */
const PER_POD_LABELS = new Set([
  "controller-revision-hash",
  "pod-template-generation",
  "statefulset.kubernetes.io/pod-name",
  "apps.kubernetes.io/pod-index",
]);

/** Returns undefined if this kind of owner cannot be inferred. */
export function inferOwner(
  { kind, name }: Pick<OwnerReference, "kind" | "name">,
  pods: readonly Pod[],
): Draft | undefined {
  const [first] = pods;
  if (first === undefined) return undefined;
  const labels = commonLabels(pods);
  const selector = { matchLabels: labels };
  const template = { metadata: { labels }, spec: templateSpecOf(first.spec) };
  const replicas = pods.filter(isPodActive).length;
  switch (kind) {
    case "ReplicaSet":
      return { metadata: { labels }, spec: { replicas, selector, template } };
    case "ReplicationController":
      return { metadata: { labels }, spec: { replicas, selector: labels, template } };
    case "DaemonSet":
      return {
        metadata: { labels },
        spec: { selector, template: { ...template, spec: withoutDaemonPlacement(template.spec) } },
      };
    case "StatefulSet":
      return { metadata: { labels }, spec: { selector, ...statefulSetSpec(name, pods, template) } };
    case "Job":
      return { metadata: { labels }, ...jobOf(pods, selector, template) };
    default:
      return undefined;
  }
}

/** The labels that all pods share, except controller-set ones. */
function commonLabels(pods: readonly Pod[]): Labels {
  const all = pods.map(({ metadata }) => metadata.labels ?? {});
  const entries = Object.entries(all[0] ?? {});
  return Object.fromEntries(
    entries.filter(
      ([key, value]) => !PER_POD_LABELS.has(key) && all.every((labels) => labels[key] === value),
    ),
  );
}

/** Strips the fields that admission and scheduling added to a pod's spec. */
function templateSpecOf({
  nodeName: _node,
  priority: _priority,
  preemptionPolicy: _policy,
  ...spec
}: PodSpec): PodSpec {
  const tokens = new Set<string>();
  const strip = <T extends PodSpec["containers"][number]>(container: T): T => {
    const { volumeMounts = [] } = container;
    const kept = volumeMounts.filter(({ mountPath }) => mountPath !== TOKEN_PATH);
    if (kept.length === volumeMounts.length) return container;
    for (const { name, mountPath } of volumeMounts) if (mountPath === TOKEN_PATH) tokens.add(name);
    return { ...container, volumeMounts: kept };
  };
  const containers = spec.containers.map(strip);
  const initContainers = spec.initContainers?.map(strip);
  const isOwn = ({ key, tolerationSeconds }: Toleration): boolean =>
    !(tolerationSeconds === 300 && /^node\.kubernetes\.io\/(?:not-ready|unreachable)$/.test(key ?? ""));
  return {
    ...spec,
    containers,
    ...(initContainers === undefined ? {} : { initContainers }),
    volumes: (spec.volumes ?? []).filter(({ name }) => !tokens.has(name)),
    tolerations: (spec.tolerations ?? []).filter(isOwn),
  };
}

/** Strips the node affinity and tolerations that the DaemonSet controller adds. */
function withoutDaemonPlacement({ affinity: _affinity, ...spec }: PodSpec): PodSpec {
  const tolerations = (spec.tolerations ?? []).filter(
    ({ key }) => key?.startsWith("node.kubernetes.io/") !== true,
  );
  return { ...spec, tolerations };
}

function statefulSetSpec(name: string, pods: readonly Pod[], template: PodTemplateSpec): Draft["spec"] {
  const numbers = pods.map(({ metadata }) => Number(metadata.name.slice(name.length + 1)) || 0);
  const { hostname: _host, subdomain, volumes = [], ...spec } = template.spec ?? { containers: [] };
  const [first] = pods;
  const isClaimed = ({ name: volume, persistentVolumeClaim: claim }: Volume): boolean =>
    claim !== undefined && claim.claimName === `${volume}-${first?.metadata.name}`;
  const volumeClaimTemplates = volumes.filter(isClaimed).map((volume) => ({
    metadata: { name: volume.name },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
  }));
  return {
    replicas: Math.max(...numbers) + 1,
    serviceName: subdomain ?? name,
    template: { ...template, spec: { ...spec, volumes: volumes.filter((one) => !isClaimed(one)) } },
    ...(volumeClaimTemplates.length === 0 ? {} : { volumeClaimTemplates }),
  };
}

function jobOf(
  pods: readonly Pod[],
  selector: object,
  template: PodTemplateSpec,
): Pick<Draft, "spec" | "status"> {
  const active = pods.filter(isPodActive).length;
  const succeeded = pods.filter(({ status }) => status.phase === "Succeeded").length;
  const spec = {
    completions: active + succeeded || 1,
    parallelism: active || 1,
    manualSelector: true,
    selector,
    template,
  };
  if (active > 0) return { spec };
  const type = succeeded > 0 ? "Complete" : "Failed";
  return {
    spec,
    status: { succeeded, failed: pods.length - succeeded, conditions: [{ type, status: "True" }] },
  };
}
