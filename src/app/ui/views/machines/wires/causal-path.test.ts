import { expect, it } from "vitest";
import { actorsFromPaths } from "../../../../../shared/contracts/actors";
import type { CaptionView } from "../../../../worker/protocol/protocol";
import { testStageGeometry } from "../testing/stage-geometry";
import { crossesRect, expandRect, type Point } from "../../shared/kit/geometry";
import { processRect } from "../layout/layout";
import { causalPathOf } from "./causal-path";

const layout = testStageGeometry();

it("draws one line per actor", () => {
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
  expect(both.paths[0]).toEqual(drawn(1).paths[0]);
  expect(both.hops).toEqual([]);
});

const SERVER = "master-1/kube-apiserver";
const watchOf = (to: string) =>
  ({ from: SERVER, to, type: "ADDED", kind: "Pod", namespace: "default", name: "web" }) as const;

function touches(point: Point | undefined, process: string): boolean {
  const [host = "", name = ""] = process.split("/");
  return crossesRect([point!], expandRect(processRect(layout, host, name)!, 1, 1, 1));
}

it.each(["master-1/kube-scheduler", "master-1/kube-controller-manager", "worker-2/kubelet"])(
  "draws the watch of %s beside the write",
  (to) => {
    const drawn = (more: object) =>
      causalPathOf(layout, { captions: [{ about: [], path: [to, SERVER], ...more }], first: undefined });
    const { watches: [dotted = []] = [], paths } = drawn({ watch: watchOf(to) });
    expect([touches(dotted[0], SERVER), touches(dotted.at(-1), to)]).toEqual([true, true]);
    expect(dotted.filter((point) => paths.flat().some((other) => other.join() === point.join()))).toEqual([]);
    expect(drawn({})).toMatchObject({ watches: [], paths });
  },
);

it("draws a chain of causes only with arrows to or from the API server", () => {
  const actors = [
    "workstation/kubectl",
    "master-1/kube-controller-manager",
    "master-1/kube-scheduler",
    "worker-2/kubelet",
  ];
  const captions = actors.map((actor) => ({ about: [], path: [actor, SERVER] }));
  const { paths, hops } = causalPathOf(layout, { captions, first: 1 });
  expect(hops.map(({ number }) => number)).toEqual([1, 2, 3, 4]);
  expect(paths.map((points) => touches(points.at(-1), SERVER))).toEqual([true, true, true, true]);
});
