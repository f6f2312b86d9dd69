import { expect, it } from "vitest";
import { gapOf } from "../../scene/gap/gap";
import { DEFAULT_CLUSTER } from "../../sim/cluster/default-cluster";
import { SECOND } from "../../sim/kernel/time";
import { Travel } from "./travel";

it.each([true, false])(
  "keeps the full gap curve of both branches after undo and reload (standby: %s)",
  (spare) => {
    const travel = new Travel(() => 0, {});
    const { cluster } = travel.begin({ t: "init", config: DEFAULT_CLUSTER, spare });
    const [before, left] = ["worker-2", "worker-1"].map((host, place) => {
      cluster.apply({ type: "power-off", host });
      travel.noteAction(place, cluster.history.entries[place]!);
      travel.work(1);
      cluster.kernel.runUntil(cluster.kernel.now + 10 * SECOND);
      return gapOf(cluster, {});
    });
    expect(left?.curve.points.map(({ actual }) => actual)).toEqual([3, 2, 1]);
    for (const arrive of [() => travel.undo({ t: "undo" }), () => travel.open(travel.save())]) {
      const arrived = arrive().cluster;
      const other = travel.view.branches.find(({ id }) => id !== travel.branch);
      expect(gapOf(arrived, {})).toEqual(before);
      expect(gapOf(arrived, {}, travel.otherGap(other?.id)).other?.points).toEqual(left?.curve.points);
    }
  },
);
