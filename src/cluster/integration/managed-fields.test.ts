import { beforeAll, describe, expect, it } from "vitest";
import { compareText } from "../../shared/text/compare";
import { describePath } from "../../kubernetes/api/fields/conflict";
import { pathsOf, union, type MaybeSet } from "../../kubernetes/api/fields/field-set";
import { fromFieldsV1, isFieldsV1, toFieldsV1 } from "../../kubernetes/api/fields/fields-v1";
import { managersOf } from "../../kubernetes/api/fields/managers";
import { fieldsOf } from "../../kubernetes/api/fields/own";
import { owned } from "../../kubernetes/api/fields/track";
import { resources } from "../../kubernetes/api/registry";
import { shapeOf } from "../../kubernetes/api/schema/shapes";
import type { ApiList, ApiObject } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const objects: ApiObject[] = [];

/** Collect all objects of a cluster after pods were created and deleted. */
beforeAll(() => {
  const world = new ClusterHarness({ traffic: 5 });
  world.scale("web", 5);
  world.run(40 * SECOND);
  world.scale("web", 2);
  world.run(40 * SECOND);
  for (const def of resources) {
    if (def.virtual || def.conversion !== undefined || !def.verbs.includes("list")) continue;
    const path = `${def.group === "" ? "/api/v1" : `/apis/${def.apiVersion}`}/${def.resource}`;
    const { items } = world.get(path).body as ApiList;
    for (const item of items) objects.push({ ...item, apiVersion: def.apiVersion, kind: def.kind });
  }
});

function ownedBy(object: ApiObject): string[] {
  let all: MaybeSet;
  for (const { fieldsV1 } of managersOf(object)) all = union(all, fromFieldsV1(fieldsV1));
  return pathsOf(all).map(describePath);
}

/** An object's leaf field paths, and all paths including their ancestors. */
function fieldPathsOf(object: ApiObject): { leaves: string[]; all: Set<string> } {
  const paths = pathsOf(owned(fieldsOf(object, shapeOf(object.apiVersion, object.kind))));
  const all = new Set<string>();
  for (const path of paths) for (let n = 1; n <= path.length; n++) all.add(describePath(path.slice(0, n)));
  return { leaves: paths.map(describePath), all };
}

/** Fields, by kind, set by strategies, admission, bindings or allocators instead of by a client. */
const SERVER_SET_FIELDS: Readonly<Record<string, RegExp>> = {
  Namespace: /^\.spec\.finalizers|^\.status/,
  // A Node is created with its status, but a write to the main resource does not own status fields.
  Node: /^\.status/,
  Pod: new RegExp(
    [
      "^\\.spec\\.(nodeName|preemptionPolicy|priority|serviceAccount|tolerations)",
      'kube-api-access-|serviceaccount"\\]',
      "PodScheduled|^\\.status\\.qosClass",
    ].join("|"),
  ),
  Service: /^\.spec\.(clusterIP|ipFamil|ports\[.*\.nodePort)|^\.status\.loadBalancer$/,
  Deployment: /^\.status$/,
  DaemonSet: /template\.generation$|^\.status\.numberMisscheduled$/,
  PriorityLevelConfiguration: /^\.status$/,
};

describe("managedFields after scaling up and down", () => {
  it("every entry is in the server's canonical form", () => {
    expect(objects.length).toBeGreaterThan(250);
    for (const object of objects) {
      const entries = managersOf(object);
      for (const { fieldsV1, fieldsType, manager, time, apiVersion } of entries) {
        expect(isFieldsV1(fieldsV1)).toBe(true);
        const text = JSON.stringify(fieldsV1);
        expect(JSON.stringify(toFieldsV1(fromFieldsV1(JSON.parse(text))))).toBe(text);
        expect({ fieldsType, apiVersion }).toEqual({ fieldsType: "FieldsV1", apiVersion: object.apiVersion });
        expect(manager).toMatch(/^[a-z0-9-]+$/);
        expect(time).toMatch(/Z$/);
      }
    }
  });

  it("every owned field exists, and every client-written field has an owner", () => {
    const foreign: string[] = [];
    const unowned: string[] = [];
    for (const object of objects) {
      const mine = ownedBy(object);
      const { leaves, all } = fieldPathsOf(object);
      const is = new Set(mine);
      const servers = SERVER_SET_FIELDS[object.kind];
      for (const path of mine) if (!all.has(path)) foreign.push(`${object.kind} ${path}`);
      for (const path of leaves) {
        if (!is.has(path) && servers?.test(path) !== true) unowned.push(`${object.kind} ${path}`);
      }
    }
    expect(foreign).toEqual([]);
    expect(unowned).toEqual([]);
  });

  it("managers are named after their components", () => {
    const names = new Set<string>();
    for (const object of objects) for (const { manager = "" } of managersOf(object)) names.add(manager);
    expect([...names].toSorted(compareText)).toEqual([
      "api-priority-and-fairness-config-consumer-v1",
      "api-priority-and-fairness-config-producer-v1",
      "cloud-controller-manager",
      "clusterrole-aggregation-controller",
      "helm",
      "kube-apiserver",
      "kube-controller-manager",
      "kube-proxy",
      "kube-scheduler",
      "kubectl",
      "kubelet",
    ]);
  });

  it("pods from one template share the same fieldsV1 object", () => {
    const created = objects
      .filter(({ kind, metadata }) => kind === "Pod" && metadata.labels?.["app"] === "web")
      .map((pod) => managersOf(pod).find(({ subresource }) => subresource === undefined)?.fieldsV1);
    expect(created).toHaveLength(2);
    expect(created[0]).toBe(created[1]);
  });
});
