import { expect, it, vi } from "vitest";
import type { MarkView } from "../../../worker/protocol/protocol";
import { useCluster } from "../scene/cluster-store";
import { onAction } from "./on-action";

function setMarks(times: readonly number[]): void {
  const marks = times.map((at, done): MarkView => ({
    at,
    done,
    deed: { key: "power-on", values: { host: "worker-1" } },
  }));
  useCluster.setState(({ clock }) => ({ clock: { ...clock, marks } }));
}

it.each([
  ["a further action", [1, 5, 7], 1],
  ["an action after a rewind", [1, 3], 1],
  ["an action before all others", [0], 1],
  ["no change", [1, 5], 0],
  ["an undo", [1], 0],
  ["a restart", [], 0],
])("after %s, to %j, calls the listener %i times", (_, times, calls) => {
  setMarks([1, 5]);
  const listener = vi.fn<() => void>();
  const stop = onAction(listener);
  setMarks(times);
  stop();
  expect(listener).toHaveBeenCalledTimes(calls);
});
