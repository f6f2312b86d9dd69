import { expect, it } from "vitest";
import { at } from "../../shared/data/record";
import { DEPTHS } from "../../shared/contracts/views";
import type { Cluster } from "../../cluster/cluster";
import { Rng } from "../../machine/kernel/rng";
import { SECOND } from "../../machine/kernel/time";
import { performRandomAction } from "../../testing/harness/swarm/actions";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { itSampled } from "../../testing/harness/soak";
import { rootsOf, type Action } from "./roots";
import { sequenceOf } from "./sequence";
import { groupsAt, MAX_ROWS, traceSegmentAt } from "./trace-segment";
import type { SequenceQuery } from "./types";

const actionsOf = ({ history }: Cluster): Action[] =>
  history.entries.map(({ at, command }, done) => ({
    at,
    done,
    deed: command.type === "shell" ? { key: "typed", values: command } : { key: "input", values: {} },
  }));

function opened(traceMessages = 1024) {
  const world = new ClusterHarness({ traffic: 0 }, { rounds: true, traceMessages });
  const { cluster } = world;
  const look = (query: SequenceQuery = {}) => sequenceOf(cluster, query, actionsOf(cluster))!;
  const keys = (query?: SequenceQuery) =>
    look(query)
      .rows.map(
        ({ label, count, isLost }) => `${label.key}${count > 1 ? `×${count}` : ""}${isLost ? "✕" : ""}`,
      )
      .join(" ");
  const type = (line: string, seconds = 2) => {
    world.do({ type: "shell", id: `line-${world.now}`, session: "a", line, width: 80 });
    world.run(seconds * SECOND);
  };
  return { world, cluster, look, keys, type };
}

const NEW_POD = "create unbound bind bound start ready";

it("draws a scale-up in ten arrows, for one pod or ten", () => {
  const { world, cluster, look, keys, type } = opened();
  expect(look()).toMatchObject({ root: undefined, rows: [] });
  world.scale("web", 4);
  world.run(5 * SECOND);
  const [first, hash] = [look({ open: 0 }), cluster.hash()];
  expect(keys()).toBe(`scale changed scale changed ${NEW_POD}`);
  expect(first.lanes.map(({ process, loop }) => loop || process).join()).toBe(
    ",kube-apiserver,deployment-controller,replicaset-controller,kube-scheduler,kubelet,containerd",
  );
  expect(first.detail?.request).toMatch(/^PATCH \S+web\/scale\n.*"replicas": 4/s);
  expect(first.detail?.answer).toMatch(/^HTTP 200\n.*Scale/s);
  expect(look({ open: 0, known: first.stamp })).toBeNull();
  expect(keys({ depth: "writes" })).toMatch(/status.*event/);
  expect(cluster.hash()).toBe(hash);
  type("kubectl scale deployment web --replicas=14", 10);
  expect(keys()).toBe(`scale changed scale changed ${NEW_POD.replaceAll(/\w+/g, "$&×10")}`);
  expect(look({ at: first.began }).rows).toEqual(first.rows);
  expect(look({ depth: "messages" })).toMatchObject({ isCut: true, rows: { length: MAX_ROWS } });
});

it("draws a rolling update pod by pod", () => {
  const { look, keys, type } = opened();
  type("kubectl rollout restart deployment web", 40);
  expect(
    keys()
      .match(/\b(?:ready|delete)\b/g)
      ?.join(" "),
  ).toBe("ready delete ready delete ready delete");
  const scales = look().rows.flatMap(({ label: { key, age, value } }) =>
    key === "scale" ? `${age} ${value}` : [],
  );
  expect(scales).toEqual(["old 2", "new 2", "old 1", "new 3", "old 0"]);
});

it("draws a worker failure with its waits, despite an intervening action", () => {
  const { world, look, keys, type } = opened();
  world.do({ type: "power-off", host: "worker-2" });
  world.run(SECOND);
  type("kubectl create configmap other", 365);
  expect(keys()).toBe("create");
  expect(keys({ root: 0 })).toBe(`told heartbeat silent taint tainted toleration evict deleted ${NEW_POD}`);
  expect(look({ root: 0 }).rows[5]!.span! / SECOND).toBeCloseTo(300, 0);
  const root = look().roots.findLast(({ label }) => label.key === "silent")!.id;
  expect(keys({ root })).toMatch(/^silent taint .* ready$/);
});

it("draws an election as in the Raft paper, and the lease takeovers", () => {
  const { world, cluster, look, keys } = opened();
  const { host } = cluster.kernel.trace.factsAfter(0).findLast(({ kind }) => kind === "raft-leader")!;
  world.do({ type: "power-off", host });
  world.run(25 * SECOND);
  expect(keys({ depth: "messages" })).toBe(
    "told timeout pre-vote pre-vote✕ would-vote ask-vote ask-vote✕ vote leads append append✕ ack",
  );
  expect(look({ depth: "messages" }).lanes.map(({ id }) => id)).toEqual(
    [1, 2, 3].map((n) => `master-${n}/etcd`),
  );
  expect(look({ depth: "messages", open: 5 }).detail?.answer).toContain("MsgVoteResp");
  expect(keys()).toMatch(/^told timeout pre-vote .* ask-vote✕ vote leads expiry lease/);
  expect(look().lanes.filter(({ process }) => process === "etcd")).toHaveLength(3);
  expect(look({ open: 5 }).detail?.answer).toContain("MsgVoteResp");
});

it("strips bookkeeping from envelopes, and keeps user keys of the same names", () => {
  const { look, type } = opened();
  const names = ["write", "cause", "quiet", "managedFields"];
  type(`kubectl create configmap keys ${names.map((name) => `--from-literal=${name}=mine`).join(" ")}`);
  const texts = DEPTHS.flatMap((depth) =>
    look({ depth }).rows.flatMap((_, open) => Object.values(look({ depth, open }).detail!).map(String)),
  );
  expect(new Set(texts.map((text) => text.match(/"mine"/g)?.length ?? 0))).toEqual(new Set([0, 4]));
  expect(texts.join()).not.toMatch(/"(?:write|cause|quiet|managedFields)": [^"]/);
});

it("draws a conflict with the preceding write and the retry", () => {
  const { look, type } = opened();
  const yours = () =>
    look({ depth: "writes" })
      .rows.filter(({ from, to }) => from === "you" || to === "you")
      .map(({ label, isRetry }) => (isRetry ? "retry" : label.key));
  type("kubectl get deployment web -o yaml > mine.yaml");
  type("kubectl scale deployment web --replicas=4");
  type("kubectl replace -f mine.yaml");
  expect(yours()).toEqual(["scale", "change", "conflict"]);
  type("kubectl get deployment web -o yaml | sed 's/replicas: 4/replicas: 5/' > mine.yaml");
  type("kubectl replace -f mine.yaml");
  expect(yours()).toEqual(["scale", "change", "conflict", "retry"]);
  expect(look({ depth: "writes" }).rows[3]?.isRetry).toBe(true);
  type("kubectl scale deployment web --replicas=4");
  expect(yours()).toEqual(["scale"]);
});

it("draws Decisions without traced messages, and replays for other depths", () => {
  const [short, long] = [opened(8), opened()];
  for (const { type } of [short, long]) type("kubectl scale deployment web --replicas=4");
  expect(short.keys()).toBe(long.keys());
  expect(DEPTHS.map((depth) => short.look({ depth }).isForgotten)).toEqual([false, true, true]);
  while (short.look({ depth: "messages", replay: true }).progress !== undefined);
  expect(short.look({ depth: "messages" })).toEqual(long.look({ depth: "messages" }));
  expect(short.cluster.hash()).toBe(long.cluster.hash());
});

it("offers another replay when more effects have occurred", () => {
  const { world, look, keys, type } = opened(8);
  const depth = "writes";
  const replay = () => {
    while (look({ depth, replay: true }).progress !== undefined);
  };
  type("kubectl rollout restart deployment web", 1);
  replay();
  const { rows } = look({ depth });
  world.run(30 * SECOND);
  expect(look({ depth })).toMatchObject({ isForgotten: true, rows });
  replay();
  expect(keys({ depth }).match(/\bready\b/g)).toHaveLength(3);
  world.run(10 * SECOND);
  expect(look({ depth }).isForgotten).toBe(false);
});

itSampled([1], [2, 3, 4])("draws only traced messages and writes, each after its cause: seed %i", (seed) => {
  const rng = new Rng(seed, "sequence");
  const world = new ClusterHarness(
    { seed, masters: rng.pick([1, 3]), traffic: 0 },
    { rounds: true, traceMessages: 8192 },
  );
  const { cluster } = world;
  const { trace } = cluster.kernel;
  for (let deeds = 0; deeds < 10; deeds++) {
    performRandomAction(cluster, rng);
    world.run(rng.below(20 * SECOND));
  }
  const sent = new Set(trace.loudSince(0));
  const roots = rootsOf(cluster, trace.factsAfter(0), actionsOf(cluster));
  const wrong: string[] = [];
  let arrows = 0;
  for (const [root, depth] of roots.flatMap((one) => DEPTHS.map((depth) => [one, depth] as const))) {
    const steps = groupsAt(cluster, traceSegmentAt(cluster, root, roots), depth).flatMap((group, row) =>
      group.map((step) => ({ ...step, row })),
    );
    const rowOfFact = new Map(
      steps.filter(({ kind }) => kind === "write").map(({ fact, row }) => [fact?.id, row]),
    );
    const rowOfEvent = new Map(steps.map(({ message, row }) => [message?.id, row]));
    for (const { kind, label, fact, message, from, to, row } of steps) {
      if (!from || !to) continue;
      arrows++;
      const holds = (what: string, isSo: boolean) =>
        isSo || wrong.push(`${root.id} ${depth} ${row} ${label.key} ${label.name}: ${what}`);
      holds(
        "is in the trace",
        kind === "write" ? fact?.kind === "object" && trace.fact(fact.id) === fact : sent.has(message!),
      );
      if (kind === "watch" && fact?.kind === "object") {
        const { uid } = (fact.data.next ?? fact.data.prev)!.metadata;
        holds(
          "brought that object",
          message?.to?.id === to.id && at(message.payload, "object.metadata.uid") === uid,
        );
      }
      if (depth === "messages") holds("follows its message", (rowOfEvent.get(message?.cause) ?? -1) < row);
      for (let cause = fact ?? trace.fact(message?.story ?? 0); cause; cause = trace.fact(cause.cause))
        holds("follows its cause", (rowOfFact.get(cause.id) ?? -1) <= row);
    }
  }
  expect(wrong).toEqual([]);
  expect(arrows).toBeGreaterThan(20);
});

it("omits routine writes to system pods from all writes, unless they are requested", () => {
  const { world, cluster } = opened();
  const dns = [...cluster.recorded.pods.values()].find(({ metadata }) =>
    metadata.name?.startsWith("coredns"),
  );
  world.do({ type: "power-off", host: dns?.spec.nodeName ?? "" });
  world.run(80 * SECOND);
  const roots = rootsOf(cluster, cluster.kernel.trace.factsAfter(0), actionsOf(cluster));
  const hasDnsWrite = (systemPods: boolean): boolean =>
    roots
      .flatMap((root) => groupsAt(cluster, traceSegmentAt(cluster, root, roots), "writes", systemPods).flat())
      .some(({ fact }) => fact?.subject.startsWith("pods/kube-system/coredns"));
  expect([hasDnsWrite(false), hasDnsWrite(true)]).toEqual([false, true]);
});
