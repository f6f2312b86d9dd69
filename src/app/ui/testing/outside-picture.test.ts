/** Compares the load balancer, the ports and the lines that Addresses draws with the cluster's actual state. */
import { beforeAll, expect, it } from "vitest";
import "../../../engine/lazy/whole";
import type { CloudLoadBalancerView } from "../../../kubernetes/cloud/load-balancer";
import { SECOND } from "../../../machine/kernel/time";
import { addressesOf } from "../../../scene/addresses/addresses";
import type { AddressesQuery, AddressesView } from "../../../scene/addresses/types";
import { SceneBuilder } from "../../../scene/scene-builder";
import { assertDefined } from "../../../shared/assert";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { KubectlStation } from "../../../testing/harness/kubectl";
import { Operator } from "../../../testing/harness/operator";
import { callLegs, withoutRules } from "../views/machines/addresses/call-legs";
import { entranceOf, permanentLines, type Entrance } from "../views/machines/addresses/entrance";
import { packetAt, type Packet } from "../views/machines/addresses/packet";
import { routerRows } from "../views/machines/addresses/router-rows";
import { TraceMap } from "../views/tour/request/trace-map";

const WORKERS = ["worker-1", "worker-2", "worker-3"];
const CONTROLLER =
  "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml";

let world: ClusterHarness;

function kubectl(line: string, seconds = 20): void {
  expect(new KubectlStation(world).run(line)).toMatchObject({ code: 0 });
  world.run(seconds * SECOND);
}

beforeAll(() => {
  world = new ClusterHarness({ masters: 1, workers: 3, traffic: 0 }, { rounds: true });
  kubectl("scale deployment web --replicas=1");
});

const viewOf = (query: Partial<AddressesQuery> = {}): AddressesView =>
  addressesOf(world.cluster, {
    service: "default/web",
    nodes: WORKERS,
    preferred: [],
    maxExpanded: 3,
    ...query,
  });

/** For each line from the load balancer, whether it is drawn as usable. */
function drawnLines(query?: Partial<AddressesQuery>): Record<string, boolean> {
  const view = viewOf(query);
  const entrance = assertDefined(entranceOf(view, undefined, true), "web is exposed");
  const lines = permanentLines(entrance, view.nodes).filter(({ from }) => from === "balancer");
  return Object.fromEntries(lines.map(({ to, isFailing }) => [to.replace("port:", ""), !isFailing]));
}

function actualHealth(): Record<string, boolean> {
  const process = world.cluster.kernel.network.host("cloud").processes.get("lb-default-web");
  // A process's view has no type of its own.
  const { targets } = assertDefined(process, "web has a load balancer").view as CloudLoadBalancerView;
  return Object.fromEntries(targets.map(({ name, healthy }) => [name, healthy]));
}

const unhealthy = (health: Record<string, boolean>): string[] => WORKERS.filter((name) => !health[name]);

interface Stop {
  readonly packet: Packet;
  readonly view: AddressesView;
  readonly entrance: Entrance | undefined;
  /** The ends of the lines that the request has taken, without pods' nodes and suffixes. */
  readonly way: string;
}

function stopsOf(url: string, from = "users"): readonly Stop[] {
  world.do({ type: "trace-request", from, url });
  const trace = world.cluster.tracer.finishCommand();
  const map = new TraceMap(trace, new SceneBuilder(world.cluster).snapshot().pods);
  const count = (trace.failedHop ?? trace.hops.length) + 1;
  return Array.from({ length: count }, (_, index) => {
    const path = assertDefined(map.explain(index, count).request, "a trace has a path");
    const packet = assertDefined(packetAt(path), "a stop has a packet");
    const view = viewOf({ service: packet.service ?? "default/web", traced: packet.traced });
    const legs = callLegs(path, packet).filter(({ state }) => state !== "next");
    expect(legs.slice(1).map((leg) => leg.from)).toEqual(legs.slice(0, -1).map(({ to }) => to));
    const joined = withoutRules(legs);
    expect(joined.slice(1).map((leg) => leg.from)).toEqual(joined.slice(0, -1).map(({ to }) => to));
    expect(joined.filter((leg) => `${leg.from} ${leg.to}`.includes("/rules"))).toEqual([]);
    const ends = [...legs.slice(0, 1).map((leg) => leg.from), ...legs.map(({ to }) => to)];
    const way = ends
      .map((end) => /^worker-\d\/([a-z]+)/.exec(end)?.[1] ?? end.replace(/[:/].*/, ""))
      .join(" ");
    return { packet, view, entrance: entranceOf(view, packet, true), way };
  });
}

const addressOf = (key: string): string | undefined =>
  world.cluster.recorded.services.get(key)?.status.loadBalancer?.ingress?.[0]?.ip;

it("leads a request through the load balancer to the port of the node that it chose", () => {
  const stops = stopsOf(`http://${addressOf("default/web")}/`);
  expect([stops[0]?.way, stops.at(-1)?.way]).toEqual([
    "users balancer port",
    "users balancer port rules web",
  ]);
  const entered = [...(stops[0]?.entrance?.ports ?? [])].filter(([, port]) => port.isEntered);
  expect(entered.map(([name]) => name)).toEqual([stops[1]?.packet.match?.host]);
});

it("leads a request for a node port straight to it, and draws no entrance for a request from a node", () => {
  const [port] = viewOf().entry?.nodePorts ?? [];
  const url = `http://${world.cluster.kernel.network.host("worker-2").ip}:${port}/`;
  expect(stopsOf(url).at(-1)).toMatchObject({
    way: "users port rules web",
    entrance: { balancer: undefined },
  });
  expect(stopsOf(url, "worker-1").filter(({ entrance }) => entrance)).toEqual([]);
});

it("draws an Ingress without a controller as ignored, and with one all its rules and the whole way", () => {
  kubectl(
    "create ingress shop --class=nginx --rule=shop.example/*=web:80 --rule=shop.example/api*=web:80",
    1,
  );
  const rowsAt = (stop: Stop | undefined): string[] =>
    routerRows(stop?.view.httpRules ?? [], stop?.packet.routing?.hop).rows.map(
      ({ site, isWinner }) => `${site} ${isWinner}`,
    );
  const ignored = stopsOf("http://shop.example/api/orders").at(-1);
  expect(ignored).toMatchObject({ way: "", packet: { routing: { isIgnored: true } } });
  expect(rowsAt(ignored)).toEqual(["shop.example/ false", "shop.example/api false"]);
  kubectl(`apply -f ${CONTROLLER}`, 130);
  const [atPod, response] = stopsOf("http://shop.example/api/orders").slice(-2);
  expect([atPod?.way, response?.way]).toEqual(Array(2).fill("users balancer port rules ingress web"));
  expect(atPod?.view.service).toBe("ingress-nginx/ingress-nginx-controller");
  expect(rowsAt(atPod)).toEqual(["shop.example/ false", "shop.example/api true"]);
  const shorterAt = (stop: Stop | undefined): boolean[] =>
    routerRows(stop?.view.httpRules ?? [], stop?.packet.routing?.hop).rows.map(({ isShorter }) => isShorter);
  expect(shorterAt(atPod)).toEqual([true, false]);
  expect(shorterAt(stopsOf("http://shop.example/cart").at(-1))).toEqual([false, false]);
});

it("resolves the host of an Ingress on the workstation, but not on a node or in place of a public site", () => {
  kubectl("create ingress fake --class=nginx --rule=raw.githubusercontent.com/*=web:80", 70);
  const operator = new Operator(world);
  const printed = (line: string): string => operator.type(line).screen;
  expect(printed("curl -sS http://shop.example/api")).toContain("kubarium/web:1.0");
  expect(printed("curl -sS http://other.example/ || true")).toContain("Could not resolve host");
  expect(printed("ssh worker-1 curl -sS http://shop.example/ || true")).toContain("Could not resolve host");
  expect(printed(`curl -sS ${CONTROLLER} | grep -m1 kind:`)).toContain("kind: Namespace");
  expect(stopsOf("http://shop.example/", "workstation").at(-1)?.packet.result?.ok).toBe(true);
});

it("crosses out the nodes that the load balancer holds to be unhealthy, now and in the past", () => {
  const seen: (readonly [number, Record<string, boolean>])[] = [];
  const follow = (): string[] => {
    for (let second = 0; second < 20; second++) {
      world.run(SECOND);
      expect(drawnLines()).toEqual(actualHealth());
      seen.push([world.now, actualHealth()]);
    }
    return unhealthy(drawnLines());
  };
  const node = [...world.cluster.recorded.pods.values()].find(
    ({ metadata }) => metadata.labels?.["app"] === "web",
  )?.spec.nodeName;
  const others = WORKERS.filter((name) => name !== node);
  expect(follow()).toEqual([]);
  world.do({ type: "power-off", host: others[0] ?? "" });
  expect(follow()).toEqual(others.slice(0, 1));
  kubectl(`patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`, 0);
  expect(follow()).toEqual(others);
  expect(stopsOf(`http://${addressOf("default/web")}/`)[0]?.packet.arrival?.host).toBe(node);
  expect(drawnLines({ maxExpanded: 1 })).toEqual({ [node ?? ""]: true, "other-nodes": false });
  expect(entranceOf(viewOf(), undefined, false)?.balancer?.checks).toEqual([]);
  const last = world.now;
  kubectl(`patch service web -p '{"spec":{"type":"NodePort"}}'`);
  expect(drawnLines()).toEqual({});
  for (const [at, health] of [...seen, [last, seen.at(-1)?.[1]] as const])
    expect(drawnLines({ at })).toEqual(health);
});
