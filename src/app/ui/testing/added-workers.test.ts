import { expect, it } from "vitest";
import "../../../engine/lazy/whole";
import { SECOND } from "../../../machine/kernel/time";
import { SceneBuilder } from "../../../scene/scene-builder";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { captionToString } from "../../i18n/captions";

it("adds eleven workers by one command, with a story of three beats", () => {
  const harness = new ClusterHarness({ masters: 1, workers: 1 });
  const builder = new SceneBuilder(harness.cluster);
  builder.snapshot();
  builder.onUserAction();
  harness.do({ type: "add-worker", count: 11 });
  const beats: string[] = [];
  for (let step = 0; step < 40; step++) {
    builder.delta();
    while (builder.showNextBeat()) if (builder.beat) beats.push(captionToString(builder.beat));
    harness.run(SECOND / 2);
  }
  expect(harness.cluster.recorded.nodesReady()).toBe(13);
  expect(beats).toEqual([
    expect.stringMatching(/^You added 11 machines/),
    expect.stringMatching(/registers/),
    expect.stringMatching(/Ready/),
  ]);
});
