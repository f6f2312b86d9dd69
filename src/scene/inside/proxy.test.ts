import { expect, it } from "vitest";
import { parseHistory } from "../../cluster/history/parse-history";
import { Rng } from "../../machine/kernel/rng";
import { SECOND } from "../../machine/kernel/time";
import { RuleTable } from "../../kubernetes/node/kube-proxy/rule-table";
import { performRandomAction } from "../../testing/harness/swarm/actions";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { itSampled } from "../../testing/harness/soak";
import { lookInside } from "./inside";

const SEND = { type: "send-request", host: "worker-1", namespace: "default", service: "web" } as const;

function inside(world: ClusterHarness, detail?: string) {
  const view = lookInside(world.cluster, { component: "kube-proxy", host: SEND.host, detail });
  if (view?.picture.kind !== "proxy") throw new Error("no kube-proxy");
  return view.picture;
}

function send(world: ClusterHarness, more: object = {}) {
  world.do({ ...SEND, ...more });
  world.run(2.5 * SECOND);
  const { round, ofRound } = inside(world);
  return `${ofRound?.rules.find(({ isLit }) => isLit)?.state} ${round?.kind === "request" && round.outcome}`;
}

it("shows a new rule, a rule to a dead pod, and rules that outlive kube-proxy", () => {
  const world = new ClusterHarness({ masters: 1, traffic: 5 }, { rounds: true });
  world.scale("web", 4);
  world.run(15 * SECOND);
  expect(inside(world)).toMatchObject({
    round: { watched: "EndpointSlice", before: 3 },
    ofRound: { total: 4, dead: 0 },
  });
  world.do({ type: "crash-process", host: SEND.host, process: "kube-proxy" });
  expect(inside(world)).toMatchObject({ isOrphaned: true, now: { total: 4 } });
  expect(send(world)).toBe("up answered");
  world.do({ type: "power-off", host: "worker-3" });
  expect(inside(world, "default/web").believed).toBe("worker-3");
  expect(new Set(Array.from({ length: 14 }, () => send(world)))).toEqual(
    new Set(["up answered", "no-power silent"]),
  );
});

it("routes a request to the selected Service, and refuses it if there is no rule", () => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  expect(send(world, { service: "kubernetes" })).toBe("up answered");
  expect(send(world, { namespace: "kube-system", service: "kube-dns" })).toMatch(/^up /);
  expect(inside(world, "default/web")).toMatchObject({ service: "web", round: { kind: "change" } });
  world.scale("web", 0);
  world.run(40 * SECOND);
  expect(send(world)).toBe("undefined refused");
  for (const wrong of [{ service: "none" }, { host: "none" }, { host: "users" }, { port: 1 }])
    expect(world.cluster.apply({ ...SEND, ...wrong }).ok).toBe(false);
  const isRead = (more: object) =>
    parseHistory({
      version: 1,
      config: world.cluster.config,
      entries: [{ at: 1, command: { ...SEND, ...more } }],
    }).ok;
  expect([{}, { port: 80 }, { port: "80" }, { service: 1 }].map(isRead)).toEqual([true, true, false, false]);
});

itSampled([1], [2])(
  "matches the machine's rules in random run %i, with or without recording rounds",
  (seed) => {
    const [seen, unseen] = [true, false].map((rounds) => {
      const world = new ClusterHarness({ seed, traffic: 2 }, { rounds });
      const rng = new Rng(seed, "visits");
      const counts = Array.from({ length: 15 }, () => {
        performRandomAction(world.cluster, rng);
        world.cluster.apply(SEND);
        world.run(3 * SECOND);
        if (rounds) return inside(world, "default/web").now?.total;
        const host = world.cluster.kernel.network.hosts.get(SEND.host);
        return host && RuleTable.of(host)?.portsOf("default/web")[0]?.cluster.length;
      });
      return { counts, hash: world.cluster.hash() };
    });
    expect(seen).toEqual(unseen);
  },
);

it("shows the rules that a round replaces, and those of a past instant without its round", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2 }, { rounds: true });
  world.scale("web", 2);
  world.run(8 * SECOND);
  expect(inside(world)).toMatchObject({ round: { replaced: { total: 3, dead: 0 } }, ofRound: { total: 2 } });
  const at = world.cluster.kernel.now;
  world.scale("web", 4);
  world.run(8 * SECOND);
  const past = lookInside(world.cluster, { component: "kube-proxy", host: SEND.host, at, since: at });
  expect(past?.picture).toMatchObject({ service: "web", round: undefined, now: { total: 2, known: 2 } });
});
