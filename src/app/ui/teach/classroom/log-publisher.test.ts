import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { COMPACTION_KEYS, type ClassEntry } from "../../../class/entry";
import { MemoryLog, AppendRefusedError } from "../../../class/memory-log";
import type { Log } from "../../../class/log";
import { LogPublisher, type PublisherStatus } from "./log-publisher";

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
  return { log: { append, read: (from, statuses) => log.read(from, statuses) }, begins: () => begins };
}

it("does not restart the class forever when an entry is always rejected", async () => {
  const source = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  void source.append(begin);
  void source.append({ t: "history", kept: 0, entries: [] });
  const { log, begins } = fullLog();
  const publisher = new LogPublisher(source, log, () => undefined);
  await vi.advanceTimersByTimeAsync(60_000);
  publisher.close();
  // Each `begin` restarts the cluster on every device.
  expect(begins()).toBeLessThan(10);
});

it("reports why an entry was rejected, and resumes on retry or with a new cluster", async () => {
  const source = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  void source.append(begin);
  void source.append({ t: "history", kept: 0, entries: [] });
  const { log, begins } = fullLog();
  const statuses: PublisherStatus[] = [];
  const publisher = new LogPublisher(source, log, (status) => statuses.push(status));
  await vi.advanceTimersByTimeAsync(5000);
  const stuck = { t: "stuck", why: "this class has lasted too long" };
  expect(statuses).toEqual([{ t: "leads" }, { t: "leads" }, stuck]);
  publisher.retry();
  await vi.advanceTimersByTimeAsync(5000);
  expect(statuses.at(-1)).toEqual(stuck);
  const before = begins();
  void source.append(begin);
  void source.append({ t: "board", board: null });
  await vi.advanceTimersByTimeAsync(5000);
  expect(statuses.at(-1)).toEqual({ t: "leads" });
  expect(begins()).toBe(before + 1);
});
