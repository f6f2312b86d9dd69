/** Tests each fault from its entry in "Break…" to its repair. */
import { expect, it, vi } from "vitest";
import "../../../engine/lazy/whole";
import { gapLogOf } from "../../../scene/gap/recorder";
import { inspect } from "../../../scene/inspection/inspect";
import { SceneBuilder } from "../../../scene/scene-builder";
import { sequenceOf } from "../../../scene/sequence/sequence";
import type { Scene } from "../../../scene/model/scene";
import { FAULT_TARGETS } from "../../../shared/contracts/faults";
import { SECOND } from "../../../machine/kernel/time";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { userActionOf } from "../../worker/host/user-actions";
import type { Command } from "../../worker/protocol/protocol";
import { faultActions, recoveryActions } from "../core/actions/fault-actions";
import { FAULT_SIGNS } from "../core/components/fault-signs";
import { faults, type FaultMessages } from "../../i18n/en/faults";
import { captionToString } from "../../i18n/captions";
import { reasonText } from "../../i18n/why";
import { podStatusLabel } from "../views/shared/kit/pod-state";

const sent = vi.hoisted((): Command[] => []);
vi.mock("../core/session/session-transport", () => ({
  run: (command: Command) => Promise.resolve(sent.push(command)),
}));

class FaultHarness {
  readonly world: ClusterHarness;
  readonly builder: SceneBuilder;

  constructor(masters = 3) {
    this.world = new ClusterHarness({ masters });
    this.builder = new SceneBuilder(this.world.cluster);
  }

  get scene(): Scene {
    return this.builder.snapshot();
  }

  /** @returns the beats of that period, one per line */
  runFor(seconds: number): string {
    const captions: string[] = [];
    this.builder.onUserAction();
    for (const command of sent.splice(0)) this.world.do(command);
    for (let second = 0; second < seconds; second++) {
      this.builder.delta();
      while (this.builder.showNextBeat() && this.builder.beat)
        captions.push(captionToString(this.builder.beat));
      this.world.run(SECOND);
    }
    return captions.join("\n");
  }

  break(fault: string, id: string, seconds: number): string {
    const context = {
      scene: this.scene,
      entity: { kind: id.includes("/") ? "process" : "host", id },
    } as const;
    faultActions(context)
      .find((one) => one.id === fault)
      ?.perform(context);
    return this.runFor(seconds);
  }

  repair(seconds: number): string {
    recoveryActions(this.scene)[0]?.perform({ scene: null, entity: null });
    return this.runFor(seconds);
  }

  why(id: string): string {
    const { really, reasons } = inspect(this.world.cluster, { kind: "host", host: id }).why;
    return [...really, ...reasons].map(reasonText).join(" ");
  }
}

type Story = readonly [host: string, seconds: number, told: RegExp, why: string, mended: string];

const STORIES: Readonly<Record<keyof FaultMessages, Story>> = {
  "process-frozen": [
    "worker-1",
    210,
    /frozen.*containerd does not respond.*can no longer list/s,
    "frozen",
    "no longer frozen",
  ],
  "machine-frozen": ["worker-1", 60, /frozen.*No heartbeats arrive/s, "frozen", "no longer frozen"],
  shutdown: ["worker-1", 1, /shuts down/, "shuts down", "boots"],
  "disk-full": [
    "worker-1",
    60,
    /out of space(?=.*DiskPressure).*free disk space/s,
    "DiskPressure",
    "space again",
  ],
  "etcd-full": ["master-1", 30, /NOSPACE/, "NOSPACE", "no longer full"],
  "clock-skew": ["worker-1", 2, /clock of worker-1 is wrong/, "ahead", "correct again"],
  "certificate-expired": ["master-1", 20, /has expired/, "has expired", "valid again"],
  "zone-outage": ["worker-1", 1, /^zone-a lost power(?!.*lost power)/s, "this zone", "power again"],
  "registry-outage": ["worker-1", 1, /registry is down/, "registry is down", "available again"],
  "slow-disk": ["master-1", 1, /50 times/, "50 times", "fast again"],
  "very-slow-disk": ["master-1", 1, /5000 times/, "5000 times", "fast again"],
  "slow-link": ["worker-1", 1, /^.*500 ms of latency.$/, "500 ms", "fast again"],
  "lossy-link": ["worker-1", 1, /^.*30 % of its packets.$/, "30 %", "fast again"],
};

it("has messages for each fault, and an icon for each machine fault", () => {
  expect(Object.keys(faults)).toEqual(expect.arrayContaining(Object.keys(FAULT_TARGETS)));
  const shownOtherwise = Object.keys(faults).filter((name) => !FAULT_SIGNS.some(([fault]) => fault === name));
  expect(shownOtherwise).toEqual(["registry-outage", "slow-disk", "very-slow-disk"]);
});

it.each(Object.entries(STORIES))("%s is injected, captioned, explained and repaired", (fault, story) => {
  const [host, seconds, captions, why, repaired] = story;
  const harness = new FaultHarness();
  expect(harness.break(fault, host, seconds)).toMatch(captions);
  expect(harness.scene.hosts[host]?.faults ?? []).toEqual(
    FAULT_SIGNS.flatMap(([one]) => (one === fault ? one : [])),
  );
  expect(harness.scene.hosts["worker-2"]?.faults).toBeUndefined();
  expect(harness.why(fault === "registry-outage" ? "cloud" : host)).toContain(why);
  expect(harness.repair(fault === "shutdown" ? 45 : 15)).toContain(repaired);
  expect(recoveryActions(harness.scene)).toEqual([]);
});

it.each([
  ["process-frozen", "master-1/etcd", { etcdUp: 0, writes: "no-quorum" }],
  ["process-frozen", "master-1/kube-apiserver", { apiUp: 0, writes: "no-api" }],
  ["machine-frozen", "master-1", { etcdUp: 0, apiUp: 0, nodesReallyDown: 1 }],
  ["certificate-expired", "master-1", { apiUp: 0, writes: "no-api" }],
  ["etcd-full", "master-1", { writes: "no-space" }],
])("cluster health reports %s at %s", (fault, id, health) => {
  const harness = new FaultHarness(1);
  harness.break(fault, id, 10);
  expect(harness.scene.health).toMatchObject(health);
});

it("shows a frozen machine in the gap chart and the sequence, despite clock skew", () => {
  const harness = new FaultHarness();
  const { cluster } = harness.world;
  harness.break("clock-skew", "worker-1", 15);
  harness.break("machine-frozen", "worker-1", 1);
  const point = gapLogOf(cluster).series.get("Deployment/default/web")?.points.at(-1);
  expect(point).toMatchObject({ believed: 3, actual: 2 });
  expect(harness.builder.outlook().until).toBeLessThan(harness.world.now + 60 * SECOND);
  harness.runFor(60);
  const actions = cluster.history.entries.map(({ at, command }, done) => ({
    at,
    deed: userActionOf(command),
    done,
  }));
  expect(JSON.stringify(sequenceOf(cluster, {}, actions)?.rows)).toMatch(/machine-frozen.*silent/);
});

it("does not draw the pods of a frozen machine as Ready until it resumes", () => {
  const harness = new FaultHarness(1);
  const words = (truth: boolean): string[] =>
    Object.values(harness.scene.pods)
      .filter(({ node, namespace }) => node === "worker-1" && namespace === "default")
      .map((pod) => podStatusLabel(pod, truth));
  harness.break("machine-frozen", "worker-1", 1);
  expect([words(true), words(false)]).toEqual([["no answer"], ["Ready"]]);
  harness.repair(1);
  expect(words(true)).toEqual(["Ready"]);
});

it("does not caption a shutdown as power loss, or its pods as completed or crashed", () => {
  const captions = new FaultHarness().break("shutdown", "worker-1", 45);
  expect(captions).toMatch(/for the shutdown.*has shut down/s);
  expect(captions).not.toMatch(/lost power|has completed|exited with code/);
});

it("captions a leader that resumes after losing leadership", () => {
  const harness = new FaultHarness();
  const leader = Object.values(harness.scene.hosts)
    .flatMap(({ processes }) => processes)
    .find(({ name, role }) => name === "kube-scheduler" && role === "leading");
  expect(harness.break("process-frozen", leader?.id ?? "", 25)).toContain("leads now");
  expect(harness.repair(20)).toContain("resumed too late");
});

it.each([
  ["certificate-expired", "certificate is not valid"],
  ["etcd-full", "cannot store the change"],
])("explains why a request fails: %s", (fault, words) => {
  const harness = new FaultHarness(1);
  harness.break(fault, "master-1", 30);
  harness.world.request({ method: "POST", path: "/api/v1/namespaces", body: { metadata: { name: "a" } } });
  expect(harness.scene.captions.map((one) => captionToString(one)).join()).toContain(words);
});
