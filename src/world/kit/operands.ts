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

/** Pods that are alike. */
export interface Workload {
  /** `Pod`: the operator makes them one by one, numbered from `first`. `DaemonSet`: in the nodes' own network. */
  readonly kind: "StatefulSet" | "Deployment" | "DaemonSet" | "Pod";
  readonly name: string;
  readonly replicas: number;
  readonly first?: number;
  readonly labels: Labels;
  /** What the first of those that are made one by one has beside these, and what the others. */
  readonly roles?: readonly [Labels, Labels];
  readonly containers: readonly DesiredContainer[];
  readonly resources?: unknown;
  readonly account?: unknown;
  /** Additional pod spec fields. */
  readonly more?: object;
  /** Each has a disk: its name, and how large it is. */
  readonly disk?: readonly [name: string, size: string] | undefined;
}

/** A Service: its name, port, and whom it leads to. */
export type DesiredService = readonly [name: string, port: number, to: Labels, headless?: "headless"];

export interface DesiredState {
  /** The namespace that all of it is in, made for that; default: that of the object. */
  readonly home?: string;
  readonly workloads?: readonly Workload[];
  /** Other objects: their kind, with its group and version, their name, and what is in them. */
  readonly others?: readonly (readonly [apiVersion: string, kind: string, name: string, rest: object])[];
  /** What the operator writes into its log, once. */
  readonly warnings?: readonly string[];
  readonly services?: readonly DesiredService[];
  /** Secrets with a password under one key, and what stands beside it. */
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

/** All objects that are to be there for one. */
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

/** Pods that an operator makes itself, with their claims. */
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

/** A condition as `kubectl wait` looks for it. */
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
