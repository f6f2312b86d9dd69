/** A step of the lecture is the same on the projector, for the speaker, on a phone, in a figure and in the export. */
// Covers: app/ui/pages/slide-figure, app/ui/pages/speaker-window, app/ui/pages/student-page
// Covers: app/ui/teach/classroom, app/ui/teach/deck, app/ui/views/slide
import { expect, type Page } from "@playwright/test";
import { closeTerminal, enterLine, openTerminal, terminalRow } from "./combinations/controls";
import { startClassServer } from "./fixtures/class-server";
import { skipPainting } from "./fixtures/painting";
import { soakUnless } from "./fixtures/soak";
import { test as base } from "./fixtures/unpainted";

const SLIDE_COUNT = 20;
/** A question, and a request's tour on the map. */
const SAMPLE = [6, 10];
const POLL = { intervals: [100] };

/** Runs in a page, and reads its slide; null while the picture loads. */
function readSlide(copy: ParentNode | void) {
  const page = copy ?? document;
  const all = (selector: string) => [...page.querySelectorAll<HTMLElement>(`[data-slide] ${selector}`)];
  const texts = (selector: string) => all(selector).map(({ textContent }) => textContent.trim());
  const values = (name: string) =>
    all(`.stage-grid [${name}]:not([hidden], .view-bar *, .slide-workload *)`).map(
      (one) => one.getAttribute(name) ?? "",
    );
  if (all(":is(.stage-grid > *, [data-slide-body])").length === 0 || all(".work .loading").length > 0)
    return null;
  return {
    title: texts("[data-slide-title]"),
    caption: texts("[data-slide-caption] :is(.message, .more)"),
    answers: texts("[data-slide-answer]"),
    step: all(".slide-dots [data-reached=true]").length,
    // A phone draws a picture of Machines without that view's own element.
    view: ["data-view", "data-component", "data-hop"].flatMap(values).filter((name) => name !== "machines"),
    pods: [...new Set(values("data-pod"))].toSorted((a, b) => a.localeCompare(b)),
  };
}

type Reading = ReturnType<typeof readSlide>;

/** Waits until the screens agree with the projector, whose own picture may still be changing. */
async function expectSame(projector: Page, screens: Readonly<Record<string, Page>>): Promise<Reading> {
  let projected: Reading = null;
  await expect(async () => {
    projected = await projector.evaluate(readSlide);
    expect(projected).not.toBeNull();
    for (const [name, screen] of Object.entries(screens))
      expect(await screen.evaluate(readSlide), name).toEqual(projected);
  }).toPass({ ...POLL, timeout: 60_000 });
  return projected;
}

const test = base.extend<{ followers: Readonly<Record<"speaker" | "phone", Page>> }>({
  /** Presents the lecture in `page`, to a class. */
  followers: async ({ browser, context, page }, play) => {
    const server = await startClassServer();
    const phone = await browser.newPage({ viewport: { width: 390, height: 760 } });
    try {
      await page.goto(server.teacher.replace("/#", `/?lecture&slide=${SAMPLE[0]}#`));
      await page.locator("[data-slide-title]").waitFor();
      const speaker = await context.newPage();
      await speaker.goto(new URL("/?console", page.url()).href);
      await phone.addInitScript(skipPainting);
      await phone.goto(server.address);
      await play({ speaker, phone });
    } finally {
      await phone.close();
      await server.stop();
    }
  },
});

async function showSlide(projector: Page, slide: number): Promise<void> {
  const shown = projector.locator(`[data-moment="${slide - 1}"]`);
  if ((await shown.count()) === 0)
    await projector.evaluate((index) => window.kubarium.deck.show(index), slide - 1);
  await expect(shown).toHaveAttribute("data-slide-step", "0");
}

async function advanceTo(projector: Page, step: number): Promise<void> {
  await projector.keyboard.press("PageDown");
  await expect(projector.locator("[data-moment]")).toHaveAttribute("data-slide-step", String(step));
}

/** Exports these slides, and reads the frame each time that it is copied for a picture. */
async function readExport(projector: Page, slides: readonly number[]): Promise<readonly Reading[]> {
  const readings: Reading[] = [];
  await projector.exposeFunction("reportSlide", (reading: Reading) => readings.push(reading));
  await projector.addInitScript(`{
    const serialize = XMLSerializer.prototype.serializeToString;
    XMLSerializer.prototype.serializeToString = function (copy) {
      if (copy.querySelector("[data-slide]")) parent.reportSlide((${String(readSlide)})(copy));
      return serialize.call(this, copy);
    };
  }`);
  await projector.evaluate(async (numbers) => {
    const { deck } = window.kubarium;
    // Saving as JSON runs each slide's moves, so keep only these slides and those that they continue.
    const sections = (await deck.save({ format: "markdown" })).split(/^(?=## )/m);
    const isKept = (at: number): boolean =>
      numbers.includes(at) || (sections[at + 1]?.includes("cluster: previous") === true && isKept(at + 1));
    const kept = [...sections.keys()].filter(isKept);
    await deck.open([0, ...kept].map((at) => sections[at]).join(""));
    const file: { moments: unknown[] } = JSON.parse(await deck.save());
    await deck.open(
      JSON.stringify({ ...file, moments: numbers.map((at) => file.moments[kept.indexOf(at)]) }),
    );
    await deck.show(0);
    await window.kubarium.export({ source: "deck", format: "png" });
  }, slides);
  return readings;
}

const OTHERS = Array.from({ length: SLIDE_COUNT }, (_, index) => index + 1).filter(
  (slide) => !SAMPLE.includes(slide),
);

for (const slides of [
  SAMPLE,
  OTHERS.slice(0, 6),
  OTHERS.slice(6, 10),
  OTHERS.slice(10, 14),
  OTHERS.slice(14),
])
  test(
    `slides ${slides.join(", ")} are the same on five screens`,
    soakUnless(slides === SAMPLE),
    async ({ page, context, followers }) => {
      test.setTimeout(480_000);
      const figure = await context.newPage();
      await figure.setViewportSize({ width: 912, height: 620 });
      const projected: Reading[] = [];
      for (const slide of slides) {
        await Promise.all([showSlide(page, slide), figure.goto(`/?figure&lecture&slide=${slide}`)]);
        await figure.locator("[data-figure-state=ready]").waitFor();
        const count = Math.max(1, await page.locator(".slide-dots i").count());
        for (let step = 0; step < count; step++) {
          if (step > 0) await advanceTo(page, step);
          await figure.evaluate((index) => postMessage({ kubarium: "step", index }, "*"), step);
          projected.push(await expectSame(page, { ...followers, figure }));
        }
      }
      expect(projected.flatMap((reading) => reading?.pods ?? [])).not.toEqual([]);
      await expect(followers.phone.locator(".transport, .view-bar, [data-past]")).toHaveCount(0);
      await expect(followers.speaker.locator("[data-next-step]")).not.toBeEmpty();
      await expect(followers.speaker.locator("[data-foretold], .console-previous")).toHaveCount(0);
      await Promise.all([figure, ...Object.values(followers)].map((screen) => screen.close()));
      expect(await readExport(page, slides)).toEqual(projected);
    },
  );

test("followers keep the step after a read and a reload, and follow an action", async ({
  page,
  followers,
}) => {
  const { phone } = followers;
  const kubectl = async (words: string, output: RegExp): Promise<void> => {
    await openTerminal(page);
    await enterLine(page, `kubectl ${words}`);
    await terminalRow(page, output).waitFor();
    await closeTerminal(page);
  };
  await showSlide(page, 7);
  for (const step of [1, 2]) await advanceTo(page, step);
  const before = await expectSame(page, followers);
  await kubectl("get pods", /^NAME/);
  // The next step follows within the time that the command takes.
  const step = { ...before, caption: [before?.caption[0], expect.stringContaining("The cluster went on")] };
  expect(await expectSame(page, followers)).toEqual(step);
  await phone.reload();
  expect(await expectSame(page, followers)).toEqual(step);
  await phone.getByRole("button", { name: "Try it yourself" }).click();
  await expect(phone.locator(".transport")).toBeVisible();
  await phone.getByRole("button", { name: "Back to the class" }).click();
  expect(await expectSame(page, followers)).toEqual(step);
  await kubectl("scale deployment web --replicas=4", /scaled/);
  await expect.poll(async () => (await phone.evaluate(readSlide))?.pods.length).toBe(4);
  await page.evaluate(() => window.kubarium.pause());
  await expectSame(page, followers);
  await page.getByRole("button", { name: "Exit", exact: true }).press("Enter");
  for (const screen of Object.values(followers)) await expect(screen.locator("[data-slide]")).toHaveCount(0);
});

test("a vote survives an action, a jump and the teacher's reload", async ({ page, followers }) => {
  const { phone, speaker } = followers;
  await speaker.close();
  const counted = page.getByRole("button", { name: "Show the answers (1)" });
  await showSlide(page, 6);
  for (const step of [1, 2]) await advanceTo(page, step);
  await phone.getByRole("button", { name: /^A / }).click();
  await counted.waitFor();
  await page.keyboard.press("+");
  await expect(phone.locator("[data-slide-answer]")).toHaveCount(0);
  await advanceTo(page, 2);
  await expect(phone.locator("[data-slide-answer]")).toHaveCount(3);
  await page.keyboard.type("7\n");
  await counted.waitFor({ state: "detached" });
  await page.keyboard.type("6\n");
  await counted.waitFor();
  await page.reload();
  await counted.waitFor();
  for (const step of [3, 4, 5]) await advanceTo(page, step);
  await expect(phone.locator("[data-slide-verdict]")).toHaveText("You chose A. The correct answer is C.");
  await expect(phone.locator("[data-votes]")).toHaveText(["1 vote", "0 votes", "0 votes"]);
});
