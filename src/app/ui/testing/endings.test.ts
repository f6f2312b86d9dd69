/** A repair ends on a conclusion, a wait says what ends it, and causes come from what happened. */
import "../../../engine/lazy/whole";
import { expect, it } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import type { Recovery } from "../../../scene/narration/caption-messages";
import { SceneBuilder } from "../../../scene/scene-builder";
import { currentSource } from "../../../scene/source";
import { whyHost } from "../../../scene/why/host";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { captionToString } from "../../i18n/captions";
import { reasonText } from "../../i18n/why";
import type { CaptionView, ClusterConfig, Command, Scene, Why } from "../../worker/protocol/protocol";
import { isDrained } from "../core/actions/draining";
import { causalChainOf } from "../panels/inspector/chain";
import { notesOf } from "../views/workload-cards/card-content";
import { milestonesOf, tallyOf } from "../views/workload-cards/milestones";

class Story {
  readonly world: ClusterHarness;
  readonly #builder: SceneBuilder;

  constructor(config: Partial<ClusterConfig> = {}) {
    this.world = new ClusterHarness({ masters: 1, workers: 3, traffic: 2, ...config });
    this.#builder = new SceneBuilder(this.world.cluster);
    this.#builder.snapshot();
  }

  get scene(): Scene {
    return this.#builder.snapshot();
  }

  get problems(): string[] {
    return this.scene.problems.map(({ key }) => key);
  }

  why(host: string): Why {
    return whyHost(currentSource(this.world.cluster), host);
  }

  /** @returns the beats of the following seconds */
  do(seconds: number, ...commands: readonly Command[]): CaptionView[] {
    const beats: CaptionView[] = [];
    this.#builder.onUserAction();
    for (const command of commands) this.world.do(command);
    for (let second = 0; second < seconds; second++) {
      this.#builder.delta();
      while (this.#builder.showNextBeat() && this.#builder.beat) beats.push(this.#builder.beat);
      this.world.run(SECOND);
    }
    return beats;
  }

  type(seconds: number, line: string): CaptionView[] {
    const id = `line-${this.world.cluster.history.entries.length}`;
    return this.do(seconds, { type: "shell", id, session: id, line, width: 80 });
  }
}

const off = (host: string): Command => ({ type: "power-off", host });
const on = (host: string): Command => ({ type: "power-on", host });
const cut = (a: string, b = "*"): Command => ({ type: "cut", a, b, direction: "both" });
const heal = (a: string, b = "*"): Command => ({ type: "heal", a, b });
const textOf = (beats: readonly CaptionView[]): string =>
  beats.map((beat) => captionToString(beat)).join("\n");
const FREEZE = { type: "fault", fault: "machine-frozen", target: "worker-1" } as const;
const DRAIN = "kubectl drain worker-2 --ignore-daemonsets --delete-emptydir-data";

function conclusionOf(beats: readonly CaptionView[]): Recovery {
  const last = beats.at(-1);
  if (last?.key !== "recovered") throw new Error(`The story has no conclusion:\n${textOf(beats)}`);
  expect(beats.filter(({ key }) => key === last.key)).toHaveLength(1);
  return last.values;
}

it("blames a cut on its machine, and concludes with the pod and the requests that it cost", () => {
  const story = new Story();
  const failuresBefore = story.scene.traffic.failures ?? 0;
  story.do(20, cut("worker-2"));
  const { workloads, pods: all, problems } = story.scene;
  const workload = workloads["Deployment/default/web"]!;
  const pods = workload.pods.map((uid) => all[uid]!);
  const milestone = milestonesOf(workload, tallyOf(workload, pods, true), problems).at(-1)!;
  expect(
    notesOf({ workload, pods, milestone }, { reason: undefined, pending: 3, problems, truth: true }),
  ).toEqual([{ text: "1 on a node that is cut off", tone: "warn" }]);
  story.do(50);
  const chainOf = (host: string): string[] =>
    causalChainOf(story.scene.captions, story.why(host), true).map(({ caption }) => caption.key);
  expect(chainOf("worker-2").slice(0, 2)).toEqual(["cut-off", "node-silent"]);
  expect(chainOf("worker-3")).not.toContain("link-cut");
  story.do(310);
  expect(conclusionOf(story.do(60, heal("worker-2")))).toEqual({
    machines: ["worker-2"],
    components: [],
    replacedPods: 1,
    movedPods: 1,
    failedRequests: story.scene.traffic.failures! - failuresBefore,
  });
});

it("concludes a quorum's return with the master that is still down, and then that master's return", () => {
  const story = new Story({ masters: 3 });
  story.do(90, off("master-1"), off("master-2"));
  expect(conclusionOf(story.do(150, on("master-1")))).toMatchObject({
    machines: ["master-1"],
    blockedWrites: true,
    keptPods: true,
    remaining: { key: "node-down", values: { host: "master-2" } },
  });
  const last = conclusionOf(story.do(90, on("master-2")));
  expect(last.machines).toEqual(["master-2"]);
  expect(last.remaining).toBeUndefined();
});

it("says that the load balancer has yet to notice dead API servers, until it has", () => {
  const story = new Story({ masters: 3 });
  const request = { method: "DELETE", path: "/api/v1/namespaces/default/pods/none" } as const;
  const write = (id: string): string => textOf(story.do(1, { type: "http", id, request }));
  story.do(1, off("master-1"), off("master-2"));
  expect(write("early")).toContain("had not yet noticed that an API server is down");
  story.do(20);
  expect(write("late")).toMatch(/^Your change cannot be stored(?!.*load balancer)/);
});

it("names the component, the link or the frozen machine that has recovered", () => {
  const story = new Story({ traffic: 0 });
  const unharmed = { machines: [], components: [], keptPods: true };
  const crash: Command = { type: "crash-process", host: "master-1", process: "kube-scheduler" };
  expect(conclusionOf(story.do(60, crash))).toEqual({
    ...unharmed,
    components: [{ host: "master-1", name: "kube-scheduler" }],
  });
  story.do(5, cut("worker-1", "worker-2"));
  const { link } = conclusionOf(story.do(20, heal("worker-1", "worker-2")));
  expect([link?.from, link?.to]).toEqual(expect.arrayContaining(["worker-1", "worker-2"]));
  story.do(70, { ...FREEZE, on: true });
  expect(conclusionOf(story.do(60, { ...FREEZE, on: false }))).toEqual({
    ...unharmed,
    machines: ["worker-1"],
  });
  const outage = { type: "fault", fault: "registry-outage", target: "" } as const;
  story.do(5, { ...outage, on: true });
  expect(conclusionOf(story.do(20, { ...outage, on: false }))).toEqual(unharmed);
});

it("says that the drain of a dead node waits, and both ways to end the wait work", () => {
  const story = new Story();
  story.do(70, off("worker-2"));
  story.type(80, `${DRAIN} --skip-wait-for-delete-timeout=1`);
  expect(story.problems).not.toContain("drain-waits");
  const terminating = Object.values(story.scene.pods).filter(({ look }) => look === "terminating");
  expect(terminating).not.toEqual([]);
  expect(textOf(story.type(40, DRAIN).slice(-1))).toMatch(
    /^The drain of worker-2 waits for .* worker-2 is down\. The wait ends when the kubelet/,
  );
  expect(story.why("worker-2").reasons[0]?.key).toBe("drain-waits");
  conclusionOf(story.do(90, on("worker-2")));
  expect(story.problems).toEqual([]);
});

it("names the budget of a blocked drain in Why, and calls a node drained only after evictions", () => {
  const story = new Story();
  story.type(5, "kubectl create pdb keep --selector=app=web --max-unavailable=0");
  story.type(10, DRAIN);
  expect(reasonText(story.why("worker-2").reasons[0]!)).toMatch(
    /budget keep .* spec\.maxUnavailable: 0, it needs 3 healthy pods and has 3/,
  );
  story.type(40, "kubectl delete pdb keep");
  expect(isDrained(story.scene, "worker-2")).toBe(true);
  story.type(5, "kubectl uncordon worker-2; kubectl cordon worker-2");
  expect(isDrained(story.scene, "worker-2")).toBe(false);
});

it("explains an empty Service by its deleted Deployment, and blames no field", () => {
  const story = new Story();
  const text = textOf(story.type(45, "kubectl delete deployment web").slice(-1));
  expect(text).toContain("the Deployment web was deleted");
  expect(story.scene.problems.filter(({ check }) => check?.field === "spec.selector")).toEqual([]);

  const manifest = "kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml";
  story.type(45, `${manifest} | sed 's/app: web/app: wbe/' | kubectl create -f -`);
  expect(story.scene.problems.filter(({ similar }) => similar?.deletedKind)).toEqual([]);
  expect(story.scene.problems.map(({ check }) => check?.field)).toContain("spec.selector");
});

it("says that a join waits for a member of etcd, whose start ends the wait", () => {
  const story = new Story({ masters: 3, workers: 1 });
  story.do(80, off("master-3"));
  expect(textOf(story.do(40, { type: "add-master" }).slice(-1))).toContain(
    "master-4 cannot join while a member of etcd is down",
  );
  expect(textOf(story.do(120, on("master-3")))).toContain("master-4 has joined the control plane");
});

it.each([
  ["a deleted Node", 0, (story: Story) => story.type(90, "kubectl delete node worker-1")],
  ["a stopped kubelet", 0, (story: Story) => story.type(360, "ssh worker-1 systemctl stop kubelet")],
  ["a cut", 2, (story: Story) => story.do(360, cut("worker-1"))],
  ["a cut that no request meets", 0, (story: Story) => story.do(360, cut("worker-1"))],
  ["a frozen kubelet", 0, (story: Story) => story.type(360, "ssh worker-1 pkill -STOP kubelet")],
  ["a frozen machine", 0, (story: Story) => story.do(360, { ...FREEZE, on: true })],
])("counts the recovery from %s from the action, and not from its detection", (_, traffic, act) => {
  const story = new Story({ traffic });
  const start = story.world.now;
  const closing = act(story).findLast((beat) => beat.key === "deployments-done");
  const lasted = ((closing?.at ?? 0) - start) / SECOND;
  expect(lasted).toBeGreaterThan(40);
  // The first request to the pod follows the action by a moment.
  expect(closing?.values.gaps?.map(({ took }) => took / SECOND)).toEqual([expect.closeTo(lasted, -1)]);
});

it("does not count a recovery from an earlier cut that did no harm", () => {
  const story = new Story({ traffic: 0 });
  story.do(120, cut("worker-1", "worker-2"));
  const closing = story.do(360, off("worker-1")).findLast((beat) => beat.key === "deployments-done");
  expect(closing?.values.gaps?.map(({ took }) => took < 360 * SECOND)).toEqual([true]);
});
