import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { expect, it, onTestFinished, vi } from "vitest";
import { GuessLimiter } from "./limits";
import { localSeed, natsSeed, studentKeyOf } from "./student-key";

it("keeps the seed in a private file until it is renewed", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "kubarium-seed-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, "state", "seed");
  const [first, again, renewed, last] = [false, false, true, false].map((renews) => localSeed(file, renews));
  expect([again, last]).toEqual([first, renewed]);
  expect(renewed).not.toBe(first);
  expect(process.platform === "win32" || (statSync(file).mode & 0o077) === 0).toBe(true);
});

it("derives a room's key from its name and the teacher's password", () => {
  const keyOf = (room: string, password: string): unknown => studentKeyOf(natsSeed(room, password), room);
  const key = keyOf("hall", "chalk");
  expect(key).toEqual({
    key: expect.stringMatching(/^[\w-]{16}$/),
    code: expect.stringMatching(/^\d{4} \d{4}$/),
  });
  expect(keyOf("hall", "chalk")).toEqual(key);
  expect([keyOf("lab", "chalk"), keyOf("hall", "board")]).not.toContainEqual(key);
});

it("limits wrong codes in total, and lifts a limit within seconds", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const limiter = new GuessLimiter();
  const guess = (address: string): unknown => limiter.allows(address) && limiter.countWrong(address);
  for (let i = 0; i < 1000; i++) guess("one");
  expect([limiter.allows("one"), limiter.allows("other")]).toEqual([false, true]);
  for (let i = 0; i < 1000; i++) guess(String(i));
  expect(limiter.allows("other")).toBe(false);
  vi.advanceTimersByTime(6000);
  expect([limiter.allows("one"), limiter.allows("other")]).toEqual([true, true]);
});
