/** Tests the Traffic view's read model, which needs the images of Redis and ingress-nginx. */
import { describe, expect, it } from "vitest";
import { THREE_TIER_MANIFEST } from "../shared/kubernetes/three-tier";
import { Cluster } from "../cluster/cluster";
import { MAX_SERIES } from "../cluster/traffic/call-counter";
import { SECOND } from "../machine/kernel/time";
import { ClusterHarness } from "../testing/harness/cluster-harness";
import { Operator } from "../testing/harness/operator";
import { trafficOf } from "../scene/traffic/traffic";
import type { TrafficEdge, TrafficGraph } from "../scene/traffic/types";

const INGRESS_NGINX =
  "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml";

const summary = ({ from, to, state, failure }: TrafficEdge): string =>
  [from.split("/").at(-1), to.replace("/default", ""), state, failure].join(" ").trim();

function viewAfter(world: ClusterHarness, seconds: number, ...lines: readonly string[]): TrafficGraph {
  for (const line of lines) expect(new Operator(world).type(line).code, line).toBe(0);
  world.run(seconds * SECOND);
  return trafficOf(world.cluster, {});
}

function threeTier(): ClusterHarness {
  const world = new ClusterHarness({ masters: 1, traffic: 10 });
  new Operator(world).apply(THREE_TIER_MANIFEST);
  world.run(70 * SECOND);
  return world;
}

describe("the three-tier sample", () => {
  it("has one edge for each tier, and none for probes, DNS or the control plane", () => {
    const { cluster } = threeTier();
    const { edges, failureChain } = trafficOf(cluster, {});
    expect(edges.map(summary)).toEqual(["api Service/db ok", "web Service/api ok", "users Service/web ok"]);
    for (const { perSecond } of edges) expect(Math.abs(perSecond - 10)).toBeLessThan(1);
    expect(edges.map(({ request }) => request?.url).slice(0, 2)).toEqual(["tcp://db:6379", "http://api/"]);
    expect(failureChain).toEqual([]);
    expect(trafficOf(cluster, { namespace: "kube-system" }).edges).toEqual([]);
  });

  it("traces user errors to db when its node fails, both live and when rewound or replayed", () => {
    const world = threeTier();
    world.do({
      type: "power-off",
      host: world.cluster.recorded.pods.get("default/db-0")?.spec.nodeName ?? "",
    });
    const early = viewAfter(world, 15);
    const at = world.now;
    expect(early.failureChain.map(summary).at(-1)).toBe("api Service/db failing unreachable");
    const late = viewAfter(world, 100);
    expect(late.failureChain.map(summary)).toEqual([
      "users Service/web affected 502",
      "web Service/api affected 502",
      "api Service/db failing unknown-host",
    ]);
    expect(late.failureChain.at(-1)?.request?.url).toBe("tcp://db:6379");
    const counts = ({ edges }: TrafficGraph): unknown =>
      edges.map((edge) => [summary(edge), edge.total, edge.failed]);
    expect(counts(trafficOf(world.cluster, { at }))).toEqual(counts(early));
    expect(trafficOf(Cluster.replay(world.cluster.history, at), {})).toEqual(early);
  });

  it("keeps the idle edge behind a wrong targetPort, and reports the recovery", () => {
    const world = threeTier();
    const setPort = (port: number): string =>
      `kubectl patch svc api -p '{"spec":{"ports":[{"port":80,"targetPort":${port}}]}}'`;
    expect(viewAfter(world, 15, setPort(81)).edges.map(summary)).toEqual([
      "api Service/db idle",
      "web Service/api failing refused",
      "users Service/web affected 502",
    ]);
    expect(viewAfter(world, 6, setPort(8080)).edges.map(({ state }) => state)).toEqual([
      "ok",
      "recovered",
      "recovered",
    ]);
  });

  it("ends the failure chain of a loop at the call that closes it", () => {
    const { failureChain } = viewAfter(threeTier(), 30, "kubectl set env deploy/api UPSTREAM=http://web/");
    expect(failureChain.map(summary).at(-1)).toBe("api Service/web affected 502");
  });
});

it("shows no failures in a newly started cluster", () => {
  expect(viewAfter(new ClusterHarness({ traffic: 10 }), 0).edges.map(summary)).toEqual([
    "users Service/web ok",
  ]);
});

it("attributes calls from another namespace, and limits the number of series", () => {
  const world = new ClusterHarness({ masters: 1, traffic: 0 });
  const loop = "while true; do wget -qO- web.default; wget -qO- web; sleep 1; done";
  const view = viewAfter(
    world,
    20,
    "kubectl create ns shop",
    `sleep 2; kubectl -n shop run client --image=busybox -- sh -c '${loop}'`,
  );
  expect(view.edges.map(summary)).toEqual(["client Service/web ok"]);
  expect(trafficOf(world.cluster, { namespace: "shop" }).failureChain.map(summary)).toEqual([
    "client address/web failing unknown-host",
  ]);
  viewAfter(
    world,
    0,
    `kubectl -n shop exec client -- sh -c 'for i in $(seq ${MAX_SERIES}); do wget -q n$i; done; true'`,
  );
  expect(world.cluster.callCounter.series.size).toBe(MAX_SERIES);
});

it("shows the path from users through the ingress controller to the backend Service", () => {
  const world = new ClusterHarness({ masters: 1, traffic: 5 });
  viewAfter(world, 60, `kubectl apply -f ${INGRESS_NGINX}`);
  const { nodes, edges } = viewAfter(
    world,
    80,
    "kubectl create ingress shop --class=nginx --rule='shop.example.com/*=web:80'",
  );
  const active = edges.filter(({ total }) => total > 0);
  expect(active.map(summary)).toEqual([
    "ingress-nginx-controller Service/web ok",
    "users Service/ingress-nginx/ingress-nginx-controller ok",
  ]);
  expect(active[1]?.request).toEqual({ from: "users", url: "http://shop.example.com/" });
  expect(nodes.flatMap(({ publishes = [] }) => publishes)).toEqual(["Ingress shop"]);
});
