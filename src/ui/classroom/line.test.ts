import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { COMPACTION_KEYS, type ClassEntry } from "../../class/entry";
import { MemoryLog, AppendRefusedError } from "../../class/kept-log";
import type { Log } from "../../class/log";
import { Line, type Standing } from "./line";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const begin = { t: "begin", format: 1, engine: "e", config: {} } as ClassEntry;

/** A class log that rejects long histories, like the server's when it is full. */
function fullLog(): { readonly log: Log<ClassEntry>; readonly begins: () => number } {
  const log = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  let begins = 0;
  const append = (entry: ClassEntry, after?: number): Promise<number> => {
    if (entry.t === "history")
      return Promise.reject(new AppendRefusedError("this class has lasted too long"));
    if (entry.t === "begin") begins++;
    return log.append(entry, after);
  };
  return { log: { append, read: (from, heard) => log.read(from, heard) }, begins: () => begins };
}

it("does not restart the class forever when an entry is always rejected", async () => {
  const told = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  void told.append(begin);
  void told.append({ t: "history", kept: 0, entries: [] });
  const { log, begins } = fullLog();
  const line = new Line(told, log, () => undefined);
  await vi.advanceTimersByTimeAsync(60_000);
  line.close();
  // Each `begin` restarts the cluster on every device.
  expect(begins()).toBeLessThan(10);
});

it("reports why an entry was rejected, and resumes on retry or with a new cluster", async () => {
  const told = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  void told.append(begin);
  void told.append({ t: "history", kept: 0, entries: [] });
  const { log, begins } = fullLog();
  const heard: Standing[] = [];
  const line = new Line(told, log, (standing) => heard.push(standing));
  await vi.advanceTimersByTimeAsync(5000);
  const stuck = { t: "stuck", why: "this class has lasted too long" };
  expect(heard).toEqual([{ t: "leads" }, { t: "leads" }, stuck]);
  line.goOn();
  await vi.advanceTimersByTimeAsync(5000);
  expect(heard.at(-1)).toEqual(stuck);
  const before = begins();
  void told.append(begin);
  void told.append({ t: "board", board: null });
  await vi.advanceTimersByTimeAsync(5000);
  expect(heard.at(-1)).toEqual({ t: "leads" });
  expect(begins()).toBe(before + 1);
});
