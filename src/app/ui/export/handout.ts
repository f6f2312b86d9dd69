/** Builds a printable handout of the story since the last action, with a picture of each beat. */
import { download } from "../components/download";
import { exportMessages } from "../../i18n/exporting";
import { persistenceMessages } from "../../i18n/persistence";
import { text } from "../../i18n/text";
import { clockText } from "../../i18n/units";
import { MAX_LINK_LENGTH } from "../store/packed";
import { findSensitiveContent } from "../persistence/sensitive-content";
import { currentSessionLink } from "../persistence/share";
import { isLoopbackUrl } from "../store/address";
import { dismiss, toast } from "../store/ui-store";
import { sendToWorker } from "../store/worker-connection";
import { captureSlides } from "./capture";
import { pictureOfView } from "./crop";
import { handoutPage, type HandoutStep } from "./handout-page";
import { planStory, type StoryPlan } from "./sources";

/** Limits a handout to eight pages. A longer story keeps its first beats and its last beat. */
const MAX_BEATS = 24;

let isBusy = false;

/** Captures the beats in the light theme, for printing. */
async function stepsOf(plan: StoryPlan): Promise<readonly HandoutStep[]> {
  const { action, beats } = plan;
  let note = 0;
  const onProgress = ({ length }: readonly unknown[]): void => {
    dismiss(note);
    note = toast("info", exportMessages().progress(Math.min(length + 1, beats.length), beats.length), "");
  };
  const slides = await captureSlides(plan, { theme: "light", onProgress }).finally(() => dismiss(note));
  return Promise.all(
    slides.map(async (slide, at) => ({
      ...slide.caption,
      time: clockText((beats[at]?.beat ?? action).at - action.at),
      picture: await pictureOfView(slide),
    })),
  );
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

async function saveHandout(): Promise<void> {
  const words = exportMessages();
  const plan = await planStory(MAX_BEATS);
  const href = await linkToPrint();
  const steps = await stepsOf(plan);
  const notes = [words.simulated];
  if (plan.omitted) notes.unshift(words.leftOut(plan.omitted));
  if (href === undefined) notes.push(words.noLink);
  else if (isLoopbackUrl(href)) notes.push(text.keep.onlyHere);
  const link = href === undefined ? undefined : { href, label: words.open };
  const page = handoutPage({ title: plan.title, steps, notes, link });
  download("kubarium-handout.html", new Blob([page], { type: "text/html" }));
  toast("info", words.saved, "");
}

export async function makeHandout(): Promise<void> {
  if (isBusy) return;
  isBusy = true;
  await saveHandout().finally(() => (isBusy = false));
}
