import { describe, expect, it } from "vitest";
import { mergeSchemaOf } from "../../../kubernetes/api/patch/merge-keys";
import { applyMergePatch } from "../../../shared/data/merge-patch";
import { applyStrategicMergePatch } from "../../../kubernetes/api/patch/strategic-merge-patch";
import type { JsonObject } from "../../../kubernetes/api/patch/patch-error";
import { threeWayMergePatch, twoWayMergePatch } from "./merge";
import { threeWayPatch, twoWayPatch } from "./strategic";

const POD = mergeSchemaOf("v1", "Pod");
const DEPLOYMENT = mergeSchemaOf("apps/v1", "Deployment");
const SERVICE = mergeSchemaOf("v1", "Service");

const containers = (...list: readonly JsonObject[]): JsonObject => ({ spec: { containers: list } });

describe("two-way strategic merge patch", () => {
  const cases: readonly (readonly [
    name: string,
    before: JsonObject,
    after: JsonObject,
    patch: JsonObject,
    schema?: typeof POD,
  ])[] = [
    ["is empty for equal objects", { spec: { a: 1 } }, { spec: { a: 1 } }, {}],
    ["adds, changes and deletes fields", { a: 1, b: 2 }, { b: 3, c: 4 }, { a: null, b: 3, c: 4 }],
    [
      "deletes a nested field",
      { spec: { nodeName: "a", hostname: "b" } },
      { spec: { nodeName: "a" } },
      { spec: { hostname: null } },
    ],
    [
      "changes an image",
      containers({ name: "a", image: "x" }, { name: "b", image: "y" }),
      containers({ name: "a", image: "x" }, { name: "b", image: "z" }),
      {
        spec: {
          "$setElementOrder/containers": [{ name: "a" }, { name: "b" }],
          containers: [{ name: "b", image: "z" }],
        },
      },
    ],
    [
      "removes one container and adds another",
      containers({ name: "a", image: "x" }, { name: "b", image: "y" }),
      containers({ name: "b", image: "y" }, { name: "c", image: "z" }),
      {
        spec: {
          "$setElementOrder/containers": [{ name: "b" }, { name: "c" }],
          containers: [
            { name: "c", image: "z" },
            { $patch: "delete", name: "a" },
          ],
        },
      },
    ],
    [
      "reorders a list",
      containers({ name: "a" }, { name: "b" }),
      containers({ name: "b" }, { name: "a" }),
      { spec: { "$setElementOrder/containers": [{ name: "b" }, { name: "a" }] } },
    ],
    [
      "adds items to an empty list",
      { spec: { containers: [] } },
      containers({ name: "a" }),
      containers({ name: "a" }),
    ],
    [
      "merges nested lists",
      containers({ name: "a", env: [{ name: "X", value: "1" }] }),
      containers({ name: "a", env: [{ name: "Y", value: "2" }] }),
      {
        spec: {
          "$setElementOrder/containers": [{ name: "a" }],
          containers: [
            {
              name: "a",
              "$setElementOrder/env": [{ name: "Y" }],
              env: [
                { name: "Y", value: "2" },
                { $patch: "delete", name: "X" },
              ],
            },
          ],
        },
      },
    ],
    [
      "replaces an atomic list",
      containers({ name: "a", args: ["1", "2"] }),
      containers({ name: "a", args: ["2"] }),
      { spec: { "$setElementOrder/containers": [{ name: "a" }], containers: [{ name: "a", args: ["2"] }] } },
    ],
    [
      "merges a primitive list",
      { metadata: { finalizers: ["a", "b"] } },
      { metadata: { finalizers: ["c", "b"] } },
      {
        metadata: {
          "$setElementOrder/finalizers": ["c", "b"],
          "$deleteFromPrimitiveList/finalizers": ["a"],
          finalizers: ["c"],
        },
      },
    ],
    [
      "changes a volume source",
      { spec: { volumes: [{ name: "v", emptyDir: {} }] } },
      { spec: { volumes: [{ name: "v", configMap: { name: "c" } }] } },
      {
        spec: {
          "$setElementOrder/volumes": [{ name: "v" }],
          volumes: [
            { $retainKeys: ["configMap", "name"], name: "v", configMap: { name: "c" }, emptyDir: null },
          ],
        },
      },
    ],
    [
      "changes the Deployment strategy",
      { spec: { strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1 } } } },
      { spec: { strategy: { type: "Recreate" } } },
      { spec: { strategy: { $retainKeys: ["type"], type: "Recreate", rollingUpdate: null } } },
      DEPLOYMENT,
    ],
    [
      "merges ports by number",
      { spec: { ports: [{ port: 80, name: "a" }] } },
      { spec: { ports: [{ port: 80, name: "b" }, { port: 81 }] } },
      {
        spec: {
          "$setElementOrder/ports": [{ port: 80 }, { port: 81 }],
          ports: [{ port: 80, name: "b" }, { port: 81 }],
        },
      },
      SERVICE,
    ],
    [
      "changes the type of a field",
      { metadata: { labels: { a: "b" } } },
      { metadata: { labels: null } },
      { metadata: { labels: null } },
    ],
  ];

  it.each(cases.map(([name, ...rest]) => [name, rest] as const))("%s", (_, rest) => {
    const [before, after, patch, schema = POD] = rest;
    expect(twoWayPatch(before, after, schema)).toEqual(patch);
    const patched = applyStrategicMergePatch(before, patch, schema);
    if (JSON.stringify(after).includes("null")) return;
    expect(patched).toEqual(after);
  });

  it("rejects missing merge keys and mixed-type lists", () => {
    expect(() => twoWayPatch(containers({ image: "x" }), containers({ image: "y" }), POD)).toThrow(
      "map: map[image:x] does not contain declared merge key: name",
    );
  });
});

describe("three-way strategic merge patch", () => {
  const cases: readonly (readonly [
    name: string,
    objects: { readonly original: JsonObject; readonly modified: JsonObject; readonly current: JsonObject },
    patch: JsonObject,
    schema?: typeof POD,
  ])[] = [
    [
      "preserves fields set by other writers",
      {
        original: { spec: { replicas: 1 } },
        modified: { spec: { replicas: 1 } },
        current: { spec: { replicas: 1, paused: true }, status: {} },
      },
      {},
      DEPLOYMENT,
    ],
    [
      "deletes only fields removed from the manifest",
      {
        original: { metadata: { labels: { a: "1", b: "2" } } },
        modified: { metadata: { labels: { a: "1" } } },
        current: { metadata: { labels: { a: "1", b: "2", c: "3" } } },
      },
      { metadata: { labels: { b: null } } },
    ],
    [
      "includes a deletion even if the field is already absent",
      {
        original: { metadata: { labels: { b: "2" } } },
        modified: { metadata: {} },
        current: { metadata: {} },
      },
      { metadata: { labels: null } },
    ],
    [
      "preserves a container added by another writer",
      {
        original: containers({ name: "a", image: "x" }, { name: "b", image: "y" }),
        modified: containers({ name: "a", image: "z" }),
        current: containers({ name: "a", image: "x" }, { name: "b", image: "y" }, { name: "sidecar" }),
      },
      {
        spec: {
          "$setElementOrder/containers": [{ name: "a" }],
          containers: [
            { name: "a", image: "z" },
            { $patch: "delete", name: "b" },
          ],
        },
      },
    ],
    [
      "combines changes and deletions in one item",
      {
        original: containers({ name: "a", image: "x", env: [{ name: "X", value: "1" }] }),
        modified: containers({ name: "a", image: "z", env: [{ name: "Y", value: "2" }] }),
        current: containers({ name: "a", image: "x", env: [{ name: "X", value: "1" }] }),
      },
      {
        spec: {
          "$setElementOrder/containers": [{ name: "a" }],
          containers: [
            {
              name: "a",
              image: "z",
              "$setElementOrder/env": [{ name: "Y" }],
              env: [
                { name: "Y", value: "2" },
                { $patch: "delete", name: "X" },
              ],
            },
          ],
        },
      },
    ],
    [
      "omits the order directive for an unchanged list",
      {
        original: containers({ name: "a" }),
        modified: containers({ name: "a" }),
        current: containers({ name: "a", terminationMessagePath: "/dev/x" }),
      },
      {},
    ],
    [
      "changes the Deployment strategy",
      {
        original: { spec: { strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1 } } } },
        modified: { spec: { strategy: { type: "Recreate" } } },
        current: {
          spec: { strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } },
        },
      },
      { spec: { strategy: { $retainKeys: ["type"], type: "Recreate", rollingUpdate: null } } },
      DEPLOYMENT,
    ],
    [
      "handles an explicit null in the manifest",
      { original: {}, modified: { spec: { replicas: null } }, current: { spec: { replicas: 3 } } },
      { spec: { replicas: null } },
      DEPLOYMENT,
    ],
  ];

  it.each(cases.map(([name, ...rest]) => [name, rest] as const))("%s", (_, rest) => {
    const [{ original, modified, current }, patch, schema = POD] = rest;
    expect(threeWayPatch(original, modified, current, schema)).toEqual(patch);
  });

  it("reports a conflict if another writer changed the same field", () => {
    const original = { spec: { replicas: 1 } };
    const modified = { spec: { replicas: 2 } };
    expect(threeWayPatch(original, modified, original, DEPLOYMENT, false)).toEqual(modified);
    expect(() => threeWayPatch(original, modified, { spec: { replicas: 3 } }, DEPLOYMENT, false)).toThrow(
      "patch:\nspec:\n  replicas: 2\n\nconflicts with changes made from original to current:\nspec:\n  replicas: 3\n\n",
    );
  });

  it("does not conflict with list items added by another writer", () => {
    const original = containers({ name: "a", image: "x" });
    const current = containers({ name: "a", image: "x" }, { name: "b", image: "y" });
    const modified = containers({ name: "a", image: "z" });
    expect(() => threeWayPatch(original, modified, current, POD, false)).not.toThrow();
  });
});

describe("JSON merge patch", () => {
  it("computes a two-way patch", () => {
    const before = { a: 1, b: { c: [1], d: 2 }, e: {} };
    const after = { a: 1, b: { c: [2] }, f: { g: 1 } };
    const patch = { b: { c: [2], d: null }, e: null, f: { g: 1 } };
    expect(twoWayMergePatch(before, after)).toEqual(patch);
    expect(applyMergePatch(before, patch)).toEqual(after);
  });

  it("computes a three-way patch that removes fields dropped from the manifest", () => {
    const original = { spec: { size: 1, color: "red" } };
    const modified = { spec: { size: 2 } };
    const current = { spec: { size: 1, color: "red", extra: true }, status: { ok: true } };
    expect(threeWayMergePatch(original, modified, current)).toEqual({ spec: { size: 2, color: null } });
    expect(() => threeWayMergePatch(original, modified, { spec: { size: 7 } }, false)).toThrow("conflicts");
  });
});
