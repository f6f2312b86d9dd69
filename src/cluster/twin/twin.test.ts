import { describe, expect, it } from "vitest";
import type { Twin, TwinObject } from "../../shared/contracts/twin";
import { isPodReady } from "../../kubernetes/api/objects/meta";
import type { ApiObject, Node, Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { Cluster } from "../cluster";
import { configError } from "../config";
import { memberOf } from "../components/member-of";
import { readSession } from "../history/read-session";
import { historyOf, isUncomparable, writeSession } from "../history/saved-session";
import { twinConfig } from "./twin-config";
import { forgetTwinsExcept, registerTwin, twinByHash } from "./twins";

const LEFT_OUT = new Set(["Event", "Lease", "EndpointSlice", "Endpoints"]);
const IMAGE = "registry.shop.example/shop:7";

/** A dump of a simulated cluster, with its machines renamed. */
function dumped(): { machines: Twin["machines"]; objects: TwinObject[] } {
  const cluster = new Cluster({ seed: 5, masters: 1, workers: 2, cloud: false, workload: "web", traffic: 0 });
  cluster.boot();
  const objects = [...memberOf(cluster.machines.masters[0]!)!.list("/registry/")]
    .map(({ value }) => (value as { object?: ApiObject }).object)
    .filter((object) => object !== undefined && !LEFT_OUT.has(object.kind));
  // Dumps omit empty fields.
  const plain = objects.map((object) =>
    object?.kind === "Service" ? { ...object, status: undefined } : object,
  );
  const text = JSON.stringify(plain)
    .replaceAll("worker-", "node-")
    .replaceAll("master-1", "boss")
    .replaceAll("registry.k8s.io/coredns", "k8s.gcr.io/coredns")
    .replaceAll("kubarium/web:1.0", IMAGE);
  const machines = ["boss", "node-1", "node-2"].map((name, i) => ({
    name,
    role: i === 0 ? ("master" as const) : ("worker" as const),
    memory: i === 1 ? "32Gi" : "8Gi",
  }));
  return { machines, objects: JSON.parse(text) as TwinObject[] };
}

const { machines, objects } = dumped();
const inDump = objects.filter(({ kind }) => kind === "Pod") as unknown as readonly Pod[];
const web = inDump.find(({ metadata }) => metadata.name.startsWith("web-"));

function begun(change: Partial<Twin> = {}): Cluster {
  const stubs = [{ namespace: "default", container: "web", image: IMAGE, does: "runs" as const }];
  const twin: Twin = { name: "shop", machines, objects, deeds: stubs, guesses: [], ...change };
  const hash = registerTwin(twin);
  if (!hash.ok) throw new Error(hash.error);
  const config = twinConfig(twinByHash(hash.value)!, hash.value);
  expect(configError(config)).toBeUndefined();
  return new Cluster(config);
}

const places = (pods: Iterable<Pod>): string[] =>
  [...pods]
    .filter(({ metadata }) => metadata.annotations?.["kubernetes.io/config.mirror"] === undefined)
    .map(({ metadata, spec }) => `${metadata.uid} ${metadata.name} ${spec.nodeName}`)
    .toSorted();

describe("a twin", () => {
  it("restores pods on their original nodes, and keeps them there", () => {
    const cluster = begun();
    cluster.boot();
    expect(cluster.openedAt).toBeLessThan(30 * SECOND);
    expect(places(cluster.recorded.pods.values())).toEqual(places(inDump));
    expect(cluster.recorded.events.size).toBe(0);
    cluster.kernel.runUntil(cluster.kernel.now + 600 * SECOND);
    cluster.recorded.refresh();
    expect(places(cluster.recorded.pods.values())).toEqual(places(inDump));
    expect(cluster.recorded.nodesReady()).toBe(3);
    const again = Cluster.replay(cluster.history, cluster.kernel.now);
    expect(again.hash()).toBe(cluster.hash());
  });

  it("replaces the pods of a lost machine", () => {
    const cluster = begun();
    cluster.boot();
    cluster.apply({ type: "power-off", host: "node-1" });
    cluster.kernel.runUntil(cluster.kernel.now + 480 * SECOND);
    cluster.recorded.refresh();
    const now = [...cluster.recorded.pods.values()].filter(({ metadata }) =>
      metadata.name.startsWith("web-"),
    );
    const ready = now.filter((pod) => isPodReady(pod) && pod.spec.nodeName === "node-2");
    expect(ready).toHaveLength(3);
    expect(new Set(ready.map(({ metadata }) => metadata.uid)).has(web!.metadata.uid)).toBe(
      web!.spec.nodeName === "node-2",
    );
  });

  it("runs cluster DNS even if the dump has no Services", () => {
    const cluster = begun({ objects: objects.filter(({ kind }) => kind !== "Service") });
    cluster.boot();
    expect(cluster.openedAt).toBeLessThan(30 * SECOND);
    const dns = [...cluster.recorded.pods.values()].filter(
      ({ spec }) => spec.containers[0]?.name === "coredns",
    );
    expect(dns.map((pod) => isPodReady(pod))).toEqual([true, true]);
  });

  it("survives a power cycle of the masters during boot", () => {
    const cluster = begun();
    cluster.kernel.runUntil(5.2 * SECOND);
    for (const host of cluster.machines.masters) host.powerOff();
    for (const host of cluster.machines.masters) host.powerOn();
    cluster.boot();
    expect(places(cluster.recorded.pods.values())).toEqual(places(inDump));
  });

  it("reproduces crashed containers and powered-off machines", () => {
    const { namespace, name } = web!.metadata;
    const ends = { namespace, pod: name, container: "web", image: IMAGE, does: "ends" as const, exitCode: 3 };
    const runs = { namespace, container: "web", image: IMAGE, does: "runs" as const };
    const crashed = objects.map((object) =>
      object.metadata.uid === web!.metadata.uid ? { ...object, status: { phase: "Running" } } : object,
    );
    const cluster = begun({ deeds: [ends, runs], objects: crashed });
    cluster.boot();
    const status = cluster.recorded.pods.get(`${namespace}/${name}`)?.status.containerStatuses?.[0];
    expect(status?.ready).toBe(false);
    expect(status?.state?.terminated ?? status?.lastState?.terminated).toMatchObject({ exitCode: 3 });
    const off = begun({ machines: machines.map((m) => (m.name === "node-2" ? { ...m, off: true } : m)) });
    off.boot();
    expect(off.openedAt).toBeLessThan(30 * SECOND);
    expect(off.kernel.network.hosts.get("node-2")?.powered).toBe(false);
  });

  it("supports any number of managed masters that are not Nodes", () => {
    const hidden = machines.map((m) => (m.role === "master" ? { ...m, managed: true as const } : m));
    const others = objects.filter(({ metadata }) => metadata.name !== "boss");
    const second = { ...hidden[0]!, name: "boss-2" };
    const cluster = begun({ machines: [...hidden, second], objects: others });
    cluster.boot();
    const names = [...cluster.recorded.nodes.values()].map(({ metadata }: Node) => metadata.name);
    expect(names).toEqual(["node-1", "node-2"]);
    expect(cluster.recorded.podsReady()).toBeGreaterThan(0);
  });
});

describe("a twin session", () => {
  it("embeds the twin once, and can be resumed elsewhere", () => {
    const twin = { name: "shop", machines, objects, deeds: [], guesses: [] };
    const begun = readSession(JSON.stringify(twin));
    expect(begun.ok && isUncomparable(historyOf(begun.value))).toBe(false);
    if (!begun.ok) throw new Error(begun.error);
    const hash = begun.value.config.twin;
    expect(begun.value.config).toMatchObject({ masters: 1, workers: 2, workload: "none" });
    const [line] = begun.value.lines;
    const text = writeSession({ ...begun.value, lines: [line!, { ...line!, name: "other" }] });
    expect(text.split('"objects":')).toHaveLength(2);
    forgetTwinsExcept(undefined);
    expect(() => new Cluster(begun.value.config)).toThrow(/the twin is not loaded/);
    const read = readSession(text);
    expect(read).toMatchObject({ ok: true, value: { config: { twin: hash } } });
    expect(twinByHash(hash!)).toEqual(twin);
    const other = readSession(text.replace('"name":"shop"', '"name":"another"'));
    expect(other).toEqual({ ok: false, error: "the twin does not match the hash in the configuration" });
  });

  it("rejects a malformed twin", () => {
    const none = { machines: [], objects: [], deeds: [], guesses: [] };
    for (const wrong of [{}, { ...none, machines: [null] }, { ...none, objects: [{ kind: "Pod" }] }])
      expect(registerTwin(wrong)).toEqual({
        ok: false,
        error: "invalid twin: it needs machines, objects, deeds, guesses",
      });
  });
});
