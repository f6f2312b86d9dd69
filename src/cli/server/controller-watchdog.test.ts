import { expect, it, onTestFinished, vi } from "vitest";
import { Sandbox } from "../../cluster/custom-controller/sandbox";
import { Kernel } from "../../machine/kernel/kernel";
import { SECOND } from "../../machine/kernel/time";
import { Watchdog } from "./controller-watchdog";

const HANG = 'const text = "a".repeat(2e6); for (;;) text.indexOf("a".repeat(1e3) + "b");';
const TIMEOUT = expect.objectContaining({ code: "ERR_CONTROLLER_TIMEOUT", pod: "shop/slow" });

/** Replaces the real clock, and returns a function that advances it. */
function fakeClock(): (ms: number) => void {
  let now = 0;
  const spy = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => spy.mockRestore());
  return (ms) => void (now += ms);
}

const blockForever = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);

function reconcileOnce(source: string, watchdog: Watchdog): unknown {
  const sandbox = new Sandbox({
    seed: 1,
    now: () => 0,
    log: () => undefined,
    guard: (action) => watchdog.run("shop/slow", action),
  });
  sandbox.load(source);
  const replies: (() => void)[] = [];
  const promise = sandbox.start({}, (call) => {
    replies.push(() => sandbox.respond(call, { value: {} }));
    return { isPending: true };
  });
  for (const reply of replies) reply();
  return sandbox.finish(promise);
}

it.each([
  ["the module", HANG],
  ["a getter of watch", `export const watch = { get for() { ${HANG} } };`],
  ["reconcile", `export function reconcile() { ${HANG} }`],
  ["the code after a write", `export async function reconcile(_, k8s) { await k8s.create({}); ${HANG} }`],
  ["a getter of an error", `export function reconcile() { throw { get stack() { ${HANG} } }; }`],
  ["an unhandled rejection", `export function reconcile() { Promise.reject({ toJSON() { ${HANG} } }); }`],
])("terminates a hang in %s, and stops the clock", (_, source) => {
  const kernel = new Kernel({ seed: 1 });
  expect(() => reconcileOnce(source, new Watchdog(kernel, 0.3))).toThrow(TIMEOUT);
  expect(() => kernel.runUntil(SECOND)).toThrow(TIMEOUT);
  expect(kernel.now).toBe(0);
});

it("passes results and errors through", () => {
  const watchdog = new Watchdog(new Kernel({ seed: 1 }), 60);
  const source = "export const reconcile = () => ({ requeue: true });";
  expect(reconcileOnce(source, watchdog)).toEqual({ ok: true, value: { requeue: true } });
  expect(() => reconcileOnce("for (;;);", watchdog)).toThrow("endless loop");
  expect(watchdog.timeout).toBeUndefined();
});

it("adds up calls in quick succession, and names the pod that used the most time", () => {
  const spend = fakeClock();
  const watchdog = new Watchdog(new Kernel({ seed: 1 }), 3600);
  for (let call = 0; call < 6; call++) watchdog.run("shop/slow", () => spend(600_000));
  expect(() => watchdog.run("shop/last", blockForever)).toThrow(TIMEOUT);
});

it("restores the budget as virtual time passes, and forgets earlier usage", () => {
  const spend = fakeClock();
  const kernel = new Kernel({ seed: 1 });
  const watchdog = new Watchdog(kernel, 60);
  for (let call = 0; call < 10; call++) {
    watchdog.run("shop/steady", () => spend(30_000));
    kernel.runUntil(kernel.now + 30 * SECOND);
  }
  watchdog.run("shop/slow", () => spend(60_000));
  expect(() => watchdog.run("shop/steady", blockForever)).toThrow(TIMEOUT);
});
