/** Checks details of objects, Events and watches against a real control plane's behavior. */
import { beforeAll, expect, it } from "vitest";
import { at, recordsIn, textIn } from "../../shared/data/record";
import { serialized } from "../../shared/http/serialized";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const CORE = "/api/v1/namespaces/default";
const APPS = "/apis/apps/v1/namespaces/default";
const containers = [{ name: "c", image: "nginx:1.27" }];
const workload = (app: string) => ({
  selector: { matchLabels: { app } },
  template: { metadata: { labels: { app } }, spec: { containers } },
});

let world: ClusterHarness;
beforeAll(() => {
  world = new ClusterHarness({ masters: 1, workers: 2, workload: "none" });
});

function create(path: string, name: string, spec: object, seconds = 3): unknown {
  const { status, body } = world.request({ method: "POST", path, body: { metadata: { name }, spec } });
  expect(status, JSON.stringify(body)).toBe(201);
  world.run(seconds * SECOND);
  return body;
}

const read = (path: string, field: string): unknown => at(world.get(path).body, field);
const items = (path: string) => recordsIn(read(path, "items"));
const remove = (path: string): unknown => world.request({ method: "DELETE", path }).body;
const volume = (path: string) => ({
  capacity: { storage: "1Gi" },
  accessModes: ["ReadWriteOnce"],
  hostPath: { path },
});

it.each([
  ["system:kube-scheduler", "patch", "nodes", { allowed: false }],
  ["system:kube-scheduler", "patch", "persistentvolumeclaims", { allowed: true }],
  ["system:kube-scheduler", "get", "configmaps", { allowed: false }],
  ["system:node:a", "list", "secrets", { reason: "No Object name found" }],
  ["system:node:a", "list", "nodes", { reason: "node 'a' cannot read all nodes, only its own Node object" }],
])("reviews access for %s to %s %s", (user, verb, resource, status) => {
  const spec = {
    user,
    groups: ["system:nodes"],
    resourceAttributes: { verb, resource, namespace: "kube-system" },
  };
  expect(create("/apis/authorization.k8s.io/v1/subjectaccessreviews", "", spec, 0)).toMatchObject({ status });
});

it("renews a Lease for the API server, annotates nodes, and names the manager in its Event", () => {
  const leases = "/apis/coordination.k8s.io/v1/leases?labelSelector=apiserver.kubernetes.io/identity";
  const [before] = items(leases);
  expect(at(before, "metadata.name")).toMatch(/^apiserver-[a-z2-7]{26}$/);
  world.run(11 * SECOND);
  expect(textIn(items(leases)[0]?.["spec"], "renewTime") > textIn(before?.["spec"], "renewTime")).toBe(true);
  expect(read("/api/v1/nodes/worker-1", "metadata.annotations")).toMatchObject({
    "node.alpha.kubernetes.io/ttl": "0",
  });
  expect(items("/api/v1/events?fieldSelector=involvedObject.name=kube-controller-manager")).toMatchObject([
    { source: { component: "kube-controller-manager" } },
  ]);
});

it("tries once to schedule a pod with a missing claim, and marks it before deletion", () => {
  create(`${CORE}/pods`, "p", {
    containers,
    volumes: [{ name: "v", persistentVolumeClaim: { claimName: "none" } }],
  });
  create("/api/v1/persistentvolumes", "other", volume("/other"));
  expect(items(`${CORE}/events?fieldSelector=involvedObject.name=p`)).toMatchObject([
    { reason: "FailedScheduling", count: 1 },
  ]);
  const [item] = recordsIn(at(serialized(world.get(`${CORE}/pods`).body), "items"));
  expect(item).toMatchObject({ status: { conditions: [{ lastProbeTime: null }] } });
  expect(item).not.toHaveProperty("kind");
  expect(remove(`${CORE}/pods/p`)).toMatchObject({
    metadata: { deletionGracePeriodSeconds: 0, generation: 2 },
  });
  expect(world.get(`${CORE}/pods/p`).status).toBe(404);
});

it("keeps apiVersion and kind on list items of custom kinds", () => {
  const list = { apiVersion: "a.b/v1", kind: "PodList", items: [{ apiVersion: "a.b/v1", kind: "Pod" }] };
  expect(serialized(list)).toEqual(list);
});

it("sets last-change-trigger-time on endpoints, and returns the Service on delete", () => {
  const times = () =>
    [CORE + "/endpoints", "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices"].map((path) =>
      at(items(path).at(-1), "metadata.annotations"),
    );
  const both = (time: unknown) =>
    [0, 1].map(() => ({ "endpoints.kubernetes.io/last-change-trigger-time": time }));
  const service = create(`${CORE}/services`, "web", { selector: { app: "web" }, ports: [{ port: 80 }] });
  expect(times()).toEqual(both(at(service, "metadata.creationTimestamp")));
  create(`${APPS}/replicasets`, "web", workload("web"), 30);
  const conditions = recordsIn(at(items(`${CORE}/pods`)[0], "status.conditions"));
  expect(times()).toEqual(both(conditions.find(({ type }) => type === "Ready")?.["lastTransitionTime"]));
  expect(remove(`${CORE}/services/web`)).toMatchObject({ kind: "Service" });
});

it("keeps a manually created VolumeAttachment", () => {
  const path = "/apis/storage.k8s.io/v1/volumeattachments";
  create("/api/v1/persistentvolumes", "any", volume("/any"));
  create(path, "own", { attacher: "a.b", nodeName: "worker-1", source: { persistentVolumeName: "none" } });
  expect(world.get(`${path}/own`).status).toBe(200);
});

it("populates the status of a ValidatingAdmissionPolicy", () => {
  const path = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies";
  const resourceRules = [
    { apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] },
  ];
  create(path, "p", { matchConstraints: { resourceRules }, validations: [{ expression: "true" }] });
  expect(read(`${path}/p`, "status")).toEqual({ observedGeneration: 1, typeChecking: {} });
});

it.each([
  ["application/xml", 406],
  ["application/*", 406],
  ["text/html, */*;q=0.8", 200],
])("responds to Accept: %s with %i", (accept, status) => {
  expect(world.request({ method: "GET", path: CORE, headers: { accept } }).status).toBe(status);
});

it("counts a deleted node in a DaemonSet until its pod is collected", () => {
  create(`${APPS}/daemonsets`, "d", workload("d"), 30);
  remove("/api/v1/nodes/worker-2");
  world.run(5 * SECOND);
  expect(read(`${APPS}/daemonsets/d`, "status.desiredNumberScheduled")).toBe(2);
  world.run(90 * SECOND);
  expect(read(`${APPS}/daemonsets/d`, "status.desiredNumberScheduled")).toBe(1);
});
