/** Checks that stored objects and error messages match upstream, in cases that the recorded requests do not cover. */
import { expect, it } from "vitest";
import { MERGE } from "../../testing/harness/api-samples";
import { ApiWorld } from "../../testing/harness/api-world";

const world = new ApiWorld();
const IN = "namespaces/default";
const TEMPLATES = `/api/v1/${IN}/podtemplates`;
const labels = { app: "a" };
const container = { name: "a", image: "a" };
const template = { metadata: { labels }, spec: { containers: [container] } };
const workload = { spec: { selector: { matchLabels: labels }, template } };
const create = (path: string, name: string, body: object): unknown =>
  world.create(path, { metadata: { name }, ...body }).body;
const patch = (path: string, body: object, query = {}): unknown =>
  world.request("PATCH", path, { body, query, headers: MERGE }).body;

it.each<[string, object, object, (number | undefined)[]]>([
  [`/apis/apps/v1/${IN}/deployments`, workload, { spec: { replicas: 2 } }, [1, 2, 2]],
  [`/apis/apps/v1/${IN}/replicasets`, workload, { spec: { replicas: 2 } }, [1, 1, 2]],
  [TEMPLATES, { template }, { template: { spec: { hostname: "a" } } }, [1, 1, 2]],
  [`/apis/discovery.k8s.io/v1/${IN}/endpointslices`, { addressType: "IPv4" }, { ports: [{}] }, [2, 1, 2]],
  ["/apis/scheduling.k8s.io/v1/priorityclasses", {}, { description: "a" }, [1, 1, 1]],
  ["/apis/storage.k8s.io/v1/csidrivers", {}, { spec: { podInfoOnMount: true } }, [undefined, undefined, 1]],
])(
  "tracks the generation of %s across label, annotation and spec changes",
  (path, body, change, expected) => {
    create(path, "counted", body);
    for (const [i, one] of [
      { metadata: { labels } },
      { metadata: { annotations: labels } },
      change,
    ].entries()) {
      const changed = patch(`${path}/counted`, one, { dryRun: "All" });
      expect(changed).toHaveProperty("metadata.name", "counted");
      if (expected[i] === undefined) expect(changed).not.toHaveProperty("metadata.generation");
      else expect(changed).toHaveProperty("metadata.generation", expected[i]);
    }
  },
);

it("drops disabled feature-gated fields without reporting them as unknown", () => {
  const spec = {
    containers: [{ ...container, lifecycle: { stopSignal: "SIGUSR1" } }],
    volumes: [{ name: "v", projected: { sources: [{ clusterTrustBundle: {} }, { podCertificate: {} }] } }],
    schedulingGroup: { podGroupName: "a" },
  };
  const sent = { metadata: { name: "gated" }, template: { spec } };
  const { status, body } = world.create(TEMPLATES, sent, { query: { fieldValidation: "Strict" } });
  expect(status).toBe(201);
  expect(JSON.stringify(body)).not.toMatch(/lifecycle|clusterTrustBundle|podCertificate|schedulingGroup/);
});

it("fills each of podCIDR and podCIDRs from the other", () => {
  const spec = { podCIDR: "10.244.9.0/24", podCIDRs: ["10.244.9.0/24"] };
  expect(create("/api/v1/nodes", "a", { spec: { podCIDR: spec.podCIDR } })).toMatchObject({ spec });
  expect(create("/api/v1/nodes", "b", { spec: { podCIDRs: spec.podCIDRs } })).toMatchObject({ spec });
});

it("generates a unique name for each unnamed LimitRange", () => {
  expect([1, 2].map(() => world.create(`/api/v1/${IN}/limitranges`, {}).status)).toEqual([201, 201]);
});

it("accepts a webhook match condition that uses unsimulated CEL functions", () => {
  const expression = "!authorizer.group('apps').resource('deployments').check('get').allowed()";
  const hook = { name: "a.b.c", sideEffects: "None", admissionReviewVersions: ["v1"] };
  const webhooks = [
    { ...hook, clientConfig: { url: "https://hook.invalid" }, matchConditions: [{ name: "a", expression }] },
  ];
  const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
  expect(create(path, "a", { webhooks })).toMatchObject({ webhooks });
});

it.each([
  [{ resources: { limits: [] } }, "v1.ResourceList"],
  [{ securityContext: { capabilities: { add: {} } } }, "[]v1.Capability"],
  [{ securityContext: { capabilities: { add: [1] } } }, "v1.Capability"],
])("reports the Go type for %j", (wrong, type) => {
  const refusal = create(TEMPLATES, "wrong", { template: { spec: { containers: [wrong] } } });
  expect(refusal).toHaveProperty("message", expect.stringContaining(`of type ${type}`));
});

it("prints an invalid value with Go field names", () => {
  const path = `/apis/rbac.authorization.k8s.io/v1/${IN}/rolebindings`;
  create(path, "a", { roleRef: { kind: "Role", name: "a" } });
  expect(patch(`${path}/a`, { roleRef: { name: "b" } })).toHaveProperty(
    "message",
    expect.stringContaining(
      '{"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"b"}: cannot change',
    ),
  );
});

it("skips CEL rules after a type error, and reports that they were skipped", () => {
  const size = { type: "integer", minimum: 1, "x-kubernetes-validations": [{ rule: "self > 5" }] };
  const schema = { openAPIV3Schema: { type: "object", properties: { size } } };
  const versions = [{ name: "v1", served: true, storage: true, schema }];
  const spec = { group: "a.io", scope: "Cluster", names: { plural: "things", kind: "Thing" }, versions };
  create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "things.a.io", { spec });
  world.until(() => world.get("/apis/a.io/v1/things").status === 200, 30_000_000);
  const responseFor = (size: unknown): string =>
    JSON.stringify(create("/apis/a.io/v1/things", "a", { size }));
  expect(responseFor("big")).toContain("<nil>: Invalid value: null: some validation rules were not checked");
  expect(responseFor(0)).toMatch(/greater than or equal to 1.*failed rule: self > 5/);
});
