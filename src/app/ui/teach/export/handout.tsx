/** Builds a printable handout of a deck, or of the story since the last action. */
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { exportMessages } from "../../../i18n/exporting";
import { persistenceMessages } from "../../../i18n/persistence";
import { clockText } from "../../../i18n/units";
import { MAX_LINK_LENGTH } from "../../core/persistence/packed";
import { findSensitiveContent } from "../../core/persistence/sensitive-content";
import { currentSessionLink } from "../../core/persistence/share";
import { sendToWorker } from "../../core/session/worker-connection";
import { publicLink, publicPage } from "../../core/settings/hosted-page";
import { pictureOfView } from "./crop";
import { DeckHandout, StoryHandout } from "./handout-page";
import { sectionOf } from "./handout-sections";
import type { CapturePlan, StoryPlan } from "./sources";
import { FRAME, type Slide } from "./types";
import type { Capture } from "./use-slides";

/** A slide is blank this far from its left and right edges (px). */
const MARGIN = 24;

/** A link contains all typed input, so ask for confirmation if that may be sensitive. */
async function linkToPrint(): Promise<string | undefined> {
  const link = publicLink(await currentSessionLink());
  if (link === undefined || link.length > MAX_LINK_LENGTH) return undefined;
  const warnings = findSensitiveContent(await sendToWorker({ t: "save" })).map(
    (what) => persistenceMessages().inside[what],
  );
  const question = [...warnings, persistenceMessages().readable, exportMessages().withLink].join(" ");
  return warnings.length === 0 || window.confirm(question) ? link : undefined;
}

/** @param slides one for each of the plan's beats */
async function storyPage(
  plan: StoryPlan,
  slides: readonly Slide[],
  chosen: readonly Slide[],
): Promise<ReactNode> {
  const words = exportMessages();
  const { action, beats } = plan;
  const link = await linkToPrint();
  const steps = await Promise.all(
    chosen.map(async (slide) => ({
      ...slide.caption,
      time: clockText((beats[slides.indexOf(slide)]?.beat ?? action).at - action.at),
      picture: await pictureOfView(slide),
    })),
  );
  const remarks = [words.simulated];
  if (plan.omitted) remarks.unshift(words.leftOut(plan.omitted));
  if (link === undefined) remarks.push(words.noLink);
  return (
    <StoryHandout
      lang={document.documentElement.lang}
      title={plan.title}
      steps={steps}
      remarks={remarks}
      link={link}
    />
  );
}

async function deckPage(
  { title, jobs, images }: CapturePlan,
  failures: Capture["failures"] = [],
  chosen: readonly Slide[],
  withNotes: boolean,
): Promise<ReactNode> {
  const sections = [];
  for (const slide of chosen) {
    if (!slide.handout) continue;
    const box = { ...slide.layout.view, x: MARGIN, width: FRAME.width - 2 * MARGIN };
    const { body, pictured } = slide.handout;
    const picture = body || pictured === null ? undefined : await pictureOfView(slide, box);
    sections.push({ ...sectionOf(slide.handout, slide, withNotes), picture, images });
  }
  const remarks = failures.map(({ index }) =>
    exportMessages().skipped(jobs[index]?.number ?? 1, jobs[index]?.title ?? ""),
  );
  return (
    <DeckHandout
      lang={document.documentElement.lang}
      hostedAt={publicPage()}
      title={title}
      sections={sections}
      remarks={remarks}
    />
  );
}

/** Renders into a document of its own, which spares the download of React's server renderer. */
function toHtml(content: ReactNode): string {
  const page = document.implementation.createHTMLDocument();
  const errors: unknown[] = [];
  const root = createRoot(page, { onUncaughtError: (error) => errors.push(error) });
  flushSync(() => root.render(content));
  const html = `<!doctype html>\n${page.documentElement.outerHTML}`;
  root.unmount();
  if (errors.length > 0) throw errors[0];
  return html;
}

export async function encodeHandout(
  { plan, slides, failures }: Capture & { readonly plan: CapturePlan | StoryPlan },
  chosen: readonly Slide[],
  withNotes: boolean,
): Promise<Blob> {
  const page = await ("beats" in plan
    ? storyPage(plan, slides, chosen)
    : deckPage(plan, failures, chosen, withNotes));
  return new Blob([toHtml(page)], { type: "text/html" });
}
