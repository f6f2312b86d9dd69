/** Builds a printable handout of the story since the last action, with an image of the stage at each beat. */
import type { CaptionView } from "../../worker/protocol/protocol";
import { download } from "../components/download";
import { exportMessages } from "../../i18n/exporting";
import { persistenceMessages } from "../../i18n/persistence";
import { formatCaption as sentenceOf } from "../../i18n/captions";
import { text } from "../../i18n/text";
import { clockText } from "../../i18n/units";
import { userActionText } from "../../i18n/views";
import { isLoopbackUrl } from "../store/address";
import { applyTheme, dismiss, toast, useUi } from "../store/ui-store";
import { useCluster } from "../store/cluster-store";
import { currentRecording } from "../store/displayed-scene";
import { returnToPresent, lookAt, lookAtBeat } from "../store/time-navigation";
import { sendToWorker } from "../store/worker-connection";
import { handoutPage, type HandoutStep } from "./handout-page";
import { findSensitiveContent } from "./sensitive-content";
import { MAX_LINK_LENGTH } from "./link";
import { dataUrl, screenshotOfView } from "./screenshot";
import { currentSessionLink } from "./share";

/** Limits a handout to eight pages. A longer story keeps its first beats and its last beat. */
const MAX_BEATS = 24;
/** Time for views to query the worker and for animations to finish. */
const SETTLE_MS = 700;

let isBusy = false;

async function stepOf(beat: CaptionView, since: number): Promise<HandoutStep> {
  lookAtBeat(beat);
  const { looking } = useCluster.getState();
  await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
  if (looking === null || useCluster.getState().looking !== looking)
    throw new Error(exportMessages().interrupted);
  const picture = await dataUrl(await screenshotOfView(false));
  return { ...sentenceOf(beat), time: clockText(beat.at - since), picture };
}

/** Captures the beats in the light theme for printing, then restores the stage. */
async function stepsOf(beats: readonly CaptionView[], since: number): Promise<readonly HandoutStep[]> {
  const { looking } = useCluster.getState();
  const { theme } = useUi.getState();
  const steps: HandoutStep[] = [];
  applyTheme("light");
  try {
    for (const beat of beats) {
      const note = toast("info", exportMessages().progress(steps.length + 1, beats.length), "");
      steps.push(await stepOf(beat, since).finally(() => dismiss(note)));
    }
  } finally {
    applyTheme(theme);
  }
  if (looking) lookAt(looking);
  else returnToPresent();
  return steps;
}

/** A link contains all typed input, so ask for confirmation if that may be sensitive. */
async function linkToPrint(): Promise<string | undefined> {
  const link = await currentSessionLink();
  if (link.length > MAX_LINK_LENGTH) return undefined;
  const warnings = findSensitiveContent(await sendToWorker({ t: "save" })).map(
    (what) => persistenceMessages().inside[what],
  );
  const question = [...warnings, persistenceMessages().readable, exportMessages().withLink].join(" ");
  return warnings.length === 0 || window.confirm(question) ? link : undefined;
}

export async function makeHandout(): Promise<void> {
  const words = exportMessages();
  const { clock, looking } = useCluster.getState();
  const index = Math.max(
    0,
    clock.marks.findLastIndex(({ at }) => at <= (looking ?? clock).time),
  );
  const [action, next] = clock.marks.slice(index);
  if (isBusy || action === undefined) return;
  const all = currentRecording()?.beatsBetween(action.at, next?.at ?? Infinity) ?? [];
  if (all.length === 0) throw new Error(words.noStory);
  const beats = all.filter((_, i) => i < MAX_BEATS - 1 || i === all.length - 1);
  const href = await linkToPrint();
  isBusy = true;
  const steps = await stepsOf(beats, action.at).finally(() => (isBusy = false));
  const notes = [words.simulated];
  if (beats.length < all.length) notes.unshift(words.leftOut(all.length - beats.length));
  if (href === undefined) notes.push(words.noLink);
  else if (isLoopbackUrl(href)) notes.push(text.keep.onlyHere);
  const link = href === undefined ? undefined : { href, label: words.open };
  const page = handoutPage({ title: userActionText(action.deed), steps, notes, link });
  download("kubarium-handout.html", new Blob([page], { type: "text/html" }));
  toast("info", words.saved, "");
}
