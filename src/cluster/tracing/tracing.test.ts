import { beforeAll, expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { containersOn } from "../../kubernetes/node/runtime/shims";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { fc } from "../../testing/harness/property";
import { Cluster } from "../cluster";
import type { Command } from "../commands";

let harness: ClusterHarness;

function shell(line: string): { code: number; out: string } {
  const id = `line-${harness.cluster.history.entries.length}`;
  const result = { code: -1, out: "" };
  harness.cluster.machines.terminals.listen(id, {
    output: (stream, text) => void (result.out += stream === "out" ? text : ""),
    edit: () => undefined,
    exit: (code) => void (result.code = code),
  });
  harness.do({ type: "shell", id, session: "1", line, width: 200 });
  harness.until(line, () => result.code >= 0);
  return result;
}

function create(apiVersion: string, kind: string, name: string, spec: object, labels = {}): void {
  const object = JSON.stringify({ apiVersion, kind, metadata: { name, labels }, spec });
  expect(shell(`echo '${object}' | kubectl create -f -`).code).toBe(0);
}

/** The pod, client address and status of each access log line with this marker. */
function accessLog(marker: string): string[][] {
  return [...harness.cluster.kernel.network.hosts.values()]
    .flatMap(containersOn)
    .flatMap(({ sandbox, logFile }) => {
      const match = new RegExp(`^(\\S+) - - .*${marker} HTTP/1.1" (\\d+)`, "m").exec(
        logFile.tail(20, 10_000),
      );
      return match ? [[`default/${sandbox.config.name}`, ...match.slice(1)]] : [];
    });
}

const mostly = <T>(common: T, ...others: T[]) =>
  fc.oneof(
    { weight: 4, arbitrary: fc.constant(common) },
    { weight: 1, arbitrary: fc.constantFrom(...others) },
  );

const HEAL: Command = { type: "heal", a: "worker-2", b: "*" };
const freeze = (on: boolean): Command => ({ type: "fault", fault: "machine-frozen", target: "worker-2", on });
const FAULTS: Command[][] = [
  [{ type: "cut", a: "worker-2", b: "*", direction: "both" }, HEAL],
  [{ type: "cut", a: "worker-2", b: "*", direction: "a-to-b" }, HEAL],
  [{ type: "set-link", a: "worker-2", b: "*", delay: 900_000, lossPpm: 200_000 }, HEAL],
  [freeze(true), freeze(false)],
  [
    { type: "power-off", host: "worker-2" },
    { type: "power-on", host: "worker-2" },
  ],
];

const setups = fc.record({
  selector: fc.constantFrom<object>(
    { app: "server" },
    { app: "server" },
    { node: "worker-2" },
    { app: "typo" },
  ),
  targetPort: mostly<number | string>(80, 81, "http"),
  trafficPolicy: mostly("Cluster", "Local"),
  authority: fc.oneof(
    mostly("server", "server:81", "typo"),
    fc.constantFrom("10.0.1.1:30080", "10.0.1.2:30080"),
  ),
  path: mostly("/", "/missing"),
  isExternal: mostly(false, true),
  policy: fc.option(
    fc.record({ direction: fc.constantFrom("Ingress", "Egress"), ports: fc.subarray([53, 80]) }),
    { freq: 2 },
  ),
  fault: fc.oneof(fc.constant<Command[]>([]), fc.constantFrom(...FAULTS)),
});

/** The causes that each exit code of curl allows. */
const CAUSES: Record<number, unknown[]> = {
  0: [undefined, "http-error"],
  6: ["name-not-found", "dns-unreachable"],
  7: ["no-rule", "no-endpoints", "not-listening", "unreachable"],
  28: ["dns-unreachable", "no-rule", "no-local-endpoints", "policy-egress", "policy-ingress", "unreachable"],
};

beforeAll(() => {
  harness = new ClusterHarness({ masters: 1, workers: 2, workload: "none" });
  for (const node of ["worker-1", "worker-2"])
    create(
      "v1",
      "Pod",
      `on-${node}`,
      { nodeName: node, containers: [{ name: "nginx", image: "nginx" }] },
      { app: "server", node },
    );
  create("v1", "Pod", "client", {
    nodeName: "worker-1",
    containers: [{ name: "web", image: "kubarium/web:1.0" }],
  });
  harness.run(40 * SECOND);
});

it("agrees with curl's result and the servers' logs, for random Services, policies and faults", async () => {
  const causes = new Set<unknown>();
  let count = 0;
  const property = fc.property(
    setups,
    ({ selector, targetPort, trafficPolicy, policy, fault, ...request }) => {
      shell("kubectl delete svc/server netpol/rule --ignore-not-found");
      create("v1", "Service", "server", {
        type: "NodePort",
        selector,
        ports: [{ port: 80, nodePort: 30_080, targetPort }],
        internalTrafficPolicy: trafficPolicy,
        externalTrafficPolicy: trafficPolicy,
      });
      if (policy)
        create("networking.k8s.io/v1", "NetworkPolicy", "rule", {
          podSelector: {},
          policyTypes: [policy.direction],
          [policy.direction.toLowerCase()]: policy.ports.map((port) => ({
            ports: [{ port, protocol: port === 53 ? "UDP" : "TCP" }],
          })),
        });
      harness.run(3 * SECOND);
      if (fault[0]) harness.do(fault[0]);
      const marker = `request=${++count}`;
      const curl = `curl -s -m 3 -o /dev/null -w '%{http_code}' 'http://${request.authority}${request.path}?${marker}'`;
      const { code, out } = shell(request.isExternal ? curl : `kubectl exec client -- ${curl}`);
      const logged = accessLog(marker);
      if (fault[1]) harness.do(fault[1]);
      if (fault[1]) harness.run(20 * SECOND);

      const trace = harness.cluster.traces.at(-1)!;
      causes.add(trace.cause);
      expect([trace.id, trace.status ?? 0, trace.ok]).toEqual([count, Number(out), out === "200"]);
      expect(CAUSES[code]).toContain(trace.cause);
      expect(trace.failedHop).toBe(trace.ok ? undefined : trace.hops.length - 1);
      const served = trace.hops.flatMap((hop) =>
        hop.kind === "pod" && hop.status ? [[hop.pod, hop.source.split(":")[0], String(hop.status)]] : [],
      );
      expect(served).toEqual(logged);
      for (const [index, { before, time }] of trace.hops.slice(1).entries()) {
        expect(trace.hops[index]).toMatchObject(before);
        expect(time).toBeGreaterThanOrEqual(trace.hops[index]!.time);
      }
    },
  );
  await fc.assert(property, { numRuns: 100, endOnFailure: true });
  expect(causes.size).toBeGreaterThanOrEqual(10);
  expect(harness.cluster.traces).toHaveLength(50);
});

it("gives the same traces in a replay, and the same hash without tracing", () => {
  harness = new ClusterHarness({ masters: 1, workers: 2, traffic: 5 });
  shell("kubectl exec deploy/web -- sh -c 'curl web; wget -T 2 web:81'");
  shell("kubectl port-forward svc/web 80 & sleep 1; curl 127.0.0.1");
  const { cluster, now } = harness;
  expect(cluster.traces.map(({ ok }) => ok)).toEqual([true, false, true]);
  expect(Cluster.replay(cluster.history, now).traces).toEqual(cluster.traces);
  const untraced = Cluster.replay(cluster.history, now, {
    onOpen: ({ kernel }) => (kernel.tracer = undefined),
  });
  expect([untraced.traces, untraced.hash()]).toEqual([[], cluster.hash()]);
});

it("traces at most 20 requests per command line", () => {
  harness = new ClusterHarness({ masters: 1, workers: 2, traffic: 0 });
  shell("kubectl exec deploy/web -- sh -c 'for i in $(seq 25); do curl -s web | cat; done'");
  expect(harness.cluster.traces).toHaveLength(20);
  shell("for i in $(seq 25); do echo $(curl -s 127.0.0.1); done");
  shell("curl 127.0.0.1");
  expect(harness.cluster.traces).toHaveLength(41);
});

it("ends a trace whose client loses power", () => {
  harness.do({ type: "trace-request", from: "worker-1", url: "tcp://10.9.9.9:80" });
  harness.do({ type: "power-off", host: "worker-1" });
  expect(harness.cluster.tracer.finishCommand()).toMatchObject({ ok: false, error: "cancelled" });
});
