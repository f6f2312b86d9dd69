/** Tests the Application view's read model, which needs the images of Redis and ingress-nginx. */
import { describe, expect, it } from "vitest";
import { THREE_TIER_MANIFEST } from "../shared/kubernetes/three-tier";
import { Cluster } from "../cluster/cluster";
import { MAX_SERIES } from "../cluster/traffic/call-counter";
import { SECOND } from "../machine/kernel/time";
import { ClusterHarness } from "../testing/harness/cluster-harness";
import { Operator } from "../testing/harness/operator";
import { applicationOf } from "../scene/application/application";
import type { CallEdge, ApplicationGraph } from "../scene/application/types";

const INGRESS_NGINX =
  "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml";

const summary = ({ from, to, state, failure }: CallEdge): string =>
  [from.split("/").at(-1), to.replace("/default", ""), state, failure].join(" ").trim();

function viewAfter(world: ClusterHarness, seconds: number, ...lines: readonly string[]): ApplicationGraph {
  for (const line of lines) expect(new Operator(world).type(line).code, line).toBe(0);
  world.run(seconds * SECOND);
  return applicationOf(world.cluster, {}).graph;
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
    const { edges, failureChain } = applicationOf(cluster, {}).graph;
    expect(edges.map(summary)).toEqual(["api Service/db ok", "web Service/api ok", "users Service/web ok"]);
    for (const { perSecond } of edges) expect(Math.abs(perSecond - 10)).toBeLessThan(1);
    expect(edges.map(({ request }) => request?.url).slice(0, 2)).toEqual(["tcp://db:6379", "http://api/"]);
    expect(failureChain).toEqual([]);
    expect(applicationOf(cluster, { namespace: "kube-system" }).graph.edges).toEqual([]);
  });

  it("samples requests with the pod of each tier, and names the policy that drops a call", () => {
    const world = threeTier();
    const { samples } = applicationOf(world.cluster, {});
    const nameOf = (uid = ""): string => world.cluster.recorded.podByUid(uid)?.metadata.labels?.["app"] ?? "";
    expect(samples.map(({ hops }) => hops.map(({ pod }) => nameOf(pod)).join())).toEqual(
      Array(5).fill("web,api,db"),
    );
    const spec = { podSelector: { matchLabels: { app: "db" } }, ingress: [{ ports: [{ port: 80 }] }] };
    const policy = {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name: "db" },
      spec,
    };
    new Operator(world).apply(JSON.stringify(policy));
    expect(viewAfter(world, 15).failureChain.at(-1)?.denial).toMatchObject({
      policy: "default/db",
      cause: "port",
    });
    const wrongPort = viewAfter(
      world,
      30,
      "kubectl set env deploy/web UPSTREAM=http://api:5000/",
    ).failureChain.at(-1);
    expect([wrongPort?.to, wrongPort?.denial]).toEqual(["Service/default/api", undefined]);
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
    const counts = ({ edges }: ApplicationGraph): unknown =>
      edges.map((edge) => [summary(edge), edge.total, edge.failed]);
    expect(counts(applicationOf(world.cluster, { at }).graph)).toEqual(counts(early));
    expect(applicationOf(Cluster.replay(world.cluster.history, at), {}).graph).toEqual(early);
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
  expect(applicationOf(world.cluster, { namespace: "shop" }).graph.failureChain.map(summary)).toEqual([
    "client address/web failing unknown-host",
  ]);
  viewAfter(
    world,
    0,
    `kubectl -n shop exec client -- sh -c 'for i in $(seq ${MAX_SERIES}); do wget -q n$i; done; true'`,
  );
  expect(world.cluster.callCounter.series.size).toBe(MAX_SERIES);
});

it("draws an Ingress in place of its controller, and names the backend's pod as the server", () => {
  const world = new ClusterHarness({ masters: 1, traffic: 5 });
  viewAfter(world, 60, `kubectl apply -f ${INGRESS_NGINX}`);
  const rules = "--rule='shop.example.com/old*=web:80' --rule='shop.example.com/*=gone:80'";
  const { nodes, edges } = viewAfter(world, 80, `kubectl create ingress shop --class=nginx ${rules}`);
  expect(edges.map(summary)).toEqual(["shop Service/web ok", "users Ingress/shop ok"]);
  expect(edges[0]?.rule).toBe(0);
  expect(edges[1]?.request).toEqual({ from: "users", url: "http://shop.example.com/old" });
  expect(nodes.slice(1).map(({ name, mark }) => (mark ? name : `no ${name}`))).toEqual([
    "shop",
    "web",
    "web",
    "no gone",
  ]);
  const { responses, samples } = applicationOf(world.cluster, {});
  const servers = responses.map(
    ({ pod = "" }) => world.cluster.recorded.podByUid(pod)?.metadata.labels?.["app"],
  );
  expect(new Set(servers)).toEqual(new Set(["web"]));
  expect(samples.at(-1)?.hops.map(({ to }) => to)).toEqual(["Ingress/default/shop", "Service/default/web"]);
  const at = world.now;
  viewAfter(world, 70, "kubectl create ingress blog --class=nginx --rule='blog.example.com/*=web:80'");
  world.do({ type: "set-traffic-target", kind: "Ingress", namespace: "default", name: "blog" });
  expect(viewAfter(world, 5).edges.map(summary)).toContain("users Ingress/blog ok");
  expect(applicationOf(world.cluster, { at }).graph.edges.map(summary)).toContain("users Ingress/shop ok");
  const own = applicationOf(world.cluster, { namespace: "ingress-nginx" }).graph.edges.map(summary);
  expect(own).toContain("users Service/ingress-nginx/ingress-nginx-controller ok");
});

it("keeps the last 40 responses with their versions, and shows the same ones in the past", () => {
  const world = new ClusterHarness({ masters: 1, traffic: 10 });
  viewAfter(world, 10);
  viewAfter(world, 3, "kubectl set image deploy/web web=kubarium/web:2.0");
  while (!applicationOf(world.cluster, {}).responses.some(({ version }) => version?.rank === 1))
    world.run(SECOND);
  const [at, { responses }] = [world.now, applicationOf(world.cluster, {})];
  expect(responses).toHaveLength(40);
  expect(new Set(responses.flatMap(({ version }) => version?.label ?? []))).toEqual(new Set(["1.0", "2.0"]));
  const { versions } = viewAfter(world, 40);
  expect(versions).toEqual([
    { label: "1.0", rank: 0 },
    { label: "2.0", rank: 1 },
  ]);
  expect(applicationOf(world.cluster, { at }).responses).toEqual(responses);
});

it("names the use of a Secret, and never its value", () => {
  const { nodes } = viewAfter(
    new ClusterHarness({ masters: 1, traffic: 0 }),
    1,
    "kubectl create secret generic db --from-literal=PASSWORD=hunter2",
    "kubectl set env deploy/web --from=secret/db",
  );
  expect(nodes.flatMap(({ uses = [] }) => uses)).toMatchObject([
    { id: "Secret/default/db", variables: ["PASSWORD"] },
  ]);
  expect(JSON.stringify(nodes)).not.toMatch(/hunter2|aHVudGVyMg/);
});

it("charts an autoscaler's load, metrics and replicas, the same in the past as it did live", () => {
  const world = new ClusterHarness({ masters: 1, traffic: 0 });
  const scalingOf = (at?: number) =>
    applicationOf(world.cluster, { at, scaling: { workload: null } }).scaling;
  expect(scalingOf()).toBeUndefined();
  viewAfter(world, 0, "kubectl autoscale deployment web --min=3 --max=5 --cpu=10%");
  expect(scalingOf()).toMatchObject({
    workload: "Deployment/default/web",
    load: [],
    desired: [{ value: 3 }],
  });
  world.cluster.machines.users.control.requestsPerSecond = 30;
  world.run(70 * SECOND);
  const live = scalingOf()!;
  expect(live.desired.at(-1)?.value).toBe(5);
  expect(live.load.at(-1)?.value).toBeGreaterThan(25);
  expect(live.metrics).toMatchObject([{ name: "cpu", target: { text: "10%", at: live.from } }]);
  expect(live.metrics[0]?.current?.value).toBeGreaterThan(10);
  viewAfter(world, 20, "kubectl delete hpa web", "kubectl autoscale deployment web --max=5 --memory=20Mi");
  expect(scalingOf(live.to)).toEqual(live);
  expect(scalingOf()?.from).toBeGreaterThanOrEqual(live.to);
  expect(scalingOf()?.metrics).toMatchObject([{ name: "memory", target: { text: "20Mi" } }]);
});
