import { describe, expect, it } from "vitest";
import type { ApiObject, Node } from "../api/types";
import { MERGE } from "../../testing/harness/api-samples";
import { ApiWorld } from "../../testing/harness/api-world";

const CORE = "/api/v1/namespaces/default";
const POD = { containers: [{ name: "c", image: "nginx:1" }], restartPolicy: "Never" };
const WORKLOAD = {
  selector: { matchLabels: { app: "x" } },
  template: { metadata: { labels: { app: "x" } }, spec: { containers: POD.containers } },
};
const CLAIM = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };

describe("Go zero values and omitempty", () => {
  const world = new ApiWorld();

  it.each<[string, string, object, object]>([
    [
      "a Job's template",
      "/apis/batch/v1/namespaces/default/cronjobs",
      { spec: { schedule: "* * * * *", jobTemplate: { spec: { template: { spec: POD } } } } },
      { spec: { jobTemplate: { metadata: {}, spec: { template: { metadata: {} } } } } },
    ],
    ["a pod's template", `${CORE}/podtemplates`, { template: { spec: POD } }, { template: { metadata: {} } }],
    [
      "an event",
      `${CORE}/events`,
      { involvedObject: { kind: "Pod", name: "p", namespace: "default" } },
      { source: {}, reportingComponent: "", reportingInstance: "" },
    ],
    ["a Service", `${CORE}/services`, { spec: { ports: [{ port: 1 }] } }, { status: { loadBalancer: {} } }],
    ["a claim", `${CORE}/persistentvolumeclaims`, { spec: CLAIM }, { status: { phase: "Pending" } }],
    [
      "a policy",
      "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies",
      { spec: {} },
      { spec: { podSelector: {} } },
    ],
  ])("%s", (_what, path, body, expected) => {
    const made = world.create(path, { metadata: { name: "zero" }, ...body });
    expect(made.status).toBe(201);
    expect(made.body).toMatchObject(expected);
    const before = (made.body as ApiObject).metadata.resourceVersion;
    // Setting the same values explicitly is a no-op.
    const headers = MERGE;
    const again = world.request("PATCH", `${path}/zero`, { headers, body: expected });
    expect((again.body as ApiObject).metadata.resourceVersion).toBe(before);
  });

  it("omits empty maps and lists in metadata", () => {
    const metadata = { name: "meta", labels: {}, annotations: {}, ownerReferences: [], finalizers: [] };
    const made = world.create(`${CORE}/configmaps`, { metadata }).body as ApiObject;
    for (const name of Object.keys(metadata).slice(1)) expect(made.metadata).not.toHaveProperty(name);
    const change = (op: string, value?: string) =>
      world.request("PATCH", `${CORE}/configmaps/meta`, {
        headers: MERGE,
        body: { metadata: { labels: { [op]: value ?? null } } },
      }).body as ApiObject;
    expect(change("a", "b").metadata.labels).toEqual({ a: "b" });
    expect(change("a").metadata).not.toHaveProperty("labels");
  });

  it("omits a node's empty taint list", () => {
    world.create("/api/v1/nodes", { metadata: { name: "n" } });
    const headers = MERGE;
    const { body } = world.request("PATCH", "/api/v1/nodes/n", { headers, body: { spec: { taints: [] } } });
    expect(body).toMatchObject({ kind: "Node", spec: {} });
    expect((body as Node).spec).not.toHaveProperty("taints");
  });

  it.each<[string, string, object, object]>([
    [
      "a pod",
      `${CORE}/pods`,
      {
        spec: {
          ...POD,
          restartPolicy: "",
          dnsPolicy: "",
          containers: [
            { ...POD.containers[0], imagePullPolicy: "", ports: [{ containerPort: 1, protocol: "" }] },
          ],
        },
      },
      {
        spec: {
          restartPolicy: "Always",
          dnsPolicy: "ClusterFirst",
          containers: [{ imagePullPolicy: "IfNotPresent", ports: [{ containerPort: 1, protocol: "TCP" }] }],
        },
      },
    ],
    [
      "a Service",
      `${CORE}/services`,
      {
        spec: {
          type: "",
          sessionAffinity: "",
          externalTrafficPolicy: "",
          ports: [{ port: 1, protocol: "" }],
        },
      },
      { spec: { type: "ClusterIP", sessionAffinity: "None", ports: [{ port: 1, protocol: "TCP" }] } },
    ],
    [
      "a StatefulSet",
      "/apis/apps/v1/namespaces/default/statefulsets",
      { spec: { podManagementPolicy: "", updateStrategy: { type: "" }, ...WORKLOAD } },
      { spec: { podManagementPolicy: "OrderedReady", updateStrategy: { type: "RollingUpdate" } } },
    ],
    [
      "a Deployment",
      "/apis/apps/v1/namespaces/default/deployments",
      { spec: { strategy: { type: "" }, ...WORKLOAD } },
      { spec: { strategy: { type: "RollingUpdate" } } },
    ],
    [
      "a CronJob",
      "/apis/batch/v1/namespaces/default/cronjobs",
      {
        spec: {
          schedule: "* * * * *",
          concurrencyPolicy: "",
          jobTemplate: { spec: { template: { spec: POD } } },
        },
      },
      { spec: { concurrencyPolicy: "Allow" } },
    ],
  ])("defaults empty string fields of %s, as rendered by Helm charts", (_what, path, body, expected) => {
    world.create(`${CORE}/serviceaccounts`, { metadata: { name: "default" } });
    expect(world.create(path, { metadata: { name: "blank" }, ...body }).body).toMatchObject(expected);
  });
});

describe("numeric quantities are converted to strings", () => {
  const world = new ApiWorld();

  it.each<[string, string, object, object]>([
    [
      "limits of containers",
      "limitranges",
      { spec: { limits: [{ type: "Container", default: { cpu: 1 }, defaultRequest: { cpu: 0.5 } }] } },
      { spec: { limits: [{ default: { cpu: "1" }, defaultRequest: { cpu: "500m" } }] } },
    ],
    [
      "PVC requests",
      "persistentvolumeclaims",
      { spec: { ...CLAIM, resources: { requests: { storage: 1_073_741_824 } } } },
      { spec: { resources: { requests: { storage: "1073741824" } } } },
    ],
    [
      "quotas",
      "resourcequotas",
      { spec: { hard: { pods: 4, cpu: 0.1 } } },
      { spec: { hard: { pods: "4", cpu: "100m" } } },
    ],
  ])("%s", (_what, resource, body, expected) => {
    const made = world.create(`${CORE}/${resource}`, { metadata: { name: "numbers" }, ...body });
    expect([made.status, made.body]).toMatchObject([201, expected]);
  });

  it("autoscaler targets", () => {
    const target = { type: "AverageValue", averageValue: 10 };
    const pods = { metric: { name: "waiting" }, target };
    const scaleTargetRef = { apiVersion: "apps/v1", kind: "Deployment", name: "x" };
    const spec = { maxReplicas: 3, scaleTargetRef, metrics: [{ type: "Pods", pods }] };
    const path = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";
    expect(world.create(path, { metadata: { name: "x" }, spec }).body).toMatchObject({
      spec: { metrics: [{ pods: { target: { averageValue: "10" } } }] },
    });
  });
});
