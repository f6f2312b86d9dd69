import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { keepDisplayAwake } from "./wake-lock";

class Lock {
  released = false;
  async release(): Promise<void> {
    this.released = true;
  }
}

let locks: Lock[] = [];
let isRefused = false;
const page = Object.assign(new EventTarget(), { hidden: false });
const held = (): number => locks.filter(({ released }) => !released).length;

async function request(): Promise<Lock> {
  if (isRefused) throw new DOMException("Low battery", "NotAllowedError");
  const lock = new Lock();
  locks.push(lock);
  return lock;
}

async function after(...events: string[]): Promise<number> {
  for (const type of events) page.dispatchEvent(new Event(type));
  await new Promise((resolve) => setTimeout(resolve));
  return held();
}

beforeEach(() => {
  [locks, isRefused] = [[], false];
  vi.stubGlobal("document", page);
  vi.stubGlobal("navigator", { wakeLock: { request } });
});
afterEach(() => void vi.unstubAllGlobals());

it("holds one lock, and takes it again when the page returns", async () => {
  const stop = keepDisplayAwake();
  expect([await after("click"), await after("keyup")]).toEqual([1, 1]);
  page.hidden = true;
  await locks[0]?.release();
  expect(await after("visibilitychange")).toBe(0);
  page.hidden = false;
  expect(await after("visibilitychange")).toBe(1);
  stop();
  expect(await after("click")).toBe(0);
});

it("asks again after a refusal", async () => {
  isRefused = true;
  const stop = keepDisplayAwake();
  expect(await after()).toBe(0);
  isRefused = false;
  expect(await after("keyup")).toBe(1);
  stop();
});

it("releases a lock that arrives after the end", async () => {
  keepDisplayAwake()();
  expect([await after(), locks.length]).toEqual([0, 1]);
});
