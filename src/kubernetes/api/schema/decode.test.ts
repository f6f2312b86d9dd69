import { describe, expect, it } from "vitest";
import type { ApiObject } from "../types";
import { decodeObject } from "./decode";

const deployment = (spec: object): ApiObject =>
  ({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "x" }, spec }) as ApiObject;
const problem = (kind: string, obj: ApiObject): string | undefined =>
  decodeObject(obj.apiVersion ?? "v1", kind, obj).problem?.text;
const withContainer = (container: object): ApiObject =>
  deployment({ template: { spec: { containers: [container] } } });

describe("decodeObject", () => {
  it("returns a valid object unchanged", () => {
    const obj = withContainer({
      name: "c",
      image: "i",
      ports: [{ containerPort: 80 }],
      resources: { limits: { cpu: "1" } },
    });
    expect(decodeObject("apps/v1", "Deployment", obj)).toEqual({
      object: obj,
      problem: undefined,
      unknown: [],
    });
    expect(decodeObject("apps/v1", "Deployment", obj).object).toBe(obj);
  });

  it.each([
    ["2026-01-01T00:00:33.000Z", "2026-01-01T00:00:33Z"],
    ["2026-01-01T02:00:33.9+02:00", "2026-01-01T00:00:33Z"],
  ])("normalizes the time %s like Go", (input, stored) => {
    const obj = { ...deployment({}), metadata: { creationTimestamp: input } };
    expect(decodeObject("apps/v1", "Deployment", obj).object.metadata.creationTimestamp).toBe(stored);
  });

  it.each<[ApiObject, string]>([
    [
      deployment({ replicas: "3" }),
      "json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32",
    ],
    [
      deployment({ replicas: 1.5 }),
      "json: cannot unmarshal number 1.5 into Go struct field DeploymentSpec.spec.replicas of type int32",
    ],
    [
      deployment({ selector: [] }),
      "json: cannot unmarshal array into Go struct field DeploymentSpec.spec.selector of type v1.LabelSelector",
    ],
    [
      deployment({ template: { spec: { containers: {} } } }),
      "json: cannot unmarshal object into Go struct field PodSpec.spec.template.spec.containers of type []v1.Container",
    ],
    [
      withContainer({ name: 5 }),
      "json: cannot unmarshal number into Go struct field Container.spec.template.spec.containers.name of type string",
    ],
    [
      withContainer({ env: [{ name: "A", value: true }] }),
      "json: cannot unmarshal bool into Go struct field EnvVar.spec.template.spec.containers.env.value of type string",
    ],
    [
      deployment({ replicas: 3_000_000_000 }),
      "json: cannot unmarshal number 3000000000 into Go struct field DeploymentSpec.spec.replicas of type int32",
    ],
    [
      withContainer({ imagePullPolicy: 5 }),
      "Container.spec.template.spec.containers.imagePullPolicy of type v1.PullPolicy",
    ],
    [withContainer({ image: 5 }), "Container.spec.template.spec.containers.image of type string"],
    [
      withContainer({ ports: [5] }),
      "number into Go struct field Container.spec.template.spec.containers.ports of type v1.ContainerPort",
    ],
    [
      withContainer({ resources: { limits: { cpu: "much" } } }),
      "quantities must match the regular expression",
    ],
    [
      { ...deployment({}), metadata: "x" } as never,
      "json: cannot unmarshal string into Go struct field Deployment.metadata of type v1.ObjectMeta",
    ],
    [
      { ...deployment({}), metadata: { labels: { a: 1 } } } as never,
      "cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type string",
    ],
    [
      { ...deployment({}), metadata: { creationTimestamp: "now" } },
      'parsing time "now" as "2006-01-02T15:04:05Z07:00": cannot parse "now" as "2006"',
    ],
  ])("rejects %j", (obj, message) => {
    const text = problem("Deployment", obj);
    expect(text).toContain(message);
  });

  it("accepts base64 with line breaks", () => {
    const secret = {
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: "s" },
      data: { a: "aGVs\r\nbG8=\n" },
    };
    expect(decodeObject("v1", "Secret", secret)).toMatchObject({ object: { data: { a: "aGVsbG8=" } } });
  });

  it("rejects invalid base64", () => {
    const secret = (data: unknown): ApiObject =>
      ({ apiVersion: "v1", kind: "Secret", metadata: {}, data }) as ApiObject;
    expect(problem("Secret", secret({ a: "aGk=" }))).toBeUndefined();
    expect(problem("Secret", secret({ a: "h!" }))).toContain("illegal base64 data at input byte 1");
  });

  it("drops nulls and unknown fields at any depth, without mutating the input", () => {
    const obj = Object.freeze({
      ...deployment({ replicas: null, unknown: { deep: [{ a: null, b: 1 }] } }),
      metadata: Object.freeze({ name: "x", creationTimestamp: null, labels: null, annotations: { a: null } }),
      status: null,
    }) as unknown as ApiObject;
    expect(decodeObject("apps/v1", "Deployment", obj).object).toEqual({
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "x", annotations: { a: "" } },
      spec: {},
    });
    expect("status" in obj).toBe(true);
  });

  it("drops zero values, except in pointer fields", () => {
    const container = { name: "", image: "", imagePullPolicy: "", args: [], env: [{ name: "A", value: "" }] };
    const obj = deployment({
      replicas: 0,
      paused: false,
      minReadySeconds: 0,
      strategy: { type: "" },
      template: {
        metadata: { labels: {} },
        spec: { automountServiceAccountToken: false, containers: [container] },
      },
    });
    expect(decodeObject("apps/v1", "Deployment", obj).object).toEqual(
      deployment({
        replicas: 0,
        strategy: {},
        template: {
          metadata: {},
          spec: { automountServiceAccountToken: false, containers: [{ name: "", env: [{ name: "A" }] }] },
        },
      }),
    );
  });

  it.each([
    [1, "1"],
    [0.5, "500m"],
    ["0.5", "500m"],
    ["1024Mi", "1Gi"],
    [1_073_741_824, "1073741824"],
  ])("stores the quantity %j as %s", (input, stored) => {
    const { object } = decodeObject(
      "apps/v1",
      "Deployment",
      withContainer({ resources: { limits: { x: input } } }),
    );
    expect(object).toEqual(withContainer({ resources: { limits: { x: stored } } }));
  });

  it("converts nulls in lists to zero values", () => {
    const obj = withContainer({ name: "c", command: ["a", null], ports: [null] });
    expect(decodeObject("apps/v1", "Deployment", obj).object).toEqual(
      withContainer({ name: "c", command: ["a", ""], ports: [{}] }),
    );
  });

  it("reports unknown field paths in input order", () => {
    const obj = {
      ...withContainer({ name: "c", imag: "i", env: [{ name: "A" }, { name: "B", valu: "x" }] }),
      metadata: { name: "x", label: {} },
      extra: 1,
    } as unknown as ApiObject;
    expect(decodeObject("apps/v1", "Deployment", obj).unknown).toEqual([
      "metadata.label",
      "spec.template.spec.containers[0].imag",
      "spec.template.spec.containers[0].env[1].valu",
      "extra",
    ]);
  });

  it("preserves RawExtension content", () => {
    const data = { a: null, list: [null, 1] };
    const obj = { apiVersion: "apps/v1", kind: "ControllerRevision", metadata: {}, revision: 1, data };
    expect(decodeObject("apps/v1", "ControllerRevision", obj as unknown as ApiObject).object).toBe(obj);
  });

  it("handles keys named like Object.prototype properties", () => {
    const obj = deployment({ constructor: { a: 1 }, toString: "x" });
    const { problem: wrong, unknown } = decodeObject("apps/v1", "Deployment", obj);
    expect([wrong, unknown]).toEqual([undefined, ["spec.constructor", "spec.toString"]]);
  });

  it("rejects excessive nesting", () => {
    let deep: object = {};
    for (let i = 0; i < 5000; i++) deep = { deep };
    const obj = { apiVersion: "apps/v1", kind: "ControllerRevision", metadata: {}, data: deep };
    expect(problem("ControllerRevision", obj as unknown as ApiObject)).toContain("exceeded max depth");
  });
});
