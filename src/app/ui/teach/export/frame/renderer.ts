/** Opens a job's moment in the frame's own session, and takes a picture of each step. */
import { exportMessages } from "../../../../i18n/exporting";
import type { Consent } from "../../../../worker/protocol/sandbox";
import { screenshotOfPage } from "../../../core/persistence/screenshot";
import { sandboxHandler } from "../../../core/session/code-consent";
import { imageLoaded } from "../../../core/session/images";
import { openMoment } from "../../../core/session/moment";
import { useCluster } from "../../../core/scene/cluster-store";
import { openSession, startDefaultSession } from "../../../core/session/stage";
import { useSlide } from "../../../core/session/slide";
import { hostedPageEntered } from "../../../core/settings/hosted-page";
import { PICTURE_SCALE, type CaptureJob, type Renderer } from "../types";
import { readCaption, readLayout } from "./slide-text";
import { stepsOf } from "./steps";

async function open({ moment, requestConsent, recording }: CaptureJob): Promise<void> {
  let consent: Consent | undefined;
  // Nobody could answer a prompt in this frame, so the page decides.
  Object.assign(sandboxHandler, {
    requestConsent: async (source: string): Promise<Consent> =>
      (consent = moment.origin === "own" ? "source" : await requestConsent(source)),
  });
  // A moment with a recording needs no worker.
  if (!moment.recording && useCluster.getState().session === 0) await startDefaultSession(undefined);
  await (recording ? openSession(moment.session, moment.origin) : openMoment(moment));
  // Without consent the session opens only up to the controller's start, which is not the moment.
  if (consent === "none") throw new Error(exportMessages().noConsent(moment.title));
}

/** The picture that is being drawn. Slides are reported in order, also across jobs. */
let previous: Promise<void> = Promise.resolve();

export const render: Renderer = async (job, onSlide) => {
  hostedPageEntered(job.hostedAt);
  for (const image of job.images ?? []) imageLoaded(image);
  await open(job);
  for await (const { count, handout } of stepsOf(job)) {
    await previous;
    const question = useSlide.getState().slide?.question;
    const slide = {
      layout: readLayout(),
      caption: readCaption(),
      title: job.position && job.moment.title,
      choices: question?.state === "asked" ? question.answers : undefined,
      notes: job.moment.notes,
      problems: useSlide.getState().slide?.problems,
      handout,
    };
    // The page is copied at once, so its picture can be drawn while the next step opens and settles.
    previous = screenshotOfPage(PICTURE_SCALE).then((picture) => onSlide({ ...slide, picture }, count));
  }
  return { drawn: previous };
};
