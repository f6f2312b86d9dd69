/** Bodies with missing, null or mistyped fields always get a response and never cause a panic. */
import { describe, expect, it } from "vitest";
import type { HttpMethod } from "../../shared/http/http";
import { resources } from "../api/registry";
import type { ResourceDefinition } from "../api/resource";
import type { Shape } from "../api/schema/shape";
import { shapeOf } from "../api/schema/shapes";
import type { Status } from "../api/types";
import { Rng } from "../../machine/kernel/rng";
import { MERGE, STRATEGIC } from "../../testing/harness/api-samples";
import { ApiWorld } from "../../testing/harness/api-world";

const containers = [{ name: "c", image: "i" }];
const metadata = { labels: { app: "x" } };
const selector = { matchLabels: metadata.labels };
const template = { metadata, spec: { containers } };
const once = { template: { spec: { containers, restartPolicy: "Never" } } };
const roleRef = { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "view" };
const workload = { spec: { selector, template } };
const version = { name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } };

/** The minimal valid body for each kind, excluding its name. */
const GOOD: Readonly<Record<string, object>> = {
  CertificateSigningRequest: {
    spec: { signerName: "example.com/x", request: "LS0tLS1CRUdJTg==", usages: ["client auth"] },
  },
  ClusterRoleBinding: { roleRef },
  ControllerRevision: { data: {}, revision: 1 },
  CronJob: { spec: { schedule: "* * * * *", jobTemplate: { spec: once } } },
  CustomResourceDefinition: {
    metadata: { name: "foos.ex.io" },
    spec: {
      group: "ex.io",
      scope: "Namespaced",
      names: { plural: "foos", kind: "Foo" },
      versions: [version],
    },
    status: { storedVersions: ["v1"], conditions: [{ type: "Established", status: "True" }] },
  },
  DaemonSet: workload,
  Deployment: workload,
  EndpointSlice: { addressType: "IPv4", endpoints: [{ addresses: ["10.1.2.3"] }] },
  Endpoints: { subsets: [{ addresses: [{ ip: "10.1.2.3" }] }] },
  Event: { involvedObject: { kind: "Pod", name: "x", namespace: "default" } },
  FlowSchema: { spec: { priorityLevelConfiguration: { name: "exempt" } } },
  HorizontalPodAutoscaler: {
    spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "x" } },
  },
  Ingress: { spec: { defaultBackend: { service: { name: "x", port: { number: 80 } } } } },
  IngressClass: { spec: { controller: "ex.io/x" } },
  Job: { spec: once },
  PersistentVolume: {
    spec: {
      accessModes: ["ReadWriteOnce"],
      capacity: { storage: "1Gi" },
      persistentVolumeReclaimPolicy: "Retain",
      hostPath: { path: "/x" },
    },
  },
  PersistentVolumeClaim: {
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
  },
  Pod: { spec: { containers, initContainers: [{ name: "s", image: "i", restartPolicy: "Always" }] } },
  PodDisruptionBudget: { spec: { minAvailable: 1, selector } },
  PodTemplate: { template },
  PriorityClass: { value: 5 },
  PriorityLevelConfiguration: {
    spec: { type: "Limited", limited: { limitResponse: { type: "Reject" } } },
  },
  ReplicaSet: workload,
  ReplicationController: { spec: { selector: metadata.labels, template } },
  RoleBinding: { roleRef },
  RuntimeClass: { handler: "x" },
  Service: { spec: { ports: [{ port: 80 }] } },
  StatefulSet: { spec: { ...workload.spec, serviceName: "x" } },
  StorageClass: { provisioner: "ex.io/x" },
};

const APPLY = { "content-type": "application/apply-patch+yaml" };

/** Subresources that ignore the request body. */
const STREAMS = new Set(["attach", "exec", "log", "portforward", "proxy"]);
/** Struct depth to fuzz, for creates and for updates. */
const DEEP = 3;
const SHALLOW = 2;

type Path = readonly (string | number)[];
type Body = Readonly<Record<string, unknown>>;

/** Yields null and empty values for every path of a shape, up to a struct depth. */
function* placed(shape: Shape, deep: number, path: Path = []): Generator<readonly [Path, unknown]> {
  if (path.length > 0) yield [path, null];
  if (typeof shape === "string") yield [path, {}];
  else if ("list" in shape) {
    for (const value of [[null], "x"]) yield [path, value];
    yield* placed(shape.list, deep, [...path, 0]);
  } else if ("map" in shape) {
    for (const value of [{ a: null }, { constructor: "x" }]) yield [path, value];
    yield* placed(shape.map, deep, [...path, "a"]);
  } else {
    for (const value of [{}, []]) yield [path, value];
    if (deep === 0) return;
    for (const [name, field] of Object.entries(shape.fields)) {
      if (name !== "managedFields") yield* placed(field, deep - 1, [...path, name]);
    }
  }
}

/** Returns a copy of `to` with a value set at a path. */
function withPlaced(to: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  const made = typeof key === "number" ? [...(Array.isArray(to) ? to : [])] : { ...(to as Body) };
  const members = made as Record<string | number, unknown>;
  members[key] = withPlaced(members[key], rest, value);
  return made;
}

type Named = Pick<ResourceDefinition, "apiVersion" | "group" | "namespaced" | "resource">;

function collectionOf({ apiVersion, group, namespaced, resource }: Named): string {
  const space = namespaced ? "/namespaces/default" : "";
  return `/${group === "" ? "api" : "apis"}/${apiVersion}${space}/${resource}`;
}

class FuzzClient {
  /** Requests that got no valid response, with their bodies. */
  wrong: string[] = [];
  readonly #world = new ApiWorld();

  constructor() {
    this.send("POST", "/api/v1/namespaces/default/serviceaccounts", { metadata: { name: "default" } });
  }

  /** Sends a body, and records the request if the response is invalid. */
  send(method: HttpMethod, path: string, body: unknown, headers = {}): number {
    const { status, body: responseBody } = this.#world.request(method, path, { body, headers });
    const { kind, code, message } = responseBody as Status;
    const isValidResponse = status < 400 || (kind === "Status" && code === status);
    if (!isValidResponse || message?.includes("panic")) {
      this.wrong.push(`${method} ${path} ${JSON.stringify(body)}: ${message}`);
    }
    return status;
  }

  /** Sends a body to an endpoint with each supported write verb. */
  write(endpoint: string, verbs: readonly string[], body: unknown, whole: unknown): void {
    if (verbs.includes("create")) this.send("POST", endpoint, body);
    if (verbs.includes("update")) for (const one of [body, whole]) this.send("PUT", endpoint, one);
    if (verbs.includes("patch")) this.send("PATCH", endpoint, body, MERGE);
  }
}

describe("a body with null or empty fields", () => {
  const client = new FuzzClient();

  it.each(resources.map((def) => [`${def.resource} (${def.apiVersion})`, def] as const))(
    "%s",
    (_what, def) => {
      const { apiVersion, kind, subresources, verbs, virtual } = def as ResourceDefinition;
      client.wrong = [];
      const base = collectionOf(def);
      const good = { metadata: { name: "x" }, ...GOOD[kind] };
      const { name } = good.metadata;
      const path = `${base}/${name}`;
      const shape = shapeOf(apiVersion, kind) as Shape;
      for (const [place, value] of placed(shape, DEEP)) {
        if (client.send("POST", base, withPlaced(good, place, value)) === 201 && !virtual) {
          client.send("DELETE", path, { gracePeriodSeconds: 0 });
        }
      }
      expect(client.wrong).toEqual([]);
      if (virtual) return;
      const bodies = [...placed(shape, SHALLOW)];
      for (const [subresource, sub] of [
        ...Object.entries(subresources),
        ["", { verbs, kind: undefined }] as const,
      ]) {
        if (STREAMS.has(subresource)) continue;
        const at = subresource === "" ? path : `${path}/${subresource}`;
        const { group = def.group, version: of = def.version } = sub as { group?: string; version?: string };
        const own = sub.kind === undefined;
        const other = own ? undefined : shapeOf(group === "" ? of : `${group}/${of}`, sub.kind);
        for (const [place, value] of other === undefined ? bodies : placed(other, SHALLOW)) {
          client.send("POST", base, good);
          const bare = withPlaced({ metadata: { name } }, place, value);
          const whole = withPlaced(own ? good : { metadata: { name }, spec: { replicas: 1 } }, place, value);
          const written = subresource === "" ? verbs.filter((verb) => verb !== "create") : sub.verbs;
          client.write(at, written, bare, whole);
        }
      }
      expect(client.wrong).toEqual([]);
    },
  );
});

/** Values of every type, including oversized, deeply nested and unusual ones. */
const ODD: readonly unknown[] = [
  ...[null, true, false, "", "x", "1", "-1", "1Gi", "1e9", "100%", "2026-01-01T00:00:00Z", "__proto__"],
  ...[0, 1, -1, 0.5, 1e9, 2 ** 31, 2 ** 63, 1e300, -1e300, Number.MAX_SAFE_INTEGER],
  ...[[], {}, [[]], [{}], [null], [1], ["x"], { x: 1 }, { x: null }, { x: "y" }, { "": "" }, { name: "x" }],
  JSON.parse(`${'{"a":'.repeat(300)}1${"}".repeat(300)}`),
  "x".repeat(5000),
];
/** Attempts per kind: enough to reach every field of most kinds. The seed is fixed. */
const ROUNDS = 40;

describe("a body with unusual values at random paths", () => {
  const client = new FuzzClient();
  const real = (resources as readonly ResourceDefinition[]).filter((def) => !def.virtual);

  it.each(real.map((def) => [`${def.resource} (${def.apiVersion})`, def] as const))("%s", (what, def) => {
    client.wrong = [];
    const rng = new Rng(1, what);
    const { apiVersion, kind } = def;
    const base = collectionOf(def);
    const good = { metadata: { name: "x" }, ...GOOD[kind] };
    const places = [...placed(shapeOf(apiVersion, kind) as Shape, 7)].map(([path]) => path);
    const odd = (): unknown => {
      let body: unknown = good;
      for (let left = rng.between(1, 3); left > 0; left--)
        body = withPlaced(body, rng.pick(places), rng.pick(ODD));
      return body;
    };
    for (let i = 0; i < ROUNDS; i++) {
      if (client.send("POST", base, odd()) === 201) {
        client.send("DELETE", `${base}/x`, { gracePeriodSeconds: 0 });
      }
      client.send("POST", base, good);
      client.send("PUT", `${base}/x`, odd());
      client.send("PATCH", `${base}/x`, odd(), rng.pick([MERGE, STRATEGIC, APPLY]));
      if ("status" in def.subresources) client.send("PUT", `${base}/x/status`, odd());
    }
    expect(client.wrong).toEqual([]);
  });
});
