/**
 * Seeded random walks: real clicks on visible controls, and the keys of a clicker. Timing makes them inexact, so each
 * fault that they find becomes a cell of the matrix or a plain test. `WALK_SEED` sets the first seed.
 */
// Covers: app/ui/panels/terminal
import { expect, type Page } from "@playwright/test";
import { idle, settled } from "../fixtures/page";
import { soakUnless } from "../fixtures/soak";
import {
  closeTerminal,
  expectDeckAdvances,
  expectPlayMovesClock,
  expectTwoEchoes,
  openTerminal,
  pressShortcut,
  watchForFaults,
} from "./controls";
import { STATES, TRY, type State } from "./states";
import { test } from "./visit";

const FIRST_SEED = Number(process.env["WALK_SEED"] ?? 1);
const WALKS = 30;
const MOVES = 40;
const KEY_SHARE = 0.25;
const CLICKER_KEYS = ["PageDown", "PageDown", "PageDown", "PageUp", "PageUp", ".", "Escape", "F5"];
const CONTROLS = `button, summary, input:is([type=radio], [type=checkbox]), [data-entity],
  [role^=menuitem], [role=option], [role=tab], [role=slider]`;

/** A linear congruential generator of numbers from 0 to 1. */
function randomOf(seed: number): () => number {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => ((state = Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32;
}

/**
 * Runs in the page. Chooses a control whose center can be clicked. Links would leave the page, and cancelling the way
 * back from an incident would keep its cluster, which is never saved.
 */
function chooseControl([selector, share]: readonly [string, number]):
  | { x: number; y: number; name: string }
  | undefined {
  const reachable = [...document.querySelectorAll(selector)].flatMap((control) => {
    const { left, top, width, height } = control.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    const hit = document.elementFromPoint(x, y);
    const name =
      control.getAttribute("data-entity") ?? control.getAttribute("aria-label") ?? control.textContent;
    return control.contains(hit) && !hit?.closest("a[href], [data-starting]")
      ? [{ x, y, name: name.slice(0, 50), control }]
      : [];
  });
  // Without this weighting, the many parts of a diagram would get most clicks.
  const weighted = reachable.filter(
    ({ control }, at) => !control.hasAttribute("data-entity") || at % 3 === 0,
  );
  const chosen = weighted[Math.floor(share * weighted.length)];
  return chosen && { x: chosen.x, y: chosen.y, name: chosen.name };
}

async function move(page: Page, random: () => number): Promise<string> {
  const control =
    random() < KEY_SHARE ? undefined : await page.evaluate(chooseControl, [CONTROLS, random()] as const);
  const key = CLICKER_KEYS[Math.floor(random() * CLICKER_KEYS.length)] ?? "";
  await (control ? page.mouse.click(control.x, control.y) : page.keyboard.press(key));
  await idle(page, random() * 250);
  return control ? `click ${control.name}` : `press ${key}`;
}

const isShown = async (page: Page, selector: string): Promise<boolean> =>
  (await page.locator(selector).count()) > 0;

/** Closes whatever takes all input. */
const uncover = (page: Page): Promise<void> =>
  expect(async () => {
    const covers = "[role=menu], [role=dialog], [role=alertdialog], .blackout";
    if (await isShown(page, ".blackout")) await page.keyboard.press(".");
    else if (await isShown(page, covers)) await page.keyboard.press("Escape");
    await idle(page, 300);
    expect(await isShown(page, covers)).toBe(false);
  }).toPass({ timeout: 60_000 });

const commandsOf = (page: Page): Promise<unknown> =>
  page.evaluate(async () => {
    await window.kubarium.ready;
    const { entries } = (await window.kubarium.history()).history;
    // A lesson's checks add hidden lines while time passes.
    return entries.flatMap(({ command }) => ("hidden" in command ? [] : [command]));
  });

async function expectReloadRestores(page: Page): Promise<void> {
  await page.evaluate(() => window.kubarium.pause());
  const before = await commandsOf(page);
  await page.reload();
  await expect(async () => {
    const resume = page.locator("[data-kept-offer] button").filter({ hasText: /^(?:Resume|Weitermachen)/ });
    if (await resume.isVisible()) await resume.click();
    expect(await commandsOf(page)).toEqual(before);
  }).toPass({ timeout: 60_000 });
}

async function expectUsable(page: Page): Promise<void> {
  await uncover(page);
  await settled(page);
  await expect(
    page.locator("[role=progressbar]:not([aria-valuenow]), [data-seek], [data-starting]"),
  ).toHaveCount(0);
  if (await isShown(page, "[data-figure-state]")) return;
  const isDeck = await isShown(page, "[data-moment]");
  // A tour or an inside view that the teacher has opened takes the clicker for its own steps.
  const hasOwnSteps = await isShown(page, ".tour, .opened");
  if (!hasOwnSteps && (await isShown(page, "[data-slide] [data-moment]:not([data-end])")))
    await expectDeckAdvances(page);
  const isStudent = await isShown(page, "meta[name^=kubarium-class]");
  // A student who follows the class has no terminal.
  const leaveClass = page.getByRole("button", { name: TRY });
  if (await leaveClass.isVisible()) await leaveClass.click();
  await openTerminal(page);
  await page.keyboard.press("Control+c");
  await expectTwoEchoes(page);
  if (await isShown(page, "[data-stage-hidden]")) return;
  await closeTerminal(page);
  // The clock waits for as long as a chosen round stays open.
  if (await isShown(page, ".opened")) await pressShortcut(page, "m");
  await expectPlayMovesClock(page);
  // A reload gives a lab a fresh cluster, and a test's run or a debrief's is never saved.
  const isDiscarded = await isShown(page, "[data-lab], [data-watched-run], [data-test-run], [data-debrief]");
  if (!isDeck && !isStudent && !isDiscarded) await expectReloadRestores(page);
}

const states: [string, State][] = Object.entries(STATES);
const starts = Array.from({ length: WALKS }, (_, at) => FIRST_SEED + at);

for (const seed of starts) {
  const [name = "", state] = states[seed % states.length] ?? [];
  test(`walk ${seed}, starting ${name}`, soakUnless(seed === FIRST_SEED), async ({ visit }) => {
    const visited = await visit({ needsOwnTab: true });
    const { page } = visited;
    const faults = watchForFaults(page);
    page.on("popup", (popup) => void popup.close());
    page.on("dialog", (dialog) => void dialog.accept());
    await state?.enter(visited);
    // The course has buttons that open an article. A browser stays on its page after this status.
    await page.route(/\.html(?:\?|$)/, (route) => route.fulfill({ status: 204 }));
    const random = randomOf(seed);
    const moves: string[] = [];
    try {
      while (moves.length < MOVES) {
        moves.push(await move(page, random));
        expect(await faults()).toEqual([]);
      }
      await expectUsable(page);
      expect(await faults()).toEqual([]);
    } catch (error) {
      throw new Error(`WALK_SEED=${seed}: ${moves.join("; ")}\n${String(error)}`, { cause: error });
    }
  });
}
