/** After a power-off or a scale, each caption's How? opens a picture of that very step. */
import "../../../engine/lazy/whole";
import { expect, it } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import { lookInside } from "../../../scene/inside/inside";
import { SceneBuilder } from "../../../scene/scene-builder";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import type { CaptionView, ClusterConfig, Command } from "../../worker/protocol/protocol";
import { placeOfCaption } from "../views/caption/caption-place";
import { draw } from "../views/inside/draw";

const NO_BUTTON = /^no button$/;

type Explanations = Partial<Record<CaptionView["key"], RegExp>>;

/** A caption without an entry fails the test. */
const EXPLANATIONS: Explanations = {
  "you-typed": /etcd has stored the change/,
  "deployment-scaled": /etcd has stored the change/,
  "replicaset-scaled": /acts: scale web/,
  "pods-created": /too few.*acts: create/,
  "pods-placed": /binds the pod/,
  "pods-found": /asks containerd/,
  "pods-ready": /reports .*: Running, ready/,
  "pods-deleted": /too many.*acts: delete/,
  "pods-gone": /final status and deletes/,
  "endpoints-added": /update the endpoints/,
  "endpoints-removed": /update the endpoints/,
  "service-empty": /has 0 ready pods/,
  "deployments-done": /all pods exist/,
  "workloads-settled": /all pods exist/,
  "node-silent": /stopped sending heartbeats.*NotReady/,
  "pods-unready": /stopped sending heartbeats/,
  "node-tainted": /add the taint/,
  "pods-evicted": /toleration has expired.*delete it/,
  "etcd-leads": /gets 2 of 3/,
  "leases-taken": /master-[12] is the first to write its name into the Lease/,
  "quorum-lost": /Only 1 of 3 members.*the 2 votes/,
  "you-cut-power": NO_BUTTON,
  "backend-out": NO_BUTTON,
  "backends-out": NO_BUTTON,
  "leases-lost": NO_BUTTON,
  "processes-died": NO_BUTTON,
  "api-gone": NO_BUTTON,
  "problem-remains": NO_BUTTON,
};

/** Returns a function that runs a command, checks each beat at once and the whole story later, and returns its keys. */
function start(
  config: Partial<ClusterConfig>,
): (command: Command, seconds: number, own?: Explanations) => string[] {
  const world = new ClusterHarness({ traffic: 2, ...config }, { rounds: true });
  const builder = new SceneBuilder(world.cluster);
  const narrationOf = (caption: CaptionView): string => {
    const place = placeOfCaption(caption, builder.snapshot());
    if (!place) return "no button";
    const { stations } = draw(lookInside(world.cluster, place)!);
    return stations.flatMap(({ caption: step }) => (step ? [step.sentence, step.more] : [])).join(" ");
  };
  return (command, seconds, own) => {
    const check = (caption: CaptionView): void =>
      expect
        .soft(narrationOf(caption), caption.key)
        .toMatch({ ...EXPLANATIONS, ...own }[caption.key] ?? "an entry");
    const from = world.now;
    builder.onUserAction();
    world.do(command);
    for (let second = 0; second < seconds; second++) {
      builder.delta();
      while (builder.showNextBeat() && builder.beat) check(builder.beat);
      world.run(SECOND);
    }
    const story = builder.snapshot().captions.filter(({ at, background }) => at >= from && !background);
    story.forEach(check);
    return story.map(({ key }) => key);
  };
}

function scale(replicas: number): Command {
  const line = `kubectl scale deployment web --replicas=${replicas}`;
  return { type: "shell", id: line, session: line, line, width: 80 };
}

const powerOff = (host: string): Command => ({ type: "power-off", host });
const heartbeatOf = (host: string): Explanations => ({
  "power-lost": new RegExp(`last heartbeat from ${host} .* within the limit`),
});

it("explains scaling up, down and to zero", () => {
  const run = start({ masters: 1 });
  expect(run(scale(5), 10)).toContain("deployments-done");
  expect(run(scale(2), 10, { "users-fail": /rule/ })).toContain("workloads-settled");
  expect(run(scale(0), 20, { "users-fail": /removes/ })).toContain("users-fail");
});

it("explains a worker's failure up to the replacement of its pod, and the only master's failure", () => {
  const run = start({ masters: 1 });
  const keys = run(powerOff("worker-3"), 370, {
    ...heartbeatOf("worker-3"),
    "users-fail": /1 of 3 rules routes to an unavailable pod|2 rules/,
  });
  expect(keys).toEqual(expect.arrayContaining(["users-fail", "pods-evicted", "deployments-done"]));
  expect(run(powerOff("master-1"), 30, { ...heartbeatOf("master-1"), "quorum-lost": NO_BUTTON })).toContain(
    "power-lost",
  );
});

it("explains the elections after a master's failure, and the lost quorum after another's", () => {
  const run = start({});
  expect(run(powerOff("master-3"), 90, heartbeatOf("master-3"))).toEqual(
    expect.arrayContaining(["etcd-leads", "leases-taken", "node-silent"]),
  );
  expect(run(powerOff("master-2"), 60, heartbeatOf("master-2"))).toContain("quorum-lost");
});
