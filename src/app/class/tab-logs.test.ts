import { afterEach, describe, expect, it } from "vitest";
import type { ClassEntry } from "./entry";
import { AppendRefusedError } from "./memory-log";
import type { ClassLogs } from "./log";
import { openTabLogs } from "./tab-logs";

const windows: ClassLogs[] = [];
/** Opens the logs as a new browser window would. */
function openWindow(): ClassLogs {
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
  const received: string[] = [];
  log.read(0, (entry) => {
    if (entry.t === "begin") received.push(entry.engine);
    if (entry.t === "history") received.push(`${entry.kept}`);
  });
  return received;
}

function readActions({ desk }: ClassLogs): string[] {
  const received: string[] = [];
  desk.read(0, (entry) => entry.t === "do" && received.push(entry.deed));
  return received;
}

const connected = (logs: ClassLogs): Promise<void> =>
  new Promise((resolve) => void logs.onConnected((is) => is && resolve()));

describe("TabLogs", () => {
  it("delivers all entries to early and late readers", async () => {
    const early = readClass(openWindow());
    const stage = openWindow();
    let last = await stage.class.append(begin("a"));
    for (const kept of [1, 2]) last = await stage.class.append(history(kept), last);
    const late = readClass(openWindow());
    for (const received of [early, late]) await expect.poll(() => received).toEqual(["a", "1", "2"]);
  });

  it("restarts readers when the leading window reloads", async () => {
    const received = readClass(openWindow());
    const stage = openWindow();
    await stage.class.append(history(1), await stage.class.append(begin("old")));
    await expect.poll(() => received).toEqual(["old", "1"]);
    stage.close();
    const again = openWindow();
    await again.class.append(history(2), await again.class.append(begin("new")));
    await expect.poll(() => received).toEqual(["old", "1", "new", "2"]);
  });

  it("rejects a second leader, and class entries from a follower", async () => {
    const stage = openWindow();
    await stage.class.append(begin("a"));
    const other = openWindow();
    await expect(other.class.append(history(1), 1)).rejects.toThrow(AppendRefusedError);
    await expect(other.class.append(begin("b"))).rejects.toThrow(AppendRefusedError);
  });

  it("delivers actions to the current stage, but not to one opened later", async () => {
    const desk = openWindow();
    await expect(desk.desk.append({ t: "do", deed: "undo" })).rejects.toThrow("no window leads");
    const stage = openWindow();
    const actions = readActions(stage);
    await stage.class.append(begin("a"));
    await connected(desk);
    await desk.desk.append({ t: "do", deed: "play" });
    await expect.poll(() => actions).toEqual(["play"]);
  });

  it("queues student entries until there is a leader", async () => {
    const appended = openWindow().students.append({ who: "x", alone: false });
    const stage = openWindow();
    const received: string[] = [];
    stage.students.read(0, ({ who }) => received.push(who));
    await stage.class.append(begin("a"));
    await appended;
    await expect.poll(() => received).toEqual(["x"]);
  });

  it("reports a disconnect when the leader closes", async () => {
    const states: boolean[] = [];
    openWindow().onConnected((is) => states.push(is));
    const stage = openWindow();
    await stage.class.append(begin("a"));
    await expect.poll(() => states).toEqual([false, true]);
    stage.close();
    await expect.poll(() => states).toEqual([false, true, false]);
  });
});
