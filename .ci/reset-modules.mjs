// @ts-check
/**
 * A vitest setup file for tests that share a process. The page keeps state in its modules, so each file gets fresh
 * ones, and leaves no timer or stubbed global behind. Vitest itself limits `vi.mock` to its file.
 */
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, vi } from "vitest";

const MAX_IMPORT_WAIT_MS = 5000;

// The prebuilt simulation is not affected, and stays loaded and optimized.
vi.resetModules();

const { setTimeout, setInterval, setImmediate } = globalThis;
/** @type {(() => void)[]} */
const cancellations = [];

/**
 * @template {(...args: any[]) => any} Start
 * @param {Start} start @param {(timer: ReturnType<Start>) => void} cancel @returns {Start}
 */
const tracked = (start, cancel) =>
  new Proxy(start, {
    apply(_start, _self, args) {
      const timer = start(...args);
      cancellations.push(() => cancel(timer));
      return timer;
    },
  });

Object.assign(globalThis, {
  setTimeout: tracked(setTimeout, clearTimeout),
  setInterval: tracked(setInterval, clearInterval),
  setImmediate: tracked(setImmediate, clearImmediate),
});

// Registered first, so it runs after the file's own hooks.
afterAll(async () => {
  vi.useRealTimers();
  for (const cancel of cancellations) cancel();
  // An import that ended during the next file would give it modules without its mocks.
  await Promise.race([vi.dynamicImportSettled(), delay(MAX_IMPORT_WAIT_MS, undefined, { ref: false })]);
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  Object.assign(globalThis, { setTimeout, setInterval, setImmediate });
  // Vitest would keep every file's mocks, and the clusters that they refer to. It has no public API for this.
  Reflect.get(globalThis, "__vitest_mocker__").reset();
  vi.clearAllMocks();
  for (const cancel of cancellations) cancel();
});
