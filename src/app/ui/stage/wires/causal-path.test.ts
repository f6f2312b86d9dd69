import { expect, it } from "vitest";
import { actorsFromPaths } from "../../../../shared/contracts/actors";
import type { CaptionView } from "../../../worker/protocol/protocol";
import { testStageGeometry } from "../testing/stage-geometry";
import { causalPathOf } from "./causal-path";

const layout = testStageGeometry();

it("draws one line per actor, and each number once", () => {
  const ways = [1, 2, 3].map((n) => [`worker-${n}/kubelet`, "master-1/kube-apiserver"]);
  const drawn = (count: number): ReturnType<typeof causalPathOf> => {
    const caption = { key: "pods-found", values: { pods: [], nodes: [] }, about: [] } as const;
    const beat: CaptionView = {
      ...caption,
      id: 1,
      at: 0,
      cause: 0,
      weight: 1,
      ...actorsFromPaths(ways.slice(0, count)),
    };
    return causalPathOf(layout, { captions: [beat], first: undefined });
  };
  const both = drawn(2);
  expect(both.paths).toHaveLength(2);
  expect(both.paths[0]).toBe(drawn(1).paths[0]);
  expect(both.hops.map(({ number }) => number).toSorted((a, b) => a - b)).toEqual([1, 1, 2]);
});
