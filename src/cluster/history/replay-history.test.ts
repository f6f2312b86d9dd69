import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { Cluster } from "../cluster";
import type { Checkpoint, ClusterConfig, Command, History, HttpRequestSpec } from "../commands";
import { ENGINE } from "./engine";
import { readSession } from "./read-session";
import { historyOf } from "./saved-session";

const CONFIG: ClusterConfig = { seed: 3, masters: 1, workers: 2, cloud: false, workload: "web", traffic: 0 };

function saved(file: string): { history: History; time: number } {
  const read = readSession(readFileSync(`src/cluster/testdata/${file}`, "utf8"));
  if (!read.ok) throw new Error(read.error);
  return { history: historyOf(read.value), time: read.value.lines[0]!.time };
}

/** A history from another build, with commands 10 s apart. */
function foreignHistory(...commands: readonly Command[]): History {
  const entries = commands.map((command, i) => ({ at: (60 + i * 10) * SECOND, command }));
  return { version: 3, config: CONFIG, engine: "another", entries, checkpoints: [] };
}

const pods = ({ recorded }: Cluster): string[] => {
  recorded.refresh();
  return [...recorded.pods.values()]
    .map((pod) => pod.metadata.name)
    .filter((name) => name.startsWith("web-"));
};

const hash = (cluster: Cluster): string => pods(cluster)[0]!.split("-")[1]!;
const remove = (name: string): HttpRequestSpec => ({
  method: "DELETE",
  path: `/api/v1/namespaces/default/pods/${name}`,
});
const crash = (pod: string): Command => ({ type: "crash-container", namespace: "default", pod });
const typed = (id: string, line: string): Command => ({ type: "shell", id, session: "1", line, width: 80 });

/** The pod name substitutions in a cluster's history. */
const standIns = ({ history }: Cluster): (readonly [string, string])[] =>
  history.entries.flatMap(({ command }) => command.insteadOf ?? []);

const before = Cluster.replay({ ...foreignHistory(), engine: ENGINE });
const [OLD, OTHER] = ["zzzzz", "zzzz2"].map((end) => `web-${hash(before)}-${end}`) as [string, string];

describe("replaying a history from another build", () => {
  const LEFT = ["web-6bd9785cd7-c7lsg", "web-6bd9785cd7-xdjts"];

  it("replays version 1 in full, and records it as a history of this build", () => {
    const { history, time } = saved("history-1.json");
    const cluster = Cluster.replay(history, time);
    const { entries } = cluster.history;
    expect(entries.map(({ at }) => at)).toEqual(history.entries.map(({ at }) => at));
    expect(standIns(cluster)).toEqual([
      ["web-6bd9785cd7-5qggc", "web-6bd9785cd7-4mrd4"],
      ["web-6bd9785cd7-wx9pl", "web-6bd9785cd7-jhmh8"],
      ["web-6bd9785cd7-5rdnf", "web-6bd9785cd7-llqq5"],
      ["web-6bd9785cd7-p7tnk", "web-6bd9785cd7-c7lsg"],
      ["web-6bd9785cd7-5qggc", "web-6bd9785cd7-4mrd4"],
    ]);
    expect(entries[4]?.command).toMatchObject({ line: "kubectl delete pod web-6bd9785cd7-llqq5" });
    expect(cluster.differsFrom).toBe(40.6 * SECOND);
    expect(pods(cluster)).toEqual(LEFT);
    const again = Cluster.replay(cluster.history, time);
    expect(again.differsFrom).toBeUndefined();
    expect(again.hash()).toBe(cluster.hash());
    expect(again.history).toEqual(cluster.history);
  });

  it("finds the pods of version 2 by name, even after the run diverges", () => {
    const { history, time } = saved("history-2.json");
    const [first, ...rest] = history.checkpoints;
    const checkpoints = [first!, { ...rest[0]!, seen: "00000000" }, ...rest.slice(1)];
    const cluster = Cluster.replay({ ...history, checkpoints }, time);
    expect(cluster.history.entries).toEqual(history.entries);
    expect(cluster.differsFrom).toBe(rest[0]!.at);
    expect(pods(cluster)).toEqual(LEFT);
  });

  it("reports no divergence for different hashes alone", () => {
    const { history, time } = saved("history-2.json");
    expect(history.engine).not.toBe(ENGINE);
    const cluster = Cluster.replay(history, time);
    expect(cluster.history.checkpoints.map(({ hash }) => hash)).not.toEqual(
      history.checkpoints.map(({ hash }) => hash),
    );
    expect(cluster.differsFrom).toBeUndefined();
  });

  it("substitutes an existing pod of the same workload for a missing one", () => {
    const history = foreignHistory(
      crash(OLD),
      crash(OTHER),
      crash(OLD),
      typed("a", `kubectl delete pod ${OLD} | tee x`),
    );
    const cluster = Cluster.replay(history);
    const there = pods(cluster);
    const [first, second, third, fourth] = standIns(cluster);
    expect([first, second, third, fourth].map((pair) => pair?.[0])).toEqual([OLD, OTHER, OLD, OLD]);
    expect(there).toContain(first?.[1]);
    expect(there).toContain(second?.[1]);
    expect(second?.[1]).not.toBe(first?.[1]);
    expect(third).toEqual(first);
    expect(fourth).toEqual(first);
    expect(cluster.differsFrom).toBe(60 * SECOND);
    expect(Cluster.replay(cluster.history).hash()).toBe(cluster.hash());
  });

  it("keeps resolving a deleted pod's name to the same deleted substitute", () => {
    const query = typed("a", `kubectl get pod ${OLD} 2>&1 | tee answer`);
    const cluster = Cluster.replay(
      foreignHistory({ type: "http", id: "d", request: remove(OLD) }, query),
      120 * SECOND,
    );
    const now = standIns(cluster)[0]?.[1] ?? "";
    expect(standIns(cluster)).toEqual([
      [OLD, now],
      [OLD, now],
    ]);
    expect(pods(cluster)).not.toContain(now);
    expect(cluster.machines.workstationFiles.read("/root/answer")).toContain(`pods "${now}" not found`);
  });

  it("does not substitute a pod that existed in this run and was deleted", () => {
    const own = pods(before)[0]!;
    const request = remove(own);
    const cluster = Cluster.replay(
      foreignHistory({ type: "http", id: "d", request }, typed("a", `kubectl get pod ${own}`)),
    );
    expect(standIns(cluster)).toEqual([]);
    expect(cluster.differsFrom).toBeUndefined();
  });

  it("skips impossible commands, and delays those that come too early", () => {
    const busy = typed("b", "sleep 12");
    const commands = [busy, typed("c", "touch late"), crash("shop-7d9f8b6c5-zzzzz")];
    const cluster = Cluster.replay(foreignHistory(...commands, { type: "power-off", host: "worker-2" }));
    expect(cluster.history.entries.map((e) => e.command)).toEqual([
      busy,
      commands[1],
      { type: "power-off", host: "worker-2" },
    ]);
    expect(cluster.history.entries[1]?.at).toBeGreaterThan(71 * SECOND);
    expect(cluster.differsFrom).toBe(70 * SECOND);
  });

  it("finds the time of divergence from the checkpoints", () => {
    const crashes = foreignHistory(
      { type: "power-off", host: "worker-1" },
      { type: "power-on", host: "worker-1" },
    );
    const { history } = Cluster.replay({ ...crashes, engine: ENGINE });
    expect(history.checkpoints.map(({ at }) => at).slice(1)).toEqual([60 * SECOND, 70 * SECOND]);
    const differsFrom = (engine: string, change: Partial<Checkpoint>): number | undefined => {
      const checkpoints = history.checkpoints.map((point, i) => (i === 2 ? { ...point, ...change } : point));
      return Cluster.replay({ ...history, engine, checkpoints }).differsFrom;
    };
    expect(differsFrom(ENGINE, { hash: "00000000" })).toBe(70 * SECOND);
    expect(differsFrom("another", { hash: "00000000" })).toBeUndefined();
    expect(differsFrom("another", { seen: "00000000" })).toBe(70 * SECOND);
  });
});

it("throws if a command recorded by the same build fails", () => {
  const history = foreignHistory({ type: "power-off", host: "worker-99" });
  expect(() => Cluster.replay({ ...history, engine: ENGINE })).toThrow(/command of the history failed/);
});
