import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { useCluster } from "../scene/cluster-store";
import { trackWork } from "../scheduling/pending-work";
import { startPolling } from "../scheduling/polling";
import { lockActionsDuring } from "./action-lock";
import { whenSettled } from "./settled";
import { coverStageDuring } from "./startup-progress";

const HOUR_MS = 3_600_000;
const wait = (ms: number): Promise<void> => new Promise((resolve) => void setTimeout(resolve, ms));

/** @returns what `read` returns at the instant when the page has settled */
async function readWhenSettled<T>(read: () => T): Promise<T> {
  const result = whenSettled(() => true, 5000).then(read);
  await vi.advanceTimersByTimeAsync(6000);
  return result;
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("document", { fonts: { status: "loaded" } });
  vi.stubGlobal("requestAnimationFrame", (draw: () => void) => setTimeout(draw, 16));
  useCluster.setState({ status: "running" });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each<[string, (work: Promise<void>) => unknown]>([
  ["an action", trackWork],
  ["another cluster", coverStageDuring],
  ["a lesson's setup", (work) => lockActionsDuring(work, () => undefined)],
])("waits for %s that begins just after the call", async (_, begin) => {
  let isDone = false;
  setTimeout(() => begin(wait(1000).then(() => void (isDone = true))));
  expect(await readWhenSettled(() => isDone)).toBe(true);
});

it("does not accept the answer to a query from before the call", async () => {
  let actual = "old";
  let drawn = "";
  const poll = async (): Promise<void> => {
    const asked = actual;
    await wait(500);
    drawn = asked;
  };
  onTestFinished(startPolling(poll, HOUR_MS));
  actual = "new";
  expect(await readWhenSettled(() => drawn)).toBe("new");
});

it("waits for a query that starts meanwhile", async () => {
  let isAnswered = false;
  const poll = (): Promise<void> => wait(500).then(() => void (isAnswered = true));
  setTimeout(() => onTestFinished(startPolling(poll, HOUR_MS)), 40);
  expect(await readWhenSettled(() => isAnswered)).toBe(true);
});

it("settles although time passes and a query is always under way", async () => {
  onTestFinished(startPolling(() => wait(100), 10));
  setInterval(() => useCluster.setState(({ clock }) => ({ clock: { ...clock, time: clock.time + 1 } })), 10);
  const start = performance.now();
  expect(await readWhenSettled(() => performance.now() - start)).toBeLessThan(2000);
});

it("names what is missing after the timeout", async () => {
  const failure = whenSettled(() => false, 100).catch(String);
  await vi.advanceTimersByTimeAsync(200);
  expect(await failure).toBe("Error: not settled after 100 ms: a part is loading");
});

it("rejects after the timeout in a hidden tab, which draws no frames", async () => {
  vi.stubGlobal("document", { fonts: { status: "loaded" }, hidden: true });
  vi.stubGlobal("requestAnimationFrame", () => 0);
  const onFailure = vi.fn();
  whenSettled(() => true, 100).catch(onFailure);
  await vi.advanceTimersByTimeAsync(200);
  expect(onFailure).toHaveBeenCalledWith(new Error("not settled after 100 ms: the tab is hidden"));
});
