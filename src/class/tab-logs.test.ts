import { afterEach, describe, expect, it } from "vitest";
import type { ClassEntry } from "./entry";
import { Refused } from "./kept-log";
import type { ClassLogs } from "./log";
import { openTabLogs } from "./tab-logs";

const windows: ClassLogs[] = [];
/** Opens the logs as a new browser window would. */
function opened(): ClassLogs {
  const logs = openTabLogs();
  windows.push(logs);
  return logs;
}
afterEach(() => {
  for (const logs of windows.splice(0)) logs.close();
});

const config = { masters: 1, workers: 1, seed: 1 } as never;
const begin = (engine: string): ClassEntry => ({ t: "begin", format: 1, engine, config });
const history = (kept: number): ClassEntry => ({ t: "history", kept, entries: [] });

/** Collects the engine of each `begin` entry and the `kept` count of each `history` entry. */
function readClass({ class: log }: ClassLogs): string[] {
  const heard: string[] = [];
  log.read(0, (entry) => {
    if (entry.t === "begin") heard.push(entry.engine);
    if (entry.t === "history") heard.push(`${entry.kept}`);
  });
  return heard;
}

function readDeeds({ desk }: ClassLogs): string[] {
  const heard: string[] = [];
  desk.read(0, (entry) => entry.t === "do" && heard.push(entry.deed));
  return heard;
}

const connected = (logs: ClassLogs): Promise<void> =>
  new Promise((resolve) => void logs.onConnected((is) => is && resolve()));

describe("TabLogs", () => {
  it("delivers all entries to early and late readers", async () => {
    const early = readClass(opened());
    const stage = opened();
    let last = await stage.class.append(begin("a"));
    for (const kept of [1, 2]) last = await stage.class.append(history(kept), last);
    const late = readClass(opened());
    for (const heard of [early, late]) await expect.poll(() => heard).toEqual(["a", "1", "2"]);
  });

  it("restarts readers when the leading window reloads", async () => {
    const heard = readClass(opened());
    const stage = opened();
    await stage.class.append(history(1), await stage.class.append(begin("old")));
    await expect.poll(() => heard).toEqual(["old", "1"]);
    stage.close();
    const again = opened();
    await again.class.append(history(2), await again.class.append(begin("new")));
    await expect.poll(() => heard).toEqual(["old", "1", "new", "2"]);
  });

  it("rejects a second leader, and class entries from a follower", async () => {
    const stage = opened();
    await stage.class.append(begin("a"));
    const other = opened();
    await expect(other.class.append(history(1), 1)).rejects.toThrow(Refused);
    await expect(other.class.append(begin("b"))).rejects.toThrow(Refused);
  });

  it("delivers actions to the current stage, but not to one opened later", async () => {
    const desk = opened();
    await expect(desk.desk.append({ t: "do", deed: "undo" })).rejects.toThrow("no window leads");
    const stage = opened();
    const deeds = readDeeds(stage);
    await stage.class.append(begin("a"));
    await connected(desk);
    await desk.desk.append({ t: "do", deed: "play" });
    await expect.poll(() => deeds).toEqual(["play"]);
  });

  it("queues student entries until there is a leader", async () => {
    const said = opened().students.append({ who: "x", alone: false });
    const stage = opened();
    const heard: string[] = [];
    stage.students.read(0, ({ who }) => heard.push(who));
    await stage.class.append(begin("a"));
    await said;
    await expect.poll(() => heard).toEqual(["x"]);
  });

  it("reports a disconnect when the leader closes", async () => {
    const states: boolean[] = [];
    opened().onConnected((is) => states.push(is));
    const stage = opened();
    await stage.class.append(begin("a"));
    await expect.poll(() => states).toEqual([false, true]);
    stage.close();
    await expect.poll(() => states).toEqual([false, true, false]);
  });
});
