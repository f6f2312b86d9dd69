import { expect, it } from "vitest";
import { gapOf } from "../../../scene/gap/gap";
import { DEFAULT_CLUSTER } from "../../../cluster/default-cluster";
import { SECOND } from "../../../machine/kernel/time";
import { HistoryNavigator } from "./history-navigator";
import { Replayer } from "./replayer";

it.each([true, false])(
  "keeps the full gap curve of both branches after undo and reload (standby: %s)",
  (withStandby) => {
    const replayer = new Replayer({});
    const navigator = new HistoryNavigator(replayer);
    const { cluster } = navigator.begin({ t: "init", config: DEFAULT_CLUSTER, withStandby });
    const [before, left] = ["worker-2", "worker-1"].map((host, place) => {
      cluster.apply({ type: "power-off", host });
      replayer.standbys?.update({
        displayed: cluster,
        actions: [{ at: cluster.kernel.now, done: place }],
        viewed: undefined,
      });
      while (replayer.standbys?.step());
      cluster.kernel.runUntil(cluster.kernel.now + 10 * SECOND);
      return gapOf(cluster, {});
    });
    expect(left?.curve.points.map(({ actual }) => actual)).toEqual([3, 2, 1]);
    for (const arrive of [() => navigator.go({ t: "undo" }), () => navigator.open(navigator.save())]) {
      const arrived = arrive().cluster;
      const other = navigator.view.branches.find(({ id }) => id !== navigator.branch);
      expect(gapOf(arrived, {})).toEqual(before);
      expect(gapOf(arrived, {}, navigator.otherGap(other?.id)).other?.points).toEqual(left?.curve.points);
    }
  },
);
