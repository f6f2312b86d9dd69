/** Waits until what is displayed is drawn and takes input. Nothing here runs unless someone waits. */
import { playbackOf, useCluster } from "../scene/cluster-store";
import { hasPendingWork } from "../scheduling/pending-work";
import { activePolls } from "../scheduling/polling";
import { actionLock } from "./action-lock";
import { useStartupProgress } from "./startup-progress";
import { sendToWorker } from "./worker-connection";
import { useStage } from "./stage";

/** An answer can lead to another query or instant, as a tour's does. While a cluster runs, that need never end. */
const MAX_ROUNDS = 4;

/** `setTimeout` fires at once after a longer delay. */
const MAX_DELAY_MS = 0x7fff_ffff;

/** Resolves to false if no frame comes in time, as in a hidden tab. */
function hasFrameWithin(ms: number): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = ms <= MAX_DELAY_MS ? setTimeout(resolve, ms, false) : undefined;
    requestAnimationFrame(() => {
      clearTimeout(timer);
      resolve(true);
    });
  });
}

function isClusterOpening(): boolean {
  const { status, precomputed, rewinding, pinned } = useCluster.getState();
  if (status === "broken") return false;
  const isSeeking = rewinding > 0 || pinned?.cluster === "seeking";
  const isReplaced = useStartupProgress.getState().replacements + useStage.getState().pending > 0;
  return status === "starting" || precomputed || isSeeking || isReplaced || actionLock() !== undefined;
}

/** Changes with the displayed instant, except through playback. */
function displayedInstant(): string {
  const state = useCluster.getState();
  const { time, done } = state.looking ?? state.clock;
  return `${state.epoch} ${done} ${playbackOf(state).playing || time}`;
}

/**
 * @param isRendered whether every component that should be on screen is there
 * @param timeoutMs after this time, rejects and names what is missing
 */
export async function whenSettled(isRendered: () => boolean, timeoutMs = Infinity): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  const timeoutError = (missing: string): Error =>
    new Error(`not settled after ${timeoutMs} ms: ${document.hidden ? "the tab is hidden" : missing}`);
  const nextFrame = async (missing = "a frame is being drawn"): Promise<void> => {
    if (!(await hasFrameWithin(deadline - performance.now()))) throw timeoutError(missing);
  };
  const obstacle = (): string | undefined => {
    if (isClusterOpening()) return "a cluster is being opened";
    if (hasPendingWork()) return "an action is being applied";
    return isRendered() && document.fonts.status === "loaded" ? undefined : "a part is loading";
  };
  const waitOut = async (find: () => string | undefined): Promise<void> => {
    for (let found = find(); found !== undefined; found = find()) {
      if (performance.now() > deadline) throw timeoutError(found);
      await nextFrame(found);
    }
  };
  const waitForAnswers = (answers: readonly Promise<unknown>[]): Promise<void> => {
    let isAnswered = false;
    void Promise.allSettled(answers).then(() => (isAnswered = true));
    return waitOut(() => (isAnswered ? undefined : "the worker has not answered"));
  };
  for (let round = 1; ; round++) {
    await waitOut(obstacle);
    // The worker responds in order, so the frames of earlier requests arrive before this response.
    await waitForAnswers([sendToWorker({ t: "queued-beats" })]);
    const instant = displayedInstant();
    const polls = activePolls();
    await waitForAnswers(polls.map((refresh) => refresh()));
    // React renders the answers, and a picture is then measured and rendered at its size.
    await nextFrame();
    await nextFrame();
    const isCurrent = instant === displayedInstant() && activePolls().every((poll) => polls.includes(poll));
    if (obstacle() === undefined && (isCurrent || round >= MAX_ROUNDS)) return;
  }
}
