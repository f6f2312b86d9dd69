/** Captures slides in a hidden frame of this page, which has a fixed size and its own cluster and stores. */
import { exportMessages } from "../../../i18n/exporting";
import { lendWorkers } from "../../core/session/frame-workers";
import { useCapacitySetting } from "../../core/settings/capacity";
import { hostedPage } from "../../core/settings/hosted-page";
import type { Theme } from "../../core/settings/ui-store";
import type { CapturePlan, PlannedJob } from "./sources";
import { FRAME, type CaptureJob, type Renderer, type Slide } from "./types";
import { loadInFrame } from "../../core/navigation/page-source";

const POLL_MS = 50;
const LOAD_TIMEOUT_MS = 60_000;
/** Allows for replaying a long session on a slow device. */
const STEP_TIMEOUT_S = 180;

interface CaptureOptions {
  readonly theme: Theme;
  readonly signal?: AbortSignal;
  /** Reports the slides so far, and their final number as far as it is known. */
  readonly onProgress?: (slides: readonly Slide[], count: number) => void;
  /** Reports a deck's slide that failed, and lets the others continue. Without it, the capture rejects. */
  readonly onFailure?: (index: number, error: unknown) => void;
}

interface JobResult {
  readonly job: PlannedJob;
  slides: Slide[];
  count: number;
}

interface CaptureFrame {
  readonly element: HTMLIFrameElement;
  readonly remove: () => void;
}

function openFrame(theme: Theme): CaptureFrame {
  const frame = document.createElement("iframe");
  const query = new URLSearchParams({ theme, lang: document.documentElement.lang, present: "1" });
  if (useCapacitySetting.getState().isOn) query.set("capacity", "1");
  // Our servers allow only addresses with `figure` in a frame.
  loadInFrame(frame, `?figure&capture&${query}`);
  frame.inert = true;
  frame.ariaHidden = "true";
  // Browsers stop animation frames in a frame that is hidden or outside the viewport, but not in a transparent one.
  frame.style.cssText =
    `position:fixed;top:0;left:0;width:${FRAME.width}px;height:${FRAME.height}px;max-width:none;border:0;` +
    "opacity:0;pointer-events:none;scale:0.1;transform-origin:0 0";
  const reclaimWorkers = lendWorkers(frame);
  const remove = (): void => {
    reclaimWorkers();
    frame.remove();
  };
  return { element: document.body.appendChild(frame), remove };
}

async function rendererOf(frame: HTMLIFrameElement): Promise<Renderer> {
  // The document is null if the frame was blocked or has been removed.
  for (let waited = 0; waited < LOAD_TIMEOUT_MS && frame.contentDocument; waited += POLL_MS) {
    const renderer = frame.contentWindow?.kubariumRenderer;
    if (renderer) return renderer;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  throw new Error(exportMessages().noFrame);
}

/** Rejects as soon as `signal` aborts. Promises of a removed frame or an ended worker never settle. */
export const untilAborted = <T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> =>
  new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    signal?.addEventListener("abort", () => reject(new DOMException("cancelled", "AbortError")));
    work.then(resolve, reject);
  });

/** Rejects if `countSlides` stays the same for too long. A hidden tab does not render, so its time does not count. */
function untilStalled<T>(
  work: Promise<T>,
  countSlides: () => number,
  signal: AbortSignal | undefined,
): Promise<T> {
  let timer: ReturnType<typeof setInterval> | undefined;
  const stalled = new Promise<never>((_, reject) => {
    let [count, seconds] = [countSlides(), 0];
    timer = setInterval(() => {
      if (count !== countSlides()) [count, seconds] = [countSlides(), 0];
      if (!document.hidden && ++seconds >= STEP_TIMEOUT_S) reject(new Error(exportMessages().timedOut));
    }, 1000);
  });
  return untilAborted(Promise.race([work, stalled]), signal).finally(() => clearInterval(timer));
}

export async function captureSlides(plan: CapturePlan, options: CaptureOptions): Promise<readonly Slide[]> {
  const { theme, signal, onProgress, onFailure } = options;
  signal?.throwIfAborted();
  let frame: CaptureFrame | undefined;
  let drawn = Promise.resolve();
  /** The following job, which loads while the current one is captured. */
  let upcoming: Promise<CaptureJob> | undefined;
  const results = plan.jobs.map((job): JobResult => ({ job, slides: [], count: job.estimate }));
  const allSlides = (): readonly Slide[] => results.flatMap(({ slides }) => slides);
  const report = (): void =>
    onProgress?.(
      allSlides(),
      results.reduce((sum, { count }) => sum + count, 0),
    );
  const waitFor = <T>(work: Promise<T>): Promise<T> => untilStalled(work, () => allSlides().length, signal);
  report();
  try {
    for (const [index, result] of results.entries()) {
      const { job } = result;
      const add = (slide: Slide, count: number): void => {
        // The clone belongs to this page, so the frame can be collected.
        result.slides.push(structuredClone(slide));
        result.count = count;
        report();
      };
      const loading = upcoming ?? job.load(signal);
      upcoming = undefined;
      // A failure is handled below, once the frame is ready.
      loading.catch(() => undefined);
      frame ??= openFrame(theme);
      const render = await untilAborted(rendererOf(frame.element), signal);
      let loaded: CaptureJob | undefined;
      try {
        loaded = await waitFor(loading);
        upcoming = plan.jobs[index + 1]?.load(signal);
        // A failure is handled in that job's turn.
        upcoming?.catch(() => undefined);
        ({ drawn } = await waitFor(render({ ...loaded, hostedAt: hostedPage() }, add)));
      } catch (error) {
        if (!onFailure || !plan.isDeck || signal?.aborted) throw error;
        await waitFor(drawn);
        onFailure(index, structuredClone(error));
        if (loaded) {
          // The frame's worker may hang, or its view may have crashed.
          frame.remove();
          [frame, drawn] = [undefined, Promise.resolve()];
        }
        [result.slides, result.count] = [[], 0];
        report();
      }
    }
    await waitFor(drawn);
    return allSlides();
  } catch (error) {
    // Only a clone of the frame's error is an instance of this page's `Error`.
    throw structuredClone(error);
  } finally {
    frame?.remove();
  }
}
