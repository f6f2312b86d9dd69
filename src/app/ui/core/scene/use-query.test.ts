import { expect, it } from "vitest";
import { useCluster, type ClusterState } from "./cluster-store";
import { refreshGate } from "./use-query";

const EACH = [0, 1, 2, 3, 4, 5, 6];

it.each<[string, Partial<ClusterState["clock"]>, number, number[]]>([
  ["once a second while only time passes", {}, Infinity, [0, 5]],
  ["at once when an input changes", {}, 2, [0, 2]],
  ["at each refresh at another speed", { speed: 4 }, Infinity, EACH],
  ["at each step while paused", { playing: false }, Infinity, EACH],
])("queries %s", (_title, clock, changesAt, expected) => {
  const state = useCluster.getState();
  const isDue = refreshGate(({ clock: { time } }) => [time >= changesAt * 200_000]);
  const due = EACH.filter((refresh) =>
    isDue({
      ...state,
      clock: { ...state.clock, playing: true, speed: 1, time: refresh * 200_000, ...clock },
    }),
  );
  expect(due).toEqual(expected);
});
