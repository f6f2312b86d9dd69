import { describe, expect, it } from "vitest";
import { FAULT_VARIABLES } from "../../shared/contracts/controller";
import { controllerManifests } from "../../shared/kubernetes/controller-manifests";
import { findKind } from "../../kubernetes/api/registry";
import { resourcePath } from "../../kubernetes/client/rest-client";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { controllerActivityOf, type Reconcile } from "./activity";

const NOTES = "/apis/example.com/v1/namespaces/default/notes";
const CORE = "/api/v1/namespaces/default";
const DEFINITION = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "notes.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Note", plural: "notes" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } },
      },
    ],
  },
};

/** Runs a controller for the Note `a`. The body starts on line 4. */
function start(body: string, { env = {}, watch = '{ for: "Note", owns: ["Secret"] }', replicas = 1 } = {}) {
  const source = `export const watch = ${watch};
    export async function reconcile({ name }, k8s) {
    const note = await k8s.get("Note", name);
    ${body} }`;
  const harness = new ClusterHarness({ masters: 1, workers: 1, cloud: false, workload: "none" });
  const post = (path: string, object: object) =>
    expect(harness.request({ method: "POST", path, body: object })).toMatchObject({ status: 201 });
  const { instances, observers } = controllerActivityOf(harness.cluster.kernel);
  const reconciles: Reconcile[] = [];
  observers.add((reconcile) => reconciles.push(reconcile));
  for (const object of [DEFINITION, ...controllerManifests(source, { env, replicas })])
    post(resourcePath(findKind(object.apiVersion, object.kind)!, "default"), object);
  post(NOTES, { apiVersion: "example.com/v1", kind: "Note", metadata: { name: "a" } });
  harness.run(15 * SECOND);
  const writes = () =>
    reconciles.flatMap(({ calls }) => calls).filter(({ result }) => result.type !== "read");
  const output = () => instances[0]!.output.map(({ text }) => text);
  const log = () => JSON.stringify(harness.get(`${CORE}/pods/${instances[0]!.pod.split("/")[1]}/log`));
  return { harness, post, instances, reconciles, writes, output, log };
}

const CREATE =
  'await k8s.create({ kind: "Secret", metadata: { generateName: "s-", ownerReferences: [k8s.ownerRef(note)] } });';
const KEEP_ONE = `if (note && (await k8s.list("Secret", { owner: note })).length === 0) ${CREATE}`;

describe("the API", () => {
  it("reconciles on changes and deletions of the object and of those it owns", () => {
    const { harness, writes, log } = start(`${KEEP_ONE} console.log("exists:", !!note);`);
    expect(writes()).toMatchObject([
      { method: "create", line: 4, namespace: "default", result: { type: "written" } },
    ]);
    harness.request({ method: "DELETE", path: `${CORE}/secrets/${writes()[0]!.name}` });
    harness.run(SECOND);
    expect(writes()).toHaveLength(2);
    harness.request({ method: "DELETE", path: `${NOTES}/a` });
    harness.run(SECOND);
    expect(log()).toContain("exists: false");
  });

  it("sends each kind of write, and throws the Status of a failure", () => {
    const { harness, output } = start(`if (note.status) return;
      const report = (error) => console.log(error.code, error.reason);
      await k8s.patchStatus(note, { done: true });
      await k8s.update(note).catch(report);
      await k8s.update({ ...(await k8s.patch(note, { x: 1 })), y: 2 });
      const spec = { schedulerName: "mine", containers: [{ name: "c", image: "kubarium/web" }] };
      const pod = { kind: "Pod", metadata: { name }, spec };
      await k8s.bind(await k8s.create(pod), "worker-1");
      await k8s.create(pod).catch(report);
      await k8s.delete(await k8s.create({ kind: "Namespace", metadata: { name } }));
      await k8s.delete({ kind: "Secret", metadata: { name } }).catch(report);
      await k8s.create({ ...pod, spec: { containers: 5 } }).catch(report);
      await k8s.create({ ...pod, kind: "pods" }).catch(console.log);`);
    expect(output()).toEqual([
      "409 Conflict",
      "409 AlreadyExists",
      "404 NotFound",
      "400 BadRequest",
      'Error: no matches for kind "pods". Did you mean "Pod" (v1)?',
    ]);
    expect(harness.get(`${NOTES}/a`)).toMatchObject({ body: { x: 1, y: 2, status: { done: true } } });
    expect(harness.get(`${CORE}/pods/a`)).toMatchObject({ body: { spec: { nodeName: "worker-1" } } });
  });

  it("filters and sorts lists, and enqueues all keys for a kind that it reads", () => {
    const body = `const all = await k8s.list("Secret", { namespace: "*", labels: { a: "b" } });
      console.log(all.map((one) => one.kind + one.metadata.name), k8s.list("Secret").length);`;
    const { harness, post, output } = start(body, { watch: '{ for: "Note", reads: ["Secret"] }' });
    for (const entry of ["kube-system 1 b", "default 3 b", "default 2 b", "default 4 c"]) {
      const [namespace, name, a] = entry.split(" ");
      post(`/api/v1/namespaces/${namespace}/secrets`, { metadata: { name, labels: { a } } });
    }
    harness.run(SECOND);
    expect(output().at(-1)).toBe('["Secret2","Secret3","Secret1"] 3');
  });

  it("names the mistake in a call's arguments", () => {
    const mistakes = {
      'list("Pod")': '"Pod" is not watched',
      'list("Secret", { owner: undefined })': "expected an owner",
      'list("Secret", { label: {} })': 'unknown option "label"',
      'list("Secret", { labels: { a: true } })': 'a string for the label "a"',
      'get("Secret", name, "default")': "expected the options",
      'delete("Secret", name)': "expected an object with kind and metadata",
      'delete({ kind: "Secret", metadata: {} })': "expected metadata.name",
      'delete({ kind: "Secret", metadata: { name: "a/b" } })': "expected a valid metadata.name",
      'create({ kind: "Secret", metadata: { name, namespace: note } })': "the name of a namespace",
      'bind({ kind: "Pod", metadata: { name } }, note)': "the name of a node",
    };
    const { output } = start(
      Object.keys(mistakes)
        .map((call) => `try { await k8s.${call}; } catch (error) { console.log(error); }`)
        .join(""),
    );
    expect(output()).toEqual(Object.values(mistakes).map((text) => expect.stringContaining(text)));
  });

  it("reports a call that spans lines, and its failure, at its first line", () => {
    const { writes, instances } = start(`await k8s.create({
      kind: "Secret",
      metadata: { ownerReferences: [k8s.ownerRef(note)] },
      data: note.data,
    });`);
    expect(writes()[0]).toMatchObject({ line: 4 });
    expect(instances[0]!.problem).toMatchObject({ line: 4, reason: "Invalid" });
  });

  it("retries a throw with back-off, and honors requeueAfter", () => {
    const { reconciles, instances, log } = start(
      'if ((globalThis.n = (globalThis.n ?? 0) + 1) < 4) throw new Error("no"); return { requeueAfter: 2 };',
    );
    const gaps = reconciles.slice(1, 5).map(({ at }, i) => (at - reconciles[i]!.at) / 1000);
    expect(gaps).toEqual([10, 15, 25, 2005]);
    expect(log()).toContain("controller.js:4: Error: no");
    expect(instances).toMatchObject([{ problem: undefined }]);
  });
});

describe("fatal problems", () => {
  it.each([
    ["(", undefined, "syntax", 4],
    ["", '{ for: "Nope" }', "unknown-kind", 1],
    ["", '{ for: "Binding" }', "unknown-kind", 1],
    ["", '{ for: "Note", owns: "Pod" }', "startup", 1],
    ["for (;;) k8s.patch(note, {});", undefined, "request-limit", 4],
    ['for (;;) await k8s.get("Note", "b");', undefined, "request-limit", 4],
    [CREATE, undefined, "request-limit", 4],
  ])("ends the container for %j with watch %s", (body, watch, type, line) => {
    const [first] = start(body, { watch }).instances;
    expect(first!.problem).toMatchObject({ type, line });
    expect(first!.process.exited.value?.code).toBe(1);
  });

  it("limits the number of running controllers", () => {
    const { instances } = start("", { replicas: 11 });
    expect(instances.filter(({ process }) => process.alive)).toHaveLength(10);
    expect(instances.at(-1)!.problem?.message).toContain("at most 10");
  });
});

describe("injected faults", () => {
  it("delays the watch, so that a reconcile reads a stale cache", () => {
    const env = { [FAULT_VARIABLES.watchDelay]: "Secret=2" };
    expect(start(`${KEEP_ONE} return { requeueAfter: 0.8 };`, { env }).writes()).toHaveLength(3);
  });

  it("crashes after a stored write, in the first attempt only", () => {
    const env = { [FAULT_VARIABLES.crashAfterWrite]: "1" };
    const { writes, instances } = start(`${KEEP_ONE} await k8s.patchStatus(note, { a: 1 });`, { env });
    expect(writes().map(({ method, fault }) => fault ?? method)).toEqual([
      "crash",
      "patchStatus",
      "patchStatus",
    ]);
    expect(instances).toHaveLength(2);
  });

  it("refuses an update that only removes a field", () => {
    const body = `if (!note.x) await k8s.patch(note, { x: 1, spec: { a: 1 } });
      else if (performance.now() < 4000) return { requeueAfter: 4 };
      else if (note.spec.a) await k8s.update({ ...note, spec: {} });`;
    const { writes } = start(body, { env: { [FAULT_VARIABLES.failWriteAfter]: "3" } });
    expect(writes().map(({ method, fault }) => fault ?? method)).toEqual(["patch", "refused", "update"]);
  });

  it("refuses one write", () => {
    const { writes } = start(KEEP_ONE, { env: { [FAULT_VARIABLES.failWriteAfter]: "0" } });
    expect(writes()).toMatchObject([
      { fault: "refused", result: { code: 500 } },
      { result: { type: "written" } },
    ]);
  });
});
