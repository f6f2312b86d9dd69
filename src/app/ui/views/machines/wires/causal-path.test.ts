import { expect, it } from "vitest";
import { actorsFromPaths } from "../../../../../shared/contracts/actors";
import type { CaptionView } from "../../../../worker/protocol/protocol";
import { testStageGeometry } from "../testing/stage-geometry";
import { causalPathOf, RADIUS } from "./causal-path";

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

it.each(["master-1/kube-scheduler", "master-1/kube-controller-manager", "worker-2/kubelet"])(
  "draws a watch from the API server to the disc of %s, apart from the write",
  (to) => {
    const from = "master-1/kube-apiserver";
    const watch = { from, to, type: "ADDED", kind: "Pod", namespace: "default", name: "web" } as const;
    const drawn = (more: object) =>
      causalPathOf(layout, { captions: [{ about: [], path: [to, from], ...more }], first: undefined });
    const {
      watches: [dotted = ""] = [],
      hops: [actor],
      paths,
    } = drawn({ watch });
    const [x = 0, y = 0] = dotted.split("L").at(-1)!.split(",").map(Number);
    expect(Math.hypot(x - actor!.x, y - actor!.y)).toBeGreaterThan(RADIUS);
    expect(Math.hypot(x - actor!.x, y - actor!.y)).toBeLessThan(RADIUS + 4);
    expect(drawn({})).toMatchObject({ watches: [], paths });
  },
);
