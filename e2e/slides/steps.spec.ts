/** Each step of the lectures is legible and complete on four screens. `npm run slides` runs it for chosen slides. */
// Covers: app/lessons/units, app/ui/pages/student-page, app/ui/views
import { expect, test, type Browser, type Page } from "@playwright/test";
import { readFileSync } from "node:fs";
import path from "node:path";
import { LECTURE_NAMES, LECTURES } from "../../.ci/lectures.mjs";
import { startClassServer } from "../fixtures/class-server";
import { skipPainting } from "../fixtures/painting";
import { soakUnless } from "../fixtures/soak";
import { withDoubledReplicas } from "./doubled-replicas";
import { checkSlide, type Finding } from "./screens";
import { loadPage, presentDeck } from "../fixtures/page";

/** `.ci/slides.mjs` passes a list of these. */
interface Run {
  /** A lecture's id, or the path of a deck file. */
  readonly deck: string;
  readonly language: string;
  /** By default, all of the part. */
  readonly slides?: readonly number[];
  /** From 1 to `PARTS`. By default, the whole deck. */
  readonly part?: number;
  /** The folder for a picture of each step on each screen. */
  readonly pictures?: string;
}

/** A case checks one of this many parts of a lecture, so that it stays short. */
const PARTS = 3;
/** CI checks the device only on these slides, which have four different pictures. */
const DEVICE_SAMPLE: Run = { deck: "architecture", language: "de", slides: [2, 8, 15, 19] };
/** The lectures open only some of the components, and of the forms of the Application view and the masters. */
const DECKS = ["inside-views", "application", "masters", "isolation", "chart", "release"].map(
  (name) => `e2e/slides/${name}.md`,
);

async function present(projector: Page, teacher: string, { deck, language, slides }: Run): Promise<void> {
  const isLecture = LECTURE_NAMES.includes(deck);
  const query = isLecture ? `lecture=${deck}&slide=${slides?.[0] ?? 1}` : "present=1";
  const address = teacher.replace("/#", `/?${query}&lang=${language}#`);
  if (isLecture) await loadPage(projector, address);
  else await presentDeck(projector, readFileSync(deck, "utf8"), address);
}

/** One line for each problem of a slide, with the steps and screens that have it. */
function summarize(findings: readonly Finding[]): string[] {
  const places = new Map<string, string[]>();
  for (const { slide, step, screen, rule, text } of findings) {
    const key = `slide ${slide}, ${rule}: ${text}`;
    places.set(key, [...(places.get(key) ?? []), `${step}-${screen}`]);
  }
  return [...places].map(([problem, where]) => `${problem} (${where.join(" ")})`);
}

async function slidesOf(projector: Page, part?: number): Promise<readonly number[]> {
  const count = Number((await projector.locator("[data-slide-number]").textContent())?.match(/\d+$/));
  const slides = Array.from({ length: count }, (_, at) => at + 1);
  return slides.filter((slide) => part === undefined || Math.ceil((slide * PARTS) / count) === part);
}

async function check(browser: Browser, projector: Page, run: Run): Promise<void> {
  const { deck, language, slides, part, pictures } = run;
  const server = await startClassServer();
  const device = await browser.newPage({ hasTouch: true });
  try {
    if (!pictures) for (const page of [projector, device]) await page.addInitScript(skipPainting);
    await present(projector, server.teacher, run);
    const address = new URL(server.address);
    address.searchParams.set("lang", language);
    await device.goto(address.href);
    await expect(device.locator("html")).toHaveAttribute("lang", language);
    const onJudged = (page: Page, name: string): unknown =>
      pictures && page.screenshot({ path: path.join(pictures, `${name}.jpg`), quality: 80 });
    for (const slide of slides ?? (await slidesOf(projector, part))) {
      const findings = await checkSlide({ projector, device, onJudged }, slide);
      if (pictures)
        for (const line of summarize(findings)) process.stdout.write(`${path.basename(pictures)}: ${line}\n`);
      expect
        .soft(pictures ? findings.length : summarize(findings), `slide ${slide}`)
        .toEqual(pictures ? 0 : []);
      // A device draws a built-in lecture from its recordings.
      if (LECTURE_NAMES.includes(deck)) expect.soft(device.workers(), `workers on ${slide}`).toEqual([]);
    }
  } finally {
    await device.close();
    await server.stop();
  }
}

const chosen: readonly Run[] | undefined = JSON.parse(process.env["KUBARIUM_SLIDES"] ?? "null") ?? undefined;
const parts = Array.from({ length: PARTS }, (_, at) => at + 1);
const everyDeck = ["en", "de"].flatMap((language): Run[] => [
  ...LECTURE_NAMES.flatMap((deck) => parts.map((part) => ({ deck, language, part }))),
  ...DECKS.map((deck) => ({ deck, language })),
]);
for (const run of chosen ?? [DEVICE_SAMPLE, ...everyDeck])
  test(
    `${run.deck}, ${run.part ? `part ${run.part}` : `slides ${run.slides?.join(", ") ?? "all"}`} (${run.language})`,
    soakUnless(run === DEVICE_SAMPLE),
    async ({ browser, page }) => {
      test.setTimeout(chosen ? 120_000 * (run.slides?.length ?? 20) + 120_000 : 600_000);
      await check(browser, page, run);
    },
  );

/** A slide's words and sizes are meant for its own counts, so the other rules do not apply. */
const RULES_FOR_ANY_COUNT: ReadonlySet<Finding["rule"]> = new Set(["name", "pods", "clipped", "error"]);

for (const { name, file } of chosen ? [] : LECTURES)
  for (const part of parts)
    for (const isDoubled of [false, true])
      test(
        `${name}, part ${part}, on the projector${isDoubled ? ", with its replicas doubled" : ""}`,
        soakUnless(!isDoubled),
        async ({ page }) => {
          const errors: Error[] = [];
          page.on("pageerror", (error) => errors.push(error));
          await page.addInitScript(skipPainting);
          if (isDoubled) await presentDeck(page, withDoubledReplicas(readFileSync(file, "utf8")));
          else await loadPage(page, `/?lecture=${name}`);
          for (const slide of await slidesOf(page, part)) {
            const findings = await checkSlide({ projector: page }, slide);
            const counted = findings.filter(({ rule }) => !isDoubled || RULES_FOR_ANY_COUNT.has(rule));
            expect.soft(summarize(counted), `slide ${slide}`).toEqual([]);
          }
          expect(errors).toEqual([]);
        },
      );
