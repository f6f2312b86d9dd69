/** Declarative descriptions of the workloads and Services that operators create. */
import { encodeBase64, type ApiObject, type StoredMeta } from "./api";
import { ownedBy } from "./objects";
import { at, longHash } from "./shared";

/** A custom resource with an unknown schema. */
export type Custom = ApiObject & { readonly metadata: StoredMeta; readonly spec?: unknown };

/** The objects that an operator reads, by kind. */
export type Read = ReadonlyMap<string, readonly Custom[]>;

export type Labels = Readonly<Record<string, string>>;

/** A container: its name, image, and the ports that it listens on. */
export type DesiredContainer = readonly [name: string, image: string, ...ports: readonly number[]];

/** A set of identical pods. */
export interface Workload {
  /** With `Pod`, the operator creates individual pods numbered from `first`. A `DaemonSet` uses the host network. */
  readonly kind: "StatefulSet" | "Deployment" | "DaemonSet" | "Pod";
  readonly name: string;
  readonly replicas: number;
  readonly first?: number;
  readonly labels: Labels;
  /** For individual pods, additional labels for the first pod and for the rest. */
  readonly roles?: readonly [Labels, Labels];
  readonly containers: readonly DesiredContainer[];
  readonly resources?: unknown;
  readonly account?: unknown;
  /** Additional pod spec fields. */
  readonly more?: object;
  /** The name and size of each pod's persistent volume. */
  readonly disk?: readonly [name: string, size: string] | undefined;
}

/** A Service's name, port and selector. */
export type DesiredService = readonly [name: string, port: number, to: Labels, headless?: "headless"];

export interface DesiredState {
  /** A dedicated namespace to create the objects in. Defaults to the custom resource's namespace. */
  readonly home?: string;
  readonly workloads?: readonly Workload[];
  /** Additional objects to create. */
  readonly others?: readonly (readonly [apiVersion: string, kind: string, name: string, rest: object])[];
  /** Warnings that the operator logs once. */
  readonly warnings?: readonly string[];
  readonly services?: readonly DesiredService[];
  /** Secrets with a generated password under `key`, plus optional extra data. */
  readonly secrets?: readonly (readonly [name: string, key: string, beside?: Labels])[];
}

export function textAt(value: unknown, path: string, usual: string): string {
  const found = at(value, path);
  return typeof found === "string" && found !== "" ? found : usual;
}

export function numberAt(value: unknown, path: string, usual: number): number {
  const found = at(value, path);
  return typeof found === "number" ? found : usual;
}

const claimOf = (size: string): object => ({
  accessModes: ["ReadWriteOnce"],
  resources: { requests: { storage: size } },
});

const owned = (of: Custom, apiVersion: string, kind: string, name: string, labels: Labels, rest: object) =>
  ownedBy(of, { apiVersion, kind }, { name, labels }, rest);

function podOf({ containers, resources, account, disk, more }: Workload, claim?: string): object {
  const specs = containers.map(([name, image, ...ports], i) => ({
    name,
    image,
    ports: ports.map((containerPort) => ({ containerPort })),
    ...(i === 0 && resources !== undefined ? { resources } : {}),
    ...(i === 0 && disk !== undefined ? { volumeMounts: [{ name: disk[0], mountPath: "/data" }] } : {}),
  }));
  const volumes =
    disk === undefined || claim === undefined
      ? {}
      : { volumes: [{ name: disk[0], persistentVolumeClaim: { claimName: claim } }] };
  return {
    containers: specs,
    ...volumes,
    ...more,
    ...(account === undefined ? {} : { serviceAccountName: account }),
  };
}

/** Builds all desired objects for a custom resource. */
export function objectsOf(of: Custom, desired: DesiredState): readonly ApiObject[] {
  const { home } = desired;
  const all = objectsIn(of, desired);
  if (home === undefined) return all;
  const namespace: ApiObject = { apiVersion: "v1", kind: "Namespace", metadata: { name: home } };
  return [
    namespace,
    ...all.map((object) => ({ ...object, metadata: { ...object.metadata, namespace: home } })),
  ];
}

function objectsIn(
  of: Custom,
  { workloads = [], services = [], secrets = [], others = [] }: DesiredState,
): readonly ApiObject[] {
  return [
    ...secrets.map(([name, key, beside = {}]) => {
      const data = { ...beside, [key]: longHash(`${of.metadata.uid}/${name}`, 3) };
      const coded = Object.entries(data).map(([k, text]) => [k, encodeBase64(text)]);
      return owned(of, "v1", "Secret", name, {}, { data: Object.fromEntries(coded) });
    }),
    ...services.map(([name, port, selector, headless]) => {
      const spec = { selector, ports: [{ port }], ...(headless === undefined ? {} : { clusterIP: "None" }) };
      return owned(of, "v1", "Service", name, selector, { spec });
    }),
    ...others.map(([apiVersion, kind, name, rest]) => owned(of, apiVersion, kind, name, {}, rest)),
    ...workloads.flatMap((workload) =>
      workload.kind === "Pod" ? podsOf(of, workload) : [workloadObject(of, workload, services)],
    ),
  ];
}

function workloadObject(of: Custom, workload: Workload, services: readonly DesiredService[]): ApiObject {
  const { kind, name, replicas, labels, disk } = workload;
  const template = { metadata: { labels }, spec: podOf(workload) };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  if (kind === "DaemonSet") {
    const everywhere = { hostNetwork: true, tolerations: [{ operator: "Exists" }], ...podOf(workload) };
    const set = { selector: spec.selector, template: { metadata: { labels }, spec: everywhere } };
    return owned(of, "apps/v1", kind, name, labels, { spec: set });
  }
  if (kind === "Deployment") return owned(of, "apps/v1", kind, name, labels, { spec });
  const [serviceName = name] = services.find(([, , , headless]) => headless !== undefined) ?? [];
  const claims = disk === undefined ? [] : [{ metadata: { name: disk[0] }, spec: claimOf(disk[1]) }];
  const whole = { ...spec, serviceName, podManagementPolicy: "Parallel", volumeClaimTemplates: claims };
  return owned(of, "apps/v1", kind, name, labels, { spec: whole });
}

/** Builds the pods that an operator manages directly, and their claims. */
function podsOf(of: Custom, workload: Workload): readonly ApiObject[] {
  const { replicas, first = 0, disk, roles = [{}, {}] } = workload;
  return Array.from({ length: replicas }, (_, i) => {
    const name = `${workload.name}-${first + i}`;
    const labels = { ...workload.labels, ...roles[i === 0 ? 0 : 1] };
    const claim =
      disk && owned(of, "v1", "PersistentVolumeClaim", name, workload.labels, { spec: claimOf(disk[1]) });
    const pod = owned(of, "v1", "Pod", name, labels, { spec: { hostname: name, ...podOf(workload, name) } });
    return claim === undefined ? [pod] : [claim, pod];
  }).flat();
}

/** Builds a condition that `kubectl wait` can match. */
export function condition(type: string, isTrue: boolean): object {
  const reason = isTrue ? "Ready" : "NotReady";
  return {
    type,
    status: isTrue ? "True" : "False",
    reason,
    message: "",
    lastTransitionTime: "2026-01-01T00:00:00Z",
  };
}
