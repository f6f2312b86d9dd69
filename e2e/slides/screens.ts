/** Presents slides on a projector and a following device, and judges each step on four screens. */
import { expect, type Page } from "@playwright/test";
import { findCoveredText } from "../fixtures/covered-text";
import { judgeProjector, readFacts } from "./projector-problems";
import { judgeStep, type Problem, type Verdict } from "./step-problems";

const DEVICES = {
  phone: { width: 390, height: 844 },
  landscape: { width: 844, height: 390 },
  tablet: { width: 820, height: 1180 },
};

export interface Finding extends Problem {
  readonly slide: number;
  readonly step: number;
  readonly screen: string;
}

export interface Screens {
  readonly projector: Page;
  /** Without it, only the projector is judged. */
  readonly device?: Page;
  /** Receives each judged screen, with a name such as `05-2-phone`. */
  readonly onJudged?: ((page: Page, name: string) => unknown) | undefined;
}

/** Runs in the page. Resolves once it shows the step, and has not changed for a while. */
async function settle(position: string): Promise<void> {
  const QUIET_MS = 120;
  let changedAt = performance.now();
  const observer = new MutationObserver(() => (changedAt = performance.now()));
  observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["style", "d"] });
  const isShown = (): boolean =>
    document.querySelector(`[data-slide-position="${position}"]`) !== null &&
    document.querySelector("[data-slide] .work :is(.loading, [role=progressbar])") === null;
  for (let frames = 0; frames < 3 || !isShown() || performance.now() - changedAt < QUIET_MS; frames++)
    await new Promise(requestAnimationFrame);
  observer.disconnect();
  await document.fonts.ready;
}

/** Runs on the projector. A caption that the author has written has no subjects. */
function readSubjects(): string[] {
  const { beat, pods, hosts } = window.kubarium.scene();
  const isGenerated = "[data-own-text=false]:not(:has([data-question-state=asked])) ~ .work";
  if (!document.querySelector(`${isGenerated}:not(:has(.tour, .inside, [data-view=sequence]))`)) return [];
  return (beat?.about ?? []).flatMap((id) =>
    pods[id] ? `[data-entity="pod:${id}"]` : hosts[id]?.kind === "worker" ? `[data-host="${id}"] *` : [],
  );
}

async function judge(
  page: Page,
  position: string,
  isProjector: boolean,
  subjects: string[],
): Promise<Verdict> {
  const once = async (): Promise<Verdict> => {
    await page.evaluate(settle, position);
    const { problems, arrows } = await page.evaluate(judgeStep, { isProjector, subjects });
    const covered = await page.evaluate(findCoveredText);
    const projected = isProjector ? await page.evaluate(judgeProjector, await page.evaluate(readFacts)) : [];
    return {
      arrows,
      problems: [...problems, ...projected, ...covered.map((text) => ({ rule: "covered", text }) as const)],
    };
  };
  // On a busy machine, a picture may still wait for its query. So a problem counts once it has lasted.
  let verdict = await once();
  for (let same = 0; verdict.problems.length > 0 && same < 2;) {
    const next = await once();
    same = JSON.stringify(next) === JSON.stringify(verdict) ? same + 1 : 0;
    verdict = next;
  }
  return verdict;
}

/** A device receives a slide with a Secret only once the teacher agrees. */
async function waitForDevice(projector: Page, device: Page, position: string): Promise<void> {
  const share = projector.getByRole("button", { name: /^(?:Share with the class|Mit der Klasse teilen)$/ });
  const step = device.locator(`[data-slide-position="${position}"]`);
  const hasArrived = async (): Promise<boolean> => {
    if ((await step.count()) > 0) return true;
    if (await share.isVisible()) await share.press("Enter");
    return false;
  };
  await expect.poll(hasArrived, { message: `the device shows ${position}` }).toBe(true);
}

async function checkStep(screens: Screens, slide: number, step: number): Promise<Finding[]> {
  const { projector, device, onJudged } = screens;
  const position = `${slide}.${step}`;
  const nameOn = (screen: string): string => `${String(slide).padStart(2, "0")}-${step}-${screen}`;
  await projector.evaluate(settle, position);
  if (device) await waitForDevice(projector, device, position);
  const subjects = await projector.evaluate(readSubjects);
  await projector.locator("body:not([data-shows-controls])").waitFor({ state: "attached" });
  const projected = await judge(projector, position, true, subjects);
  await onJudged?.(projector, nameOn("projector"));
  const findings = projected.problems.map((problem) => ({ ...problem, slide, step, screen: "projector" }));
  if (!device) return findings;
  for (const [screen, size] of Object.entries(DEVICES)) {
    await device.setViewportSize(size);
    let { problems, arrows } = await judge(device, position, false, subjects);
    for (let tries = 0; arrows < projected.arrows && tries < 3; tries++)
      ({ problems, arrows } = await judge(device, position, false, subjects));
    await onJudged?.(device, nameOn(screen));
    const lost = {
      rule: "arrow",
      text: `${arrows} arrows, but ${projected.arrows} on the projector`,
    } as const;
    for (const problem of [...problems, ...(arrows < projected.arrows ? [lost] : [])])
      findings.push({ ...problem, slide, step, screen });
  }
  return findings;
}

/** Presses through a slide of the presented deck. Slides and steps count from 1. */
export async function checkSlide(screens: Screens, slide: number): Promise<Finding[]> {
  const { projector } = screens;
  const opened = projector.locator(`[data-slide-position="${slide}.1"]`);
  if ((await opened.count()) === 0)
    await projector.evaluate((index) => window.kubarium.deck.show(index), slide - 1);
  const count = Number(await opened.getAttribute("data-slide-steps"));
  const findings: Finding[] = [];
  for (let step = 1; step <= count; step++) {
    if (step > 1) await projector.keyboard.press("PageDown");
    findings.push(...(await checkStep(screens, slide, step)));
  }
  return findings;
}
