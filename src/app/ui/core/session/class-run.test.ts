import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  adoptClass,
  elapsedInClass,
  endClassIfIdle,
  noteClassActivity,
  restartTimer,
  shareSecrets,
  slidePresented,
  startNewClass,
  useClassRun,
} from "./class-run";

const MINUTE = 60_000;
const classId = (): string => useClassRun.getState().id;

beforeEach(() => {
  vi.useFakeTimers();
  startNewClass();
});
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

it("has a timer for each deck, within one class", () => {
  const id = classId();
  slidePresented("containers", 0, true);
  slidePresented("containers", 1, false);
  vi.advanceTimersByTime(10 * MINUTE);
  slidePresented("helm", 0, true);
  expect(elapsedInClass()).toBe(0);
  slidePresented("containers", 1, true);
  expect([elapsedInClass(), classId()]).toEqual([10 * MINUTE, id]);
});

it("restarts only the presented deck's timer, within the same class", () => {
  const id = classId();
  slidePresented("containers", 1, true);
  slidePresented("helm", 1, true);
  vi.advanceTimersByTime(10 * MINUTE);
  restartTimer();
  expect(elapsedInClass()).toBe(0);
  slidePresented("containers", 1, true);
  expect([elapsedInClass(), classId()]).toEqual([10 * MINUTE, id]);
});

it("starts a new class when a deck is presented again from its start, but not on a jump there", () => {
  const rehearsal = classId();
  slidePresented("helm", 4, true);
  shareSecrets(true);
  vi.advanceTimersByTime(MINUTE);
  slidePresented("helm", 0, false);
  expect(classId()).toBe(rehearsal);
  slidePresented("helm", 0, true);
  expect(classId()).not.toBe(rehearsal);
  expect([elapsedInClass(), useClassRun.getState().sharesSecrets]).toEqual([0, null]);
});

it("keeps the consent for its own class, and takes it to no other", () => {
  shareSecrets(true);
  adoptClass(classId());
  expect(useClassRun.getState().sharesSecrets).toBe(true);
  adoptClass("another");
  expect(useClassRun.getState()).toMatchObject({ id: "another", sharesSecrets: null });
});

it("ends a class after an hour without activity", () => {
  const id = classId();
  for (let i = 0; i < 4; i++) {
    vi.advanceTimersByTime(50 * MINUTE);
    noteClassActivity();
  }
  expect(classId()).toBe(id);
  vi.advanceTimersByTime(61 * MINUTE);
  endClassIfIdle();
  expect(classId()).not.toBe(id);
});

it("continues a class after a reload of its tab, and not in another tab", async () => {
  const load = async (storage: Map<string, string>): Promise<string> => {
    vi.resetModules();
    vi.stubGlobal("sessionStorage", {
      getItem: storage.get.bind(storage),
      setItem: storage.set.bind(storage),
    });
    return (await import("./class-run")).useClassRun.getState().id;
  };
  const tab = new Map<string, string>();
  const id = await load(tab);
  expect(await load(tab)).toBe(id);
  expect(await load(new Map())).not.toBe(id);
});
