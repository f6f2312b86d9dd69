/** No caption may contradict the scene that is shown with it. */
import "../../../engine/lazy/whole";
import { expect, it, vi } from "vitest";
import { describesState } from "../../../scene/narration/reconcile-beat";
import { beatHolds, type VisibleState } from "../../../scene/narration/beat-conditions";
import { Rng } from "../../../machine/kernel/rng";
import { SECOND } from "../../../machine/kernel/time";
import { performRandomAction } from "../../../testing/harness/swarm/actions";
import { Session } from "../../worker/host/session";
import type { CaptionView, ClusterConfig, Pace, Scene } from "../../worker/protocol/protocol";
import { captionToString } from "../../i18n/captions";
import { useCluster } from "../store/cluster-store";
import { forgetRecordings, onFrame, onSnapshot } from "../store/displayed-scene";

vi.stubGlobal("matchMedia", () => ({ matches: false }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const SEEDS = 4;
const ACTIONS = 13;
const FRAME_MS = 16;
/** Frames between two actions. */
const PAUSE = 70;
/** Grace period in which a new caption may replace one that has become false. */
const SOON = SECOND;

function seenIn(scene: Scene): VisibleState {
  const table = <T>(record: Readonly<Record<string, T>>): ReadonlyMap<string, T> =>
    new Map(Object.entries(record));
  return {
    hosts: table(scene.hosts),
    pods: table(scene.pods),
    workloads: table(scene.workloads),
    services: table(scene.services),
    policies: table(scene.policies),
    links: table(scene.links),
    health: scene.health,
    traffic: scene.traffic,
    cloud: scene.cloud,
  };
}

/** @returns all captions, and those that the scene contradicted */
function runRandomSession(seed: number): { captions: string[]; lies: string[] } {
  const rng = new Rng(seed, "truths");
  const config: ClusterConfig = {
    seed,
    masters: rng.pick([1, 3]),
    workers: 2,
    cloud: rng.below(2) > 0,
    workload: "web",
    traffic: 5,
  };
  const pace: Pace = seed % 3 === 0 ? { mode: "speed", speed: 20 } : { mode: "director" };
  const session = new Session(() => 0);
  session.handle({ t: "init", config }, () => undefined);
  session.handle({ t: "pace", pace }, () => undefined);
  session.handle({ t: "play" }, () => undefined);
  forgetRecordings();
  const captions: string[] = [];
  const lies: string[] = [];
  let last: CaptionView | null = null;
  let trueAt = 0;
  for (let frame = 1; frame < ACTIONS * PAUSE; frame++) {
    if (frame % PAUSE === 0 && session.cluster !== undefined) {
      session.acted();
      performRandomAction(session.cluster, rng);
    }
    session.tick(FRAME_MS);
    const news = session.frame(frame);
    if (news?.t === "snapshot") onSnapshot(news);
    if (news?.t === "frame") onFrame(news);
    const scene = useCluster.getState().folded?.scene;
    const beat = scene?.beat;
    if (!scene || !beat) continue;
    const begins = beat.id !== last?.id;
    last = beat;
    if (begins) {
      captions.push(beat.key);
      session.handle({ t: "linger", beat: beat.id, ms: 0 }, () => undefined);
    }
    if ((!begins && !describesState(beat)) || beatHolds(beat, seenIn(scene))) trueAt = scene.time;
    else if (begins || scene.time - trueAt > SOON)
      lies.push(`${seed} at ${scene.time / SECOND} s: ${captionToString(beat)}`);
  }
  return { captions, lies };
}

it("never shows a caption while the scene contradicts it", () => {
  const runs = Array.from({ length: SEEDS }, (_, at) => runRandomSession(at + 1));
  expect(runs.flatMap(({ lies }) => lies)).toEqual([]);
  const captions = runs.flatMap((one) => one.captions);
  expect(captions.length).toBeGreaterThan(60);
  expect(new Set(captions).size).toBeGreaterThan(20);
});
