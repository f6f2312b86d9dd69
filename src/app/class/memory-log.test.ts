import { describe, expect, it } from "vitest";
import { MemoryLog, AppendRefusedError } from "./memory-log";

const reader = (log: MemoryLog<string>, from = 0): string[] => {
  const heard: string[] = [];
  log.read(from, (entry, number) => heard.push(`${number} ${entry}`));
  return heard;
};

describe("MemoryLog", () => {
  it("delivers past and new entries to every reader in the same order", async () => {
    const log = new MemoryLog<string>();
    await log.append("a");
    const early = reader(log);
    await log.append("b");
    expect(early).toEqual(["1 a", "2 b"]);
    expect(reader(log)).toEqual(early);
    expect(reader(log, 1)).toEqual(["2 b"]);
  });

  it("refuses an entry whose writer has not read the last one", async () => {
    const log = new MemoryLog<string>();
    await log.append("a", 0);
    await expect(log.append("other", 0)).rejects.toThrow(AppendRefusedError);
    expect(reader(log)).toEqual(["1 a"]);
  });

  it("compacts superseded entries for late joiners", async () => {
    const log = new MemoryLog<string>((entry) =>
      entry === "begin" ? "all" : entry.startsWith("stand") ? "stand" : undefined,
    );
    for (const entry of ["begin", "x", "begin", "stand 1", "done", "stand 2"]) await log.append(entry);
    expect(reader(log)).toEqual(["3 begin", "5 done", "6 stand 2"]);
  });

  it("retains neither transient nor forgotten entries", async () => {
    const log = new MemoryLog<string>((entry) => (entry === "click" ? "passing" : entry));
    const present = reader(log);
    for (const entry of ["state", "click", "other"]) await log.append(entry);
    expect(present).toEqual(["1 state", "2 click", "3 other"]);
    log.forget(1);
    expect(reader(log)).toEqual(["3 other"]);
    await log.append("state");
    expect(reader(log)).toEqual(["3 other", "4 state"]);
  });
});
