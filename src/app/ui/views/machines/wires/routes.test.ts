import { describe, expect, it } from "vitest";
import { testStageGeometry } from "../testing/stage-geometry";
import {
  bottom,
  centreX,
  onCard,
  crossesRect,
  expandRect,
  type Point,
  type Rect,
} from "../../shared/kit/geometry";
import { processRect, rulesRect } from "../layout/layout";
import { slotRect } from "../layout/pod-places";
import { pointAlongRoute, createRouter } from "./routes";

const layout = testStageGeometry({ workers: 5, area: { w: 1200, h: 900 } }, { slots: 6 });
const route = createRouter(layout, () => [
  { name: "web-1", slot: 4 },
  { name: "web-2", slot: 1 },
]);

const PAIRS: readonly (readonly [string, string, readonly string[]])[] = [
  ["worker-1/kubelet", "master-2/kube-apiserver", ["load-balancer"]],
  ["master-3/kube-apiserver", "worker-5/kubelet", ["load-balancer"]],
  ["master-1/kube-scheduler", "master-1/kube-apiserver", []],
  ["master-1/kube-scheduler", "master-3/kube-apiserver", ["load-balancer"]],
  ["master-1/kube-apiserver", "master-1/etcd", []],
  ["master-1/etcd", "master-2/etcd", []],
  ["master-1/etcd", "master-3/etcd", []],
  ["workstation/kubectl", "master-1/kube-apiserver", ["load-balancer"]],
  ["users/users", "worker-3/rules", []],
  ["worker-1/web-1/web", "worker-1/rules", []],
  ["worker-1/web-1/web", "worker-1/web-2/web", ["worker-1"]],
  ["worker-1/web-1/web", "worker-5/web-2/web", ["worker-1"]],
  ["worker-3/kube-proxy", "cloud/lb-default-web", []],
  ["users/users", "worker-5/web-1/web", ["cloud", "worker-2"]],
  ["worker-1/web-1/web", "users/users", ["worker-1", "cloud"]],
  ["cloud/lb-default-web", "worker-1/kube-proxy", []],
  ["worker-1/web-1/web", "worker-5/web-2/web", []],
  ["worker-1/kubelet", "worker-1/containerd", []],
  ["worker-1/kubelet", "worker-1/web-1/web", []],
  ["worker-5/web-1/web", "master-1/kube-apiserver", []],
  ["master-2/cloud-controller-manager", "master-2/kube-apiserver", []],
  ["master-2/cloud-controller-manager", "cloud/cloud", []],
];

function pointsOf(from: string, to: string, via: readonly string[], isDirect = false): Point[] {
  const flat = route(from, to, via, isDirect)?.points ?? [];
  return flat.flatMap((x, at): Point[] => (at % 2 === 0 ? [[x, flat[at + 1]!]] : []));
}

describe("routes", () => {
  it.each(["worker-1", "worker-2", "worker-5", "master-3"])(
    "a call to the kubelet of %s bypasses the load balancer",
    (host) => {
      for (const server of ["master-1/kube-apiserver", "master-2/kube-apiserver"]) {
        const points = pointsOf(server, `${host}/kubelet`, [], true);
        expect(crossesRect(points, layout.hosts.get("load-balancer")!)).toBe(false);
        expect(points.slice(1).filter(([x, y], at) => x !== points[at]![0] && y !== points[at]![1])).toEqual(
          [],
        );
        expect(pointsOf(`${host}/kubelet`, server, [], true)).toEqual(points.toReversed());
      }
    },
  );

  it.each([
    ["users/users", "worker-5/web-1/web", ["cloud", "worker-2"], ["worker-2"]],
    ["worker-5/web-1/web", "users/users", ["worker-2", "cloud"], ["worker-2"]],
    ["users/users", "worker-1/web-1/web", ["cloud", "worker-1"], ["worker-1"]],
    ["worker-1/web-1/web", "worker-5/web-2/web", ["worker-1"], ["worker-1"]],
    ["worker-1/web-1/web", "worker-1/web-2/web", ["worker-1"], ["worker-1"]],
    ["worker-1/web-1/web", "worker-1/rules", [], ["worker-1"]],
    ["worker-1/web-1/web", "worker-5/web-2/web", [], []],
  ])("a route from %s to %s via %j passes the rules of %j, but not kube-proxy", (from, to, via, expected) => {
    const touched = (boxOf: (host: string) => Rect | undefined): string[] =>
      layout.workers.filter((host) =>
        crossesRect(pointsOf(from, to, via), expandRect(boxOf(host)!, 1, 0, 0)),
      );
    expect(touched((host) => rulesRect(layout, host))).toEqual(expected);
    expect(touched((host) => processRect(layout, host, "kube-proxy"))).toEqual([]);
  });

  it.each(PAIRS)("a route from %s to %s is axis-aligned", (from, to, via) => {
    const way = route(from, to, via);
    expect(way).toBeDefined();
    const points = way?.points ?? [];
    for (let at = 2; at < points.length; at += 2) {
      const straight = points[at] === points[at - 2] || points[at + 1] === points[at - 1];
      expect(straight, `piece ${at / 2}`).toBe(true);
    }
  });

  it("a response takes its request's route in reverse", () => {
    const there = route("worker-1/kubelet", "master-2/kube-apiserver", ["load-balancer"]);
    const back = route("master-2/kube-apiserver", "worker-1/kubelet", ["load-balancer"]);
    expect(back?.length).toBeCloseTo(there?.length ?? -1);
    expect(back?.points.slice(0, 2)).toEqual(there?.points.slice(-2));
  });

  it("a route to an API server passes through the load balancer", () => {
    const way = pointsOf("worker-4/kubelet", "master-1/kube-apiserver", ["load-balancer"]);
    expect(way).toContainEqual(layout.hub);
  });

  it.each([
    ["master-2/cloud-controller-manager", "cloud/cloud"],
    ["cloud/lb-default-web", "worker-1/kube-proxy"],
  ])("a route from %s to %s avoids the load balancer", (from, to) => {
    expect(crossesRect(pointsOf(from, to, []), layout.hosts.get("load-balancer")!)).toBe(false);
  });

  it("a route to a pod ends at the pod's slot", () => {
    const way = route("users/users", "worker-5/web-1/web", ["cloud", "worker-2"]);
    const slot = slotRect(layout, "worker-5", 4);
    expect(way?.points.slice(-2)).toEqual([centreX(slot!), bottom(slot!)]);
  });

  it.each(PAIRS)("a route from %s to %s crosses no process box or pod", (from, to, via) => {
    const points = pointsOf(from, to, via);
    const crossed = [...layout.plans].flatMap(([id, { parts }]) =>
      [...parts, ...layout.pods.get(id)!].flatMap(([name, box]) =>
        crossesRect(points, onCard(layout.hosts.get(id)!, box)) ? `${id} ${name}` : [],
      ),
    );
    expect(crossed).toEqual([]);
  });

  it("are cached for each pair of endpoints", () => {
    expect(route("master-1/etcd", "master-2/etcd", [])).toBe(route("master-1/etcd", "master-2/etcd", []));
  });

  it("are undefined for an unknown host", () => {
    expect(route("worker-99/kubelet", "master-1/kube-apiserver", [])).toBeUndefined();
  });
});

describe("pointAlongRoute", () => {
  const way = { points: [0, 0, 10, 0, 10, 30], length: 40 };

  it.each([
    [0, 0, 0],
    [0.25, 10, 0],
    [0.5, 10, 10],
    [1, 10, 30],
    [7, 10, 30],
    [-1, 0, 0],
  ])("maps fraction %d to (%d, %d)", (share, x, y) => {
    expect(pointAlongRoute(way, share)).toEqual([x, y]);
  });
});
