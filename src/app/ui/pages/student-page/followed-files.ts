/** **Open in Files** on a following device. Import this lazily. */
import { openSlideFolder } from "../../core/slide-files/open-slide";
import { useCluster } from "../../core/scene/cluster-store";
import { useSlide } from "../../core/session/slide";
import { sendToWorker } from "../../core/session/worker-connection";
import { goAlone } from "../../teach/classroom/student";

/** Only a student who works alone has Files. Leaving discards the slide's later steps, so the query comes first. */
export async function openFollowedFiles(): Promise<void> {
  const [{ slide }, { looking, clock }] = [useSlide.getState(), useCluster.getState()];
  if (!slide) return;
  const found = await sendToWorker({ t: "slide-objects", at: (looking ?? clock).time });
  if (await openSlideFolder(slide, found)) goAlone();
}
