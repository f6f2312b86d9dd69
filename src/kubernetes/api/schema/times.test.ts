import { describe, expect, it } from "vitest";
import { withTimes, withTimesInPatch } from "./times";

const T = "2026-01-01T00:00:10Z";
/** Marks the times that are changed. */
const mark = (time: string): string => `<${time}>`;
const MARKED = mark(T);
const META = { name: "a", creationTimestamp: T, labels: { at: T }, annotations: { "x.io/at": T } };
const MARKED_META = { ...META, creationTimestamp: MARKED };

describe("withTimes", () => {
  it("rewrites Time fields at any depth, but no other strings", () => {
    const pod = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { ...META, managedFields: [{ manager: T, time: T }] },
      spec: { containers: [{ name: "c", env: [{ name: "AT", value: T }], args: [T] }] },
      status: {
        startTime: T,
        message: T,
        conditions: [{ type: "Ready", lastTransitionTime: T, message: T }, null],
        containerStatuses: [{ name: "c", state: { running: { startedAt: T } } }],
      },
    };
    expect(withTimes(pod, mark)).toEqual({
      ...pod,
      metadata: { ...MARKED_META, managedFields: [{ manager: T, time: MARKED }] },
      status: {
        startTime: MARKED,
        message: T,
        conditions: [{ type: "Ready", lastTransitionTime: MARKED, message: T }, null],
        containerStatuses: [{ name: "c", state: { running: { startedAt: MARKED } } }],
      },
    });
  });

  it.each<[string, object, object]>([
    ["a map of times", { disruptedPods: { [T]: T } }, { disruptedPods: { [T]: MARKED } }],
    ["a mistyped value", { disruptedPods: 5 }, { disruptedPods: 5 }],
  ])("handles %s", (_what, status, expected) => {
    const budget = { apiVersion: "policy/v1", kind: "PodDisruptionBudget", status };
    expect(withTimes(budget, mark)).toEqual({ ...budget, status: expected });
  });

  it("rewrites conditions of custom resources, including nested Gateway API conditions", () => {
    const status = (time: string): object => {
      const conditions = [{ type: "Accepted", lastTransitionTime: time, message: T }];
      return { at: T, conditions, parents: [{ conditions, name: T }], listeners: [{ conditions }] };
    };
    const route = { apiVersion: "gateway.networking.k8s.io/v1", kind: "HTTPRoute" };
    expect(withTimes({ ...route, status: status(T) }, mark)).toEqual({ ...route, status: status(MARKED) });
  });

  it("leaves custom fields unchanged", () => {
    const own = { apiVersion: "x.io/v1", kind: "Menu", metadata: META, spec: { at: T }, items: [{ at: T }] };
    expect(withTimes(own, mark)).toEqual({ ...own, metadata: MARKED_META });
    const list = { apiVersion: "x.io/v1", kind: "MenuList", metadata: {}, items: [own] };
    expect(withTimes(list, mark)).toEqual({ ...list, items: [{ ...own, metadata: MARKED_META }] });
  });

  it("recurses into lists and tables", () => {
    const data = { at: T };
    const map = { apiVersion: "v1", kind: "ConfigMap", metadata: META, data };
    const marked = { ...map, metadata: MARKED_META };
    expect(
      withTimes({ apiVersion: "v1", kind: "ConfigMapList", items: [{ metadata: META, data }] }, mark),
    ).toEqual({
      apiVersion: "v1",
      kind: "ConfigMapList",
      items: [{ metadata: MARKED_META, data }],
    });
    const table = (object: object) => ({
      apiVersion: "meta.k8s.io/v1",
      kind: "Table",
      rows: [{ cells: [T], object }, { cells: [T] }],
    });
    expect(withTimes(table(map), mark)).toEqual(table(marked));
  });

  it("returns the same object if it has no timestamps", () => {
    const map = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" }, data: { at: T } };
    expect(withTimes(map, mark)).toBe(map);
    expect(withTimes(T, mark)).toBe(T);
    expect(withTimes(null, mark)).toBe(null);
  });

  it("uses the supplied type for an object without apiVersion and kind", () => {
    const type = { apiVersion: "coordination.k8s.io/v1", kind: "Lease" };
    expect(withTimes({ spec: { renewTime: T, holderIdentity: T } }, mark, type)).toEqual({
      spec: { renewTime: MARKED, holderIdentity: T },
    });
  });
});

it("rewrites timestamps in a JSON patch", () => {
  const patch = [
    { op: "add", path: "/spec/taints/-", value: { key: T, timeAdded: T } },
    { op: "replace", path: "/spec/taints/0/timeAdded", value: T },
    { op: "add", path: "/metadata/annotations/creationTimestamp", value: T },
    { op: "test", path: "", value: { metadata: META } },
    { op: "remove", path: "/nothing/here" },
    null,
  ];
  expect(withTimesInPatch(patch, mark, { apiVersion: "v1", kind: "Node" })).toEqual([
    { op: "add", path: "/spec/taints/-", value: { key: T, timeAdded: MARKED } },
    { op: "replace", path: "/spec/taints/0/timeAdded", value: MARKED },
    { op: "add", path: "/metadata/annotations/creationTimestamp", value: T },
    { op: "test", path: "", value: { metadata: MARKED_META } },
    { op: "remove", path: "/nothing/here" },
    null,
  ]);
});
