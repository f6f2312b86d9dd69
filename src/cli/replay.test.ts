import { spawnSync } from "node:child_process";
import process from "node:process";
import { expect, it } from "vitest";
import { Cluster } from "../cluster/cluster";
import { DEFAULT_CONFIG } from "../cluster/config";
import type { History } from "../cluster/commands";
import { ENGINE } from "../cluster/history/engine";
import { sessionOf, writeSession } from "../cluster/history/saved-session";
import { SECOND } from "../machine/kernel/time";
import { replaySession } from "./replay-session";

function replay(input: string): [string, string] {
  const run = [".ci/run-ts.mjs", "src/cli/replay.ts"];
  const { stdout, stderr } = spawnSync(process.execPath, run, { input, encoding: "utf8" });
  return [stderr, stdout];
}

it("replays a session that contains shell commands", () => {
  const line = "kubectl get pods; echo done > note";
  const history: History = {
    version: 3,
    config: { ...DEFAULT_CONFIG, masters: 1, workers: 1 },
    engine: ENGINE,
    entries: [{ at: 30 * SECOND, command: { type: "shell", id: "l", session: "1", line, width: 80 } }],
    checkpoints: [],
  };
  const time = 40 * SECOND;
  const cluster = Cluster.replay(history, time);
  expect(cluster.machines.workstationFiles.read("/root/note")).toBe("done\n");
  const again = replaySession(JSON.stringify({ history, time }));
  expect(again.ok && [again.value.differsFrom, again.value.hash()]).toEqual([undefined, cluster.hash()]);
  const checkpoints = [{ at: cluster.openedAt, hash: "00000000", seen: "00000000" }];
  const other = { ...history, engine: "another", checkpoints };
  const at = (cluster.openedAt / SECOND).toFixed(1);
  expect(replay(writeSession(sessionOf(other, time)))).toEqual([
    `the replay diverged from the saved run at ${at} s\n`,
    `${cluster.hash()}\n`,
  ]);
});

it("warns when a session from another build cannot be compared", () => {
  const config = { ...DEFAULT_CONFIG, masters: 1, workers: 1 };
  const history: History = { version: 3, config, engine: "another", entries: [], checkpoints: [] };
  const warnings: string[] = [];
  replaySession(writeSession(sessionOf(history, 40 * SECOND)), (warning) => warnings.push(warning));
  expect(warnings.join()).toContain("the replay may differ");
});
