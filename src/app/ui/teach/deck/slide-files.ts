/** **Open in Files** for the presented slide. Import this lazily. */
import type { SlideObjects } from "../../../../shared/contracts/slide-objects";
import { moveMessages } from "../../../i18n/moves";
import { openSlideFolder } from "../../core/slide-files/open-slide";
import { closeLayer } from "../../core/navigation/navigation";
import { useCluster } from "../../core/scene/cluster-store";
import type { Moment } from "../../core/session/moment";
import { useSlide } from "../../core/session/slide";
import { sendToWorker } from "../../core/session/worker-connection";
import { BackgroundCluster } from "../../core/slides/background-cluster";
import { usePresentation } from "./presentation-store";
import { shownSteps } from "./shown-step";

const NO_OBJECTS: SlideObjects = { objects: [], prerequisites: [] };

/** After a request, the stage's cluster lacks the slide's later steps, and may have the teacher's own objects. */
async function objectsOf({ session, origin }: Moment, at: number): Promise<SlideObjects> {
  const request = { t: "slide-objects", at } as const;
  if (useCluster.getState().pinned?.cluster === "ahead") return sendToWorker(request);
  const cluster = new BackgroundCluster(origin === "external");
  try {
    await cluster.client.send({ t: "open", text: session, withStandby: false });
    if (cluster.hasRefusedCode) throw new Error(moveMessages().needsConsent);
    return await cluster.client.send(request);
  } finally {
    cluster.client.close();
  }
}

/** The presentation stays. The next press closes Files, since a step needs the whole slide. */
export async function openSlideFiles(): Promise<void> {
  const { shown, step } = usePresentation.getState();
  const [{ slide }, time] = [useSlide.getState(), shownSteps()[step]?.instant.time];
  if (!shown || !slide || time === undefined) return;
  const isLeft = (): boolean => {
    const now = usePresentation.getState();
    return now.shown?.id !== shown.id || now.step !== step || now.isSwitching;
  };
  const found = await (
    shown.body && !shown.plays ? Promise.resolve(NO_OBJECTS) : objectsOf(shown, time)
  ).catch(
    // Another slide ends the worker that was asked.
    (error: unknown) => (isLeft() ? NO_OBJECTS : Promise.reject(error)),
  );
  if (isLeft() || !(await openSlideFolder({ ...slide, title: shown.title }, found))) return;
  const unsubscribe = usePresentation.subscribe((now) => {
    if (now.shown?.id === shown.id && now.step === step) return;
    unsubscribe();
    // A student who leaves the deck takes the files to their own cluster.
    if (now.shown) closeLayer("files");
  });
}
