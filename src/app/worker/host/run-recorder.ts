import type { Cluster } from "../../../cluster/cluster";
import { REPLAY_STEP } from "../../../cluster/history/replay-history";
import type { RunWatcher } from "../../../machine/kernel/run-watcher";
import { MS, type Micros } from "../../../machine/kernel/time";
import { updateArchive } from "../../../scene/inspection/archive";
import type { HistoryEntry, Moment, Scene } from "../protocol/protocol";
import type { RecordingDetail, RecordRequest } from "../protocol/recording-detail";
import { isAction } from "./actions";
import { FrameRecorder } from "./frame-recorder";
import type { ReplayResult } from "./replayer";
import { RequestError } from "./request-error";

/** A change gets a frame within this time. */
const MAX_FRAME_DELAY: Micros = 400 * MS;

/** Gives a step a frame after the run: the next one if that is near, else a copy of the last, as nothing happened. */
function pinFrame(moments: Moment[], time: Micros): Micros {
  const index = moments.findIndex(({ delta }) => delta.time >= time);
  const next = moments[index]?.delta.time ?? Infinity;
  if (next - time <= MAX_FRAME_DELAY) {
    for (const [at, moment] of moments.entries())
      if (moment.delta.time === next) moments[at] = { ...moment, isPinned: true };
    return next;
  }
  const at = index < 0 ? moments.length : index;
  const delta = { time, upsert: {}, remove: {} };
  moments.splice(at, 0, { done: moments[at - 1]?.done ?? 0, delta, messages: [], isPinned: true });
  return time;
}

export interface RecordedRun extends ReplayResult {
  /** With the times of the frames that the steps have got. */
  readonly detail: RecordingDetail;
}

/**
 * Records a slide while its moves run. It stops where `Replayer.fromStart` would, so that a later replay of the
 * history gives the same scenes.
 */
class RunRecorder implements RunWatcher {
  nextStop: Micros = 0;
  readonly #cluster: Cluster;
  readonly #recorder: FrameRecorder;
  readonly #scene: Scene;
  /** The times of the slide's steps, in ascending order. Empty until the slide opens. */
  #times: readonly Micros[] = [];
  #lastStop: Micros = 0;
  #isInCommand = false;

  constructor(cluster: Cluster, forLoops: boolean) {
    this.#cluster = cluster;
    this.#recorder = new FrameRecorder(cluster);
    this.#recorder.hasKernelHook = false;
    if (forLoops) this.#recorder.narrateOnly({});
    this.#scene = this.#recorder.begin();
    cluster.kernel.watcher = this;
    cluster.beforeEntry = (entry) => this.#beforeEntry(entry);
    this.#pinStep();
  }

  onStop(): void {
    if (!this.#times.includes(this.#cluster.kernel.now)) this.#captureIfDue();
    this.#pinStep();
  }

  afterEvent(isExternal: boolean): void {
    this.#recorder.afterEvent(isExternal);
    if (!isExternal || !this.#isInCommand) return;
    this.#isInCommand = false;
    this.#captureIfDue();
    this.#pinStep();
  }

  /** Opens the slide now. @param offsets the times of its steps from now */
  open(offsets: readonly Micros[]): void {
    this.#times = offsets.map((offset) => this.#cluster.kernel.now + offset);
    this.#pinStep();
  }

  finish(detail: RecordingDetail): RecordedRun {
    const cluster = this.#cluster;
    const { times = [] } = detail;
    this.#times = times;
    if (this.#lastStop < cluster.kernel.now) this.onStop();
    this.#captureIfDue();
    this.#pinStep();
    cluster.kernel.watcher = cluster.beforeEntry = undefined;
    const recorder = this.#recorder;
    recorder.hasKernelHook = true;
    const moments = [...recorder.takePassed()];
    // A changed slide's times are known only now.
    const pinned = detail.times?.map((time) => (time > cluster.kernel.now ? time : pinFrame(moments, time)));
    return {
      cluster,
      recorder,
      past: { scene: this.#scene, moments },
      detail: { ...detail, ...(pinned && { times: pinned }) },
    };
  }

  #beforeEntry(entry: HistoryEntry): void {
    if (this.#lastStop < entry.at) this.onStop();
    if (this.#times.length > 0 && isAction(entry)) this.#recorder.acted();
    this.#isInCommand = true;
  }

  #captureIfDue(): void {
    const { kernel, openedAt } = this.#cluster;
    updateArchive(this.#cluster);
    if (kernel.now === openedAt) this.#recorder.capture();
    this.#recorder.captureIfDue();
  }

  /** Captures the step of this instant, if there is one, and chooses the next stop. */
  #pinStep(): void {
    const { now } = this.#cluster.kernel;
    this.#lastStop = now;
    this.nextStop = Math.min(now + REPLAY_STEP, this.#times.find((time) => time > now) ?? Infinity);
    if (this.#times.includes(now)) this.#recorder.captureAt(now);
    if (this.#times.length > 0) this.#recorder.setMode("recorded");
  }
}

/** @returns the cluster with its frames, after the last phase */
export function recordRun(cluster: Cluster, request: RecordRequest): RecordedRun | undefined {
  const { watcher } = cluster.kernel;
  // oxlint-disable-next-line typescript/no-meaningless-void-operator -- the recorder attaches itself to the kernel.
  if (request.phase === "begin") return void new RunRecorder(cluster, request.forLoops);
  if (!(watcher instanceof RunRecorder)) throw new RequestError("the run is not being recorded");
  if (request.phase === "end") return watcher.finish(request.detail);
  watcher.open(request.offsets);
  return undefined;
}
