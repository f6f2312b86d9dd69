import { beforeAll, expect, it } from "vitest";
import "../../../../../engine/lazy/whole";
import { SceneBuilder } from "../../../../../scene/scene-builder";
import type { RequestTrace, TraceRequest } from "../../../../../shared/contracts/request-trace";
import { SECOND } from "../../../../../machine/kernel/time";
import { ClusterHarness } from "../../../../../testing/harness/cluster-harness";
import { KubectlStation } from "../../../../../testing/harness/kubectl";
import type { Scene } from "../../../../worker/protocol/protocol";
import { defaultRequest, suggestUrls } from "../../../core/actions/default-request";
import { addressOwners, requestStops, type RequestStop } from "./request-stops";
import { TraceMap } from "./trace-map";

const CLIENT = "default/client";

let world: ClusterHarness;
let scene: Scene;

beforeAll(() => {
  world = new ClusterHarness({ masters: 1, workers: 2 });
  const station = new KubectlStation(world);
  station.run("run client --image=nginx");
  station.run("run loop --image=kubarium/web:1.0 --env=UPSTREAM=http://loop/ --port=8080");
  station.run("expose pod loop --port=80 --target-port=8080");
  station.run("expose deployment web --name=internal --port=81 --target-port=8080");
  station.run("expose deployment web --name=headless --port=8080 --cluster-ip=None");
  station.run("expose deployment web --name=node --port=80 --target-port=8080 --type=NodePort");
  station.run("create service clusterip empty --tcp=80");
  station.run("create service clusterip unready --clusterip=None");
  station.run("create ingress shop --rule=shop.example/cart=web:80");
  world.run(30 * SECOND);
  scene = new SceneBuilder(world.cluster).snapshot();
});

function send({ from, url }: TraceRequest): RequestTrace {
  world.do({ type: "trace-request", from, url });
  return world.cluster.tracer.finishCommand();
}

const stopsOf = (trace: RequestTrace): readonly RequestStop[] =>
  requestStops(trace, new TraceMap(trace, scene.pods).nameOf);
/** The rows that the stop's card shows. */
const factsOf = (stop: RequestStop | undefined): Record<string, string | undefined> =>
  Object.fromEntries(stop?.facts.filter(([, value]) => value) ?? []);
const requestTo = (id: string): TraceRequest => defaultRequest({ scene, entity: { kind: "service", id } });

it.each([
  ["web", "users", /^Load balancer,Service rules,(Route,)?Pod,Response$/],
  ["node", "users", /^Service rules,(Route,)?Pod,Response$/],
  ["internal", CLIENT, /^DNS,Service rules,(Route,)?Pod,Response$/],
  ["headless", CLIENT, /^DNS,(Route,)?Pod,Response$/],
])("reaches the Service %s from %s by default", (service, from, names) => {
  const trace = send(requestTo(`default/${service}`));
  expect(trace).toMatchObject({ from, ok: true });
  expect(
    stopsOf(trace)
      .map(({ name }) => name)
      .join(),
  ).toMatch(names);
});

it("calls an Ingress at the host and path of its first rule", () => {
  expect(requestTo("Ingress/default/shop")).toMatchObject({ from: "users", url: "http://shop.example/cart" });
});

it.each([
  [CLIENT, "http://empty/", "The selector of Service empty matches no pod"],
  [CLIENT, "http://internal:8080/", "has no port 8080. Its ports: 81."],
  [CLIENT, "http://kube-dns/", "Check whether you mean kube-dns.kube-system."],
  [CLIENT, "http://web.svc.cluster.local/", "The name lacks the namespace. Call web.default."],
  [CLIENT, "http://web.default.cluster.local/", "The name lacks the part svc. Call web.default."],
  [CLIENT, "http://web.kube-system/", "A Service of that name is in the namespace default."],
  [CLIENT, "http://headless/", "It listens on 8080."],
  ["users", "http://web/", "Service names resolve only in pods."],
  ["users", "http://10.96.0.10/", "works only inside the cluster"],
  ["users", "http://203.0.113.10:81/", "Service web has no port 81. Its ports: 80."],
])("ends a request from %s to %s with its cause", (from, url, explanation) => {
  const last = stopsOf(send({ from, url })).at(-1);
  expect(last?.state).toBe("failed");
  expect(`${last?.caption.sentence} ${last?.caption.more}`).toContain(explanation);
});

it("does not attribute a missing response to the Service's rules", () => {
  const trace = send(requestTo("default/node"));
  const hops = trace.hops.slice(0, 1).map((hop) => ({ ...hop, cause: "no-response" as const }));
  expect(stopsOf({ ...trace, ok: false, failedHop: 0, hops })[0]?.caption.subject).toBe("no response");
});

it("draws a connected path at every stop of a loop of calls", () => {
  const trace = send({ from: CLIENT, url: "http://loop/" });
  const stops = stopsOf(trace);
  const map = new TraceMap(trace, scene.pods);
  expect(stops.at(-1)?.hop?.depth).toBeGreaterThan(0);
  for (const index of stops.keys()) {
    const legs = map.explain(index, stops.length).request?.legs.filter(({ state }) => state !== "next") ?? [];
    expect(legs[0]?.from).toMatch(/\/client\/$/);
    expect(legs.slice(1).map(({ from }) => from)).toEqual(legs.slice(0, -1).map(({ to }) => to));
  }
});

it("marks a DNS name as found only if it has an address", () => {
  const namesTried = (url: string): string | undefined =>
    new Map(stopsOf(send({ from: CLIENT, url }))[0]?.facts).get("tried");
  expect(namesTried("http://unready/")).toMatch(/^✕[^✓]+$/);
  expect(namesTried("http://web.default/")).toMatch(/^✕.*✓\sweb.default.svc.cluster.local$/);
});

it("resolves a packet's source IP to the client pod, or to the node after SNAT", () => {
  const sourceAtPod = (trace: RequestTrace): string | undefined =>
    addressOwners(trace, (name) => name).get(trace.hops.at(-1)?.source ?? "");
  expect(sourceAtPod(send({ from: CLIENT, url: "http://web/" }))).toBe(CLIENT);
  const external = send(requestTo("default/node"));
  expect(sourceAtPod(external)).toBe(external.hops[0]?.host);
});

it("suggests the URLs that each kind of source can call", () => {
  const urlsFrom = (from: string): string[] =>
    suggestUrls(scene, from).map(({ via, url }) => `${via} ${url}`);
  const { clusterIP } = scene.services["default/internal"]!;
  expect(urlsFrom(CLIENT)).toEqual(
    expect.arrayContaining([
      "ClusterIP http://web/",
      "ClusterIP http://internal:81/",
      "headless http://headless:8080/",
    ]),
  );
  expect(urlsFrom("other/client")).toContain("ClusterIP http://internal.default:81/");
  expect(urlsFrom("worker-1")).toContain(`ClusterIP http://${clusterIP}:81/`);
  const nodePort = expect.stringMatching(`^NodePort http://${scene.hosts["worker-1"]?.ip}:3[0-9]{4}/$`);
  expect(urlsFrom("users").toSorted()).toEqual([
    "Ingress http://shop.example/cart",
    "LoadBalancer http://203.0.113.10/",
    nodePort,
    nodePort,
  ]);
});

it.each([
  ["443/TCP", ["https://web/"]],
  ["6379/TCP", ["tcp://web:6379"]],
  ["53/UDP,8080/TCP", ["http://web:8080/"]],
])("takes the scheme of a suggestion from the Service's ports: %s", (ports, urls) => {
  const services = { "default/web": { ...scene.services["default/web"]!, ports } };
  expect(suggestUrls({ ...scene, services }, CLIENT).map(({ url }) => url)).toEqual(urls);
});

it("shows the addresses and the facts of each hop of a request", () => {
  const [dns, rules, ...rest] = stopsOf(send({ from: CLIENT, url: "http://internal:81/" }));
  const [pod, response] = rest.slice(-2);
  const { clusterIP } = scene.services["default/internal"]!;
  const served = Object.values(scene.pods).find(({ ip }) => `${ip}:8080` === rules?.after.destination)!;
  const client = Object.values(scene.pods).find(({ name }) => name === "client")!;
  expect(factsOf(dns)["answer"]).toBe(clusterIP);
  expect(dns?.caption.sentence).toBe(`CoreDNS resolves internal to ${clusterIP}.`);
  expect(rules).toMatchObject({
    title: `Service rules on ${client.node}`,
    before: { destination: `${clusterIP}:81` },
    toNote: "port → targetPort",
    fromNote: undefined,
  });
  expect(factsOf(rules)).toEqual({
    service: "internal: port\u00A081, targetPort\u00A08080",
    endpoints: expect.stringMatching(`^${served.shortName} [(]chosen[)], web-[a-z0-9]+, web-[a-z0-9]+$`),
  });
  expect(pod?.title).toBe(`Pod ${served.shortName} on ${served.node}`);
  expect(factsOf(pod)).toEqual({ container: "web, listening on 0.0.0.0:8080", response: "HTTP 200" });
  expect(response).toMatchObject({
    title: "Response to client",
    after: { source: `${clusterIP}:81`, destination: expect.stringContaining(`${client.ip}:`) },
  });
  expect(factsOf(response)["result"]).toMatch(/^HTTP 200, after \d+\sms$/);
});

it("names the node that a load balancer chooses, whose rules then rewrite both addresses", () => {
  const [balancer, rules] = stopsOf(send(requestTo("default/web")));
  const node = rules?.hop?.host;
  expect(balancer?.caption.sentence).toBe(`The load balancer forwards the request to ${node}.`);
  expect(factsOf(balancer)).toEqual({
    healthy: expect.stringMatching(`^${node} [(]chosen[)], worker-[12]$`),
  });
  expect(rules).toMatchObject({ toNote: "nodePort → targetPort", fromNote: "so the response returns here" });
});

it.each([
  ["tcp://web:80", "done", /^an open connection, after/],
  ["http://headless/", "failed", /^connection refused, after/],
  ["http://nowhere/", "failed", /^could not resolve host, after/],
])("says at the last stop what the client of %s gets", (url, state, result) => {
  const stops = stopsOf(send({ from: CLIENT, url }));
  expect(stops.at(-1)?.state).toBe(state);
  expect(stops.flatMap((stop) => factsOf(stop)["result"] ?? [])).toEqual([expect.stringMatching(result)]);
});
