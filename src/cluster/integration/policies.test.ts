import { describe, expect, it } from "vitest";
import type { Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { KubectlStation, type KubectlRun } from "../../testing/harness/kubectl";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const POLICIES = "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies";

function create(world: ClusterHarness, name: string, spec: object): void {
  const body = { apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata: { name }, spec };
  expect(world.request({ method: "POST", path: POLICIES, body }).status).toBe(201);
  world.run(1 * SECOND);
}

function remove(world: ClusterHarness, name: string): void {
  expect(world.request({ method: "DELETE", path: `${POLICIES}/${name}` }).status).toBe(200);
  world.run(1 * SECOND);
}

/** The share of user requests that succeeded in the last ten seconds, and the last error. */
function users(world: ClusterHarness): readonly [share: number, error: string] {
  world.run(15 * SECOND);
  const { ok, total, lastError } = world.cluster.machines.users.outcomes();
  expect(total).toBeGreaterThan(10);
  return [ok / total, lastError];
}

const DENY_IN = { podSelector: {}, policyTypes: ["Ingress"] };
const SERVED = [1, ""] as const;
const BLOCKED = [0, "timed out"] as const;

describe("NetworkPolicies and external users", () => {
  const world = new ClusterHarness({ traffic: 5, workers: 2 });
  const { network } = world.cluster.kernel;
  const systemctl = (verb: "stopUnit" | "startUnit", host: string): void =>
    world.cluster.kernel.external(() => network.host(host)[verb]("policy-agent"));

  it("block users but not kubelet probes, until the policy is removed", () => {
    expect(users(world)).toEqual(SERVED);
    create(world, "deny", DENY_IN);
    expect(users(world)).toEqual(BLOCKED);
    expect(world.cluster.recorded.workloadsReady()).toBe(true);
    remove(world, "deny");
    expect(users(world)).toEqual(SERVED);
  });

  it("match the source address as rewritten by kube-proxy", () => {
    const client = network.host("users").ip;
    const nodes = [...network.hosts.values()].filter(({ kind }) => kind === "worker").map(({ ip }) => ip);
    const from = (ips: readonly (string | undefined)[]): object => ({
      ...DENY_IN,
      ingress: [{ from: ips.map((ip) => ({ ipBlock: { cidr: `${ip}/32` } })) }],
    });
    // The load balancer keeps the client's IP. The receiving node's IP replaces it, unless the pod is on that node.
    create(world, "allow", from([client]));
    const [share] = users(world);
    expect(share).toBeGreaterThan(0);
    expect(share).toBeLessThan(1);
    remove(world, "allow");
    create(world, "allow", from([client, ...nodes]));
    expect(users(world)).toEqual(SERVED);
    remove(world, "allow");
  });

  it("stay in force while the agent is down, and are resynced when it restarts", () => {
    create(world, "deny", DENY_IN);
    for (const host of ["worker-1", "worker-2"]) systemctl("stopUnit", host);
    expect(users(world)).toEqual(BLOCKED);
    remove(world, "deny");
    expect(users(world)).toEqual(BLOCKED);
    for (const host of ["worker-1", "worker-2"]) systemctl("startUnit", host);
    expect(users(world)).toEqual(SERVED);
  });

  it("stay in force without an API server, and after a node's power cut", () => {
    create(world, "deny", DENY_IN);
    world.do({ type: "power-off", host: "worker-1" });
    world.do({ type: "power-on", host: "worker-1" });
    world.run(60 * SECOND);
    expect(users(world)).toEqual(BLOCKED);
    for (const i of [1, 2, 3]) world.do({ type: "power-off", host: `master-${i}` });
    expect(users(world)).toEqual(BLOCKED);
  });
});

describe("NetworkPolicies between pods", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2 });
  const station = new KubectlStation(world);
  const podOf = (name: string): Pod | undefined => world.cluster.recorded.pods.get(`default/${name}`);
  const curl = (url: string, from = "client", limit = 3): KubectlRun =>
    station.args(["exec", from, "--", "curl", "-sS", "-m", String(limit), url]);

  it("open no extra watches until a policy exists", () => {
    const watches = (): number[] =>
      ["master-1", "worker-1", "worker-2"].map((host) => {
        const agent = world.cluster.kernel.network.host(host).processes.get("policy-agent");
        return [...(agent?.connections ?? [])].reduce((sum, { active }) => sum + active, 0);
      });
    expect(watches()).toEqual([1, 1, 1]);
    // Other nodes' pods are watched only where a policy selects peers by label.
    create(world, "deny", DENY_IN);
    expect(watches()).toEqual([2, 2, 2]);
    create(world, "mates", { podSelector: {}, ingress: [{ from: [{ podSelector: {} }] }] });
    expect(watches()).toEqual([2, 4, 4]);
    for (const name of ["deny", "mates"]) remove(world, name);
    expect(watches()).toEqual([1, 1, 1]);
  });

  it("admit pods by label, using their source IP even through a Service", () => {
    for (const name of ["client", "friend"]) {
      const run = station.run(
        `run ${name} --image=curlimages/curl:8.10.1 --labels=run=${name} -- sleep 3600`,
      );
      expect(run.err).toBe("");
    }
    station.run("wait --for=condition=Ready pod/client pod/friend --timeout=120s");
    expect(curl("http://web").code).toBe(0);
    create(world, "friends", {
      podSelector: { matchLabels: { app: "web" } },
      ingress: [{ from: [{ podSelector: { matchLabels: { run: "friend" } } }], ports: [{ port: 8080 }] }],
    });
    expect(curl("http://web", "friend").code).toBe(0);
    const refused = curl("http://web");
    expect(refused.code).toBe(28);
    expect(refused.err).toContain("curl: (28) Connection timed out after 300");
    // Adding the label admits the pod.
    station.run("label pod client run=friend --overwrite");
    world.run(1 * SECOND);
    expect(curl("http://web").code).toBe(0);
    remove(world, "friends");
  });

  it("block DNS along with all egress, until it is allowed over UDP", () => {
    const egress = (...ports: object[]): object => ({
      podSelector: { matchLabels: { run: "friend" } },
      policyTypes: ["Egress"],
      ...(ports.length > 0 && { egress: [{ ports }] }),
    });
    for (const [name, spec] of [
      ["nothing", egress()],
      ["tcp", egress({ port: 53 })],
    ] as const) {
      create(world, name, spec);
      const began = world.now;
      const run = curl("http://web", "client", 60);
      expect(run.err).toContain("curl: (6) Could not resolve host: web");
      expect((world.now - began) / SECOND).toBeGreaterThan(9);
      remove(world, name);
    }
    create(world, "dns", egress({ port: 53, protocol: "UDP" }));
    expect(curl("http://web").code).toBe(28);
    create(world, "web", egress({ port: 8080 }));
    expect(curl("http://web").code).toBe(0);
    // A pod can always reach its own node.
    const ip = podOf("client")?.status.hostIP;
    expect(curl(`http://${ip}:10256/healthz`).code).toBe(0);
  });
});
