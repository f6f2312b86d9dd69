/** The rows of the matrix, which are also the starting points of the random walks. */
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import type { Command } from "../../src/app/worker/protocol/protocol";
import { startClassServer } from "../fixtures/class-server";
import { drop } from "../fixtures/drop";
import { idle, runFor, settled } from "../fixtures/page";
import { imitateTranslation } from "../fixtures/translator";
import {
  clickInBar,
  closeTerminal,
  displayedTime,
  expectDeckAdvances,
  expectPlayMovesClock,
  search,
  slidePosition,
} from "./controls";

export interface Visit {
  readonly page: Page;
  /** Opens an address of the site, and waits for its cluster. */
  readonly open: (query?: string) => Promise<void>;
  /** Registers work for the end of the test. */
  readonly defer: (cleanUp: () => Promise<unknown>) => void;
}

export interface State {
  /** The state changes the tab or its worker, which later tests must therefore not reuse. */
  readonly needsOwnTab?: true;
  readonly enter: (visit: Visit) => Promise<unknown>;
  /** Checks that the state's own way forward works. */
  readonly goOn: (page: Page) => Promise<unknown>;
}

const pause = (page: Page): Promise<unknown> => page.evaluate(() => window.kubarium.pause());

async function run(page: Page, command: Command): Promise<void> {
  await page.evaluate((one) => window.kubarium.run(one), command);
  await runFor(page, 3);
}

const paused = async ({ page, open }: Visit, query?: string): Promise<unknown> =>
  open(query).then(() => pause(page));

/** A paused cluster whose one action affects no other. */
async function afterAction(visit: Visit): Promise<void> {
  await paused(visit);
  await runFor(visit.page, 3);
  await run(visit.page, { type: "power-off", host: "worker-3" });
}

async function inPast(visit: Visit): Promise<void> {
  await afterAction(visit);
  await visit.page.evaluate(() => window.kubarium.goTo(window.kubarium.scene().time - 4e6));
  await visit.page.locator("[data-past]").waitFor();
}

const shownStep = (page: Page): Promise<string> =>
  page.evaluate(async () => JSON.stringify([await window.kubarium.steps(), window.kubarium.scene().time]));

/** An action may have closed the view, in which case the clicker steps the action's story. */
async function expectNextStep(page: Page): Promise<void> {
  const before = await shownStep(page);
  const isInView = (await page.locator(".tour, .opened").count()) > 0;
  if (!isInView) return expectPlayMovesClock(page);
  await page.keyboard.press("PageDown");
  await expect.poll(() => shownStep(page)).not.toBe(before);
}

/** @param stepOf chooses a step of the slide on scaling, from the number of its steps */
const onSlide = (stepOf: (count: number) => number): State => ({
  async enter({ page, open }) {
    await open("lecture&slide=7");
    const step = stepOf(await page.evaluate(async () => (await window.kubarium.steps()).steps.length));
    for (let press = 0; press < step; press++) await page.keyboard.press("PageDown");
    await expect.poll(() => slidePosition(page)).toEqual([6, step]);
  },
  async goOn(page) {
    // After another deck, the lecture resumes where it was left.
    if ((await page.locator("[data-moment]").count()) === 0)
      await search(page, "Present the lecture “Kubernetes architecture”");
    await expect(page.locator("[data-moment]")).toHaveAttribute("data-moment", "6");
    await expectDeckAdvances(page);
  },
});

/** The labels of the figure's buttons are those of the same actions in Search. */
const FIGURE_BUTTONS = [
  "Scale up:scale web to 4",
  "Power off worker-2:power off worker-2",
  "Power on worker-2:power on worker-2",
  "Stop kube-scheduler on master-1:stop kube-scheduler on master-1",
];

async function startTask(page: Page): Promise<void> {
  const lesson = page.locator(".lesson[data-ready=true]");
  await lesson.getByRole("radio").first().check();
  await page.getByRole("button", { name: "Submit guess" }).click();
  await page.locator(".lesson[data-ready=true][data-phase=work]").waitFor();
}

/** A student cannot change the class, so all of a process's tests join the same one. */
let classAddress: Promise<string> | undefined;

async function startClass(student: Page): Promise<string> {
  const browser = student.context().browser();
  if (!browser) throw new Error("no browser");
  const server = await startClassServer();
  browser.once("disconnected", () => void server.stop());
  const teacher = await browser.newPage();
  await teacher.goto(server.teacher.replace("/#", "/?lecture&slide=7#"));
  return server.address;
}

/** Unlike the built-in labs, this one has the Deployment that the actions need. */
async function inLab({ page, open }: Visit): Promise<void> {
  await open();
  await drop(page, { "lab.md": readFileSync(new URL("lab.txt", import.meta.url), "utf8") });
  await page.locator("[data-lab][data-ready=true]").waitFor();
  await settled(page);
}

async function watchFailure(page: Page): Promise<void> {
  await page.locator("[data-action=test-lab]").click();
  await page.locator("[data-action=watch-failure]").click();
  await settled(page);
  await expect(page.locator("[data-watched-run]")).toBeVisible();
}

/** Like that lab, this catalog has the Deployment `web`. */
async function inIncident({ page, open }: Visit): Promise<void> {
  await open();
  await drop(page, { "incidents.md": readFileSync(new URL("incidents.txt", import.meta.url), "utf8") });
  await page.locator("[data-action=new-incident]").click();
  await page.locator("[data-action=show-cluster]").click();
  await closeTerminal(page);
  await settled(page);
}

async function giveUp(page: Page): Promise<void> {
  await page.locator("[data-action=give-up]").click();
  await page.locator("[data-action=confirm]").click();
  await page.locator("[data-debrief-tab=replay]").click();
  await page.locator("[data-action=next-step]").click();
  await settled(page);
}

export const TRY = "Try it yourself";

export const STATES = {
  running: { enter: ({ open }) => open(), goOn: expectPlayMovesClock },
  paused: { enter: paused, goOn: expectPlayMovesClock },
  "during a story": {
    async enter({ page, open }) {
      await open();
      await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-3" }));
      await page.locator("[data-story-steps]").waitFor();
    },
    goOn: expectPlayMovesClock,
  },
  "at an earlier time": { enter: inPast, goOn: expectPlayMovesClock },
  "after Undo": {
    async enter(visit) {
      await afterAction(visit);
      await clickInBar(visit.page, "[data-control=undo]");
    },
    goOn: expectPlayMovesClock,
  },
  "on a second branch": {
    async enter(visit) {
      await inPast(visit);
      await run(visit.page, { type: "power-off", host: "worker-1" });
      await visit.page.locator("[data-branched]").waitFor();
    },
    goOn: expectPlayMovesClock,
  },
  "in Follow it": {
    async enter(visit) {
      await paused(visit);
      await visit.page.keyboard.press("+");
      await clickInBar(visit.page, "[data-control=follow-it]");
      await visit.page.locator('[data-stop="1"]').waitFor();
    },
    goOn: expectNextStep,
  },
  "in a request's tour": {
    async enter(visit) {
      await paused(visit);
      await search(visit.page, "Send a request");
      await visit.page.locator("[data-hop]").waitFor();
    },
    goOn: expectNextStep,
  },
  "inside a component": {
    async enter({ page, open }) {
      await open("inside=master-3/kube-controller-manager/replicaset-controller");
      await page.locator("[data-station]").first().waitFor();
    },
    goOn: expectNextStep,
  },
  "in a lesson's step": {
    async enter({ page, open }) {
      await open("lesson=02-a-crash-is-not-a-delete");
      await startTask(page);
    },
    async goOn(page) {
      await page.getByRole("button", { name: /^(?:Show me|Vorführen)$/ }).click();
      await page.evaluate(() => window.kubarium.setPace({ mode: "speed", speed: 4 }));
      await page.locator(".lesson[data-phase=why]").waitFor();
    },
  },
  "in a lab": { enter: inLab, goOn: watchFailure },
  "in a watched failure": {
    enter: (visit) => inLab(visit).then(() => watchFailure(visit.page)),
    async goOn(page) {
      await page.locator("[data-action=back-to-my-cluster]").click();
      await settled(page);
      await expect(page.locator("[data-files-panel]")).toBeVisible();
      await expect(page.locator("[data-watched-run], [data-lab-notice=cluster]")).toHaveCount(0);
      expect(await page.evaluate(async () => (await window.kubarium.history()).history.entries)).toEqual([]);
    },
  },
  "in an incident": {
    enter: inIncident,
    async goOn(page) {
      await page.locator("[data-action=check-repair]").click();
      await page.locator("[data-repair=failed]").waitFor();
      await giveUp(page);
    },
  },
  "in a debrief": {
    enter: (visit) => inIncident(visit).then(() => giveUp(visit.page)),
    async goOn(page) {
      await page.locator("[data-action=try-again]").click();
      await page.locator("[data-action=check-repair]").waitFor();
    },
  },
  "presenting with Files": {
    async enter(visit) {
      await paused(visit, "present=1&files");
      await visit.page.locator("[data-files-panel] .cm-content").waitFor();
    },
    goOn: expectPlayMovesClock,
  },
  "in projector mode": { enter: (visit) => paused(visit, "present=1"), goOn: expectPlayMovesClock },
  "on a slide's first step": onSlide(() => 0),
  "on a slide's middle step": onSlide((count) => Math.floor(count / 2)),
  "on a slide's last step": onSlide((count) => count - 1),
  "a student after Try it yourself": {
    needsOwnTab: true,
    async enter({ page }) {
      await page.goto(await (classAddress ??= startClass(page)));
      await page.locator("[data-reconciler]").first().waitFor();
      await page.getByRole("button", { name: TRY }).click();
    },
    async goOn(page) {
      await page.getByRole("button", { name: /^(?:Back to the class|Zurück zur Klasse)/ }).click();
      await expect
        .poll(() => page.evaluate(() => window.kubarium.scene().workloads["Deployment/default/web"]?.want))
        .toBe(2);
      await expect(page.locator("[data-past]")).toHaveCount(0);
    },
  },
  "after a reload": {
    async enter(visit) {
      await afterAction(visit);
      const { page } = visit;
      const time = await displayedTime(page);
      await page.reload();
      await page.locator("[data-kept-offer]").getByRole("button", { name: "Resume" }).click();
      await page.locator("section[data-host=worker-3][data-actual=off]").waitFor();
      expect(await displayedTime(page)).toBeLessThanOrEqual(time);
    },
    goOn: expectPlayMovesClock,
  },
  "in a figure": {
    async enter({ page, open }) {
      const buttons = FIGURE_BUTTONS.map((button) => `&button=${encodeURIComponent(button)}`);
      await open(`figure&masters=1&workers=2${buttons.join("")}`);
      await page.locator("[data-figure-state=ready]").waitFor();
    },
    async goOn(page) {
      await page.locator("[data-action=reset]").click();
      await expect(page.locator('[data-record^="Pod/"]')).toHaveCount(3);
      await expect(page.locator("[data-actual=off], [data-figure-error]")).toHaveCount(0);
    },
  },
  "a translated page": {
    async enter({ page, open, defer }) {
      const translation = await imitateTranslation(page);
      defer(() => translation.dispose());
      await open();
      await page.locator("font").first().waitFor({ state: "attached" });
    },
    goOn: expectPlayMovesClock,
  },
  "a tab that was frozen and offline": {
    needsOwnTab: true,
    async enter({ page, open }) {
      await open();
      await idle(page, 500);
      const devTools = await page.context().newCDPSession(page);
      await page.context().setOffline(true);
      await devTools.send("Page.setWebLifecycleState", { state: "frozen" });
      // Long enough for the worker to try to prefetch its lazy parts.
      await new Promise((resolve) => setTimeout(resolve, 4000));
      await devTools.send("Page.setWebLifecycleState", { state: "active" });
      await idle(page, 3000);
      await page.context().setOffline(false);
    },
    goOn: expectPlayMovesClock,
  },
} satisfies Record<string, State>;

export type StateName = keyof typeof STATES;
