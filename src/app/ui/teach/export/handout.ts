/** Builds a printable handout of the story since the last action, with a picture of each beat. */
import { exportMessages } from "../../../i18n/exporting";
import { persistenceMessages } from "../../../i18n/persistence";
import { text } from "../../../i18n/text";
import { clockText } from "../../../i18n/units";
import { MAX_LINK_LENGTH } from "../../core/persistence/packed";
import { findSensitiveContent } from "../../core/persistence/sensitive-content";
import { currentSessionLink } from "../../core/persistence/share";
import { isLoopbackUrl } from "../../core/navigation/address";
import { sendToWorker } from "../../core/session/worker-connection";
import { pictureOfView } from "./crop";
import { handoutPage, type HandoutStep } from "./handout-page";
import type { StoryPlan } from "./sources";
import type { Slide } from "./types";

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

/** @param slides one for each of the plan's beats */
export async function encodeHandout(
  plan: StoryPlan,
  slides: readonly Slide[],
  chosen: readonly Slide[],
): Promise<Blob> {
  const words = exportMessages();
  const { action, beats } = plan;
  const href = await linkToPrint();
  const steps = await Promise.all(
    chosen.map(async (slide): Promise<HandoutStep> => ({
      ...slide.caption,
      time: clockText((beats[slides.indexOf(slide)]?.beat ?? action).at - action.at),
      picture: await pictureOfView(slide),
    })),
  );
  const notes = [words.simulated];
  if (plan.omitted) notes.unshift(words.leftOut(plan.omitted));
  if (href === undefined) notes.push(words.noLink);
  else if (isLoopbackUrl(href)) notes.push(text.keep.onlyHere);
  const link = href === undefined ? undefined : { href, label: words.open };
  const page = handoutPage({ title: plan.title, steps, notes, link });
  return new Blob([page], { type: "text/html" });
}
