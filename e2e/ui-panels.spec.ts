/** Panels that are open together are all shown, and a click reaches each of their controls. */
// Covers: app/ui/panels/browser, app/ui/panels/files, app/ui/panels/inspector, app/ui/panels/terminal
// Covers: app/ui/panels/what-if, app/ui/views/legend, app/ui/views/workload-cards
import { expect, type Page } from "@playwright/test";
import { search } from "./combinations/controls";
import { unreachableControls } from "./fixtures/hit-test";
import { open, runFor, settled } from "./fixtures/page";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";

type Step = (page: Page) => Promise<unknown>;

interface Panel {
  readonly shows: string;
  readonly open: Step;
  readonly close: Step;
  /** Later panels of the table that close this one, or that it includes. */
  readonly excludes?: readonly string[];
}

const click =
  (selector: string): Step =>
  (page) =>
    page.locator(selector).last().click({ timeout: 15_000 });

/** The browser's address field and the editors would take the keys. */
const press =
  (...keys: string[]): Step =>
  async (page) => {
    await page.evaluate(() => document.querySelector<HTMLElement>(":focus")?.blur());
    for (const key of keys) await page.keyboard.press(key);
  };

const choose =
  (label: string): Step =>
  (page) =>
    press()(page).then(() => search(page, label));

async function openEditor(page: Page): Promise<void> {
  await page.locator("[data-dock=kubectl]").click();
  await expect(page.locator(".xterm-rows")).toContainText("$");
  // A terminal that opens again has its prompt before it has the focus.
  await expect(page.locator(".xterm textarea")).toBeFocused();
  await page.keyboard.insertText("vi a.txt");
  await page.keyboard.press("Enter");
}

const closeDock = click(".dock-head > button:last-child");

async function closeEditor(page: Page): Promise<void> {
  await click(".editor > header > button")(page);
  await closeDock(page);
}

const CLOSE = "button[aria-label^=Close]";

const PANELS: Readonly<Record<string, Panel>> = {
  browser: {
    shows: ".browser",
    open: choose("Open the browser"),
    close: click(".browser-bar > button"),
    excludes: ["whatIf"],
  },
  whatIf: {
    shows: ".scenarios",
    open: press("q"),
    close: press("m"),
    excludes: ["inspector", "create", "editor"],
  },
  inspector: {
    shows: "[data-inspector]",
    open: press("4", "i"),
    close: click(`[data-inspector] ${CLOSE}`),
    excludes: ["create"],
  },
  legend: {
    shows: "[data-legend]",
    open: press("l"),
    close: click(`[data-legend] ${CLOSE}`),
    excludes: ["create"],
  },
  create: { shows: "[data-add=Deployment]", open: choose("Add an object"), close: click(`.panels ${CLOSE}`) },
  terminal: { shows: ".xterm", open: click("[data-dock=kubectl]"), close: closeDock, excludes: ["editor"] },
  editor: { shows: ".editor", open: openEditor, close: closeEditor },
};

const CHART = {
  "Chart.yaml": "apiVersion: v2\nname: shop\nversion: 0.1.0\n",
  "templates/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n",
};

const LESSON = "lesson=01-want-three-have-three";

/** The columns at the left of the view, which stay open during a test. */
const COLUMNS: readonly { name: string; address: string; files?: typeof CHART }[] = [
  { name: "no column", address: "" },
  { name: "Files", address: "files" },
  { name: "a chart", address: "", files: CHART },
  { name: "a lesson", address: LESSON },
  { name: "a lesson and Files", address: `${LESSON}&files` },
];

const SCREENS = [
  { width: 1280, height: 720, query: "present=1" },
  { width: 1366, height: 768, query: "" },
];

/** Adds each of the remaining panels to the open ones, up to `depth` more. */
async function visit(
  page: Page,
  opened: readonly string[],
  rest: readonly string[],
  depth: number,
): Promise<void> {
  const state = opened.join(" + ");
  await settled(page);
  for (const name of opened)
    await expect.soft(page.locator(PANELS[name]!.shows).first(), state).toBeVisible({ timeout: 3000 });
  await expect
    .configure({ soft: true })
    .poll(() => unreachableControls(page), { message: state, timeout: 3000 })
    .toEqual([]);
  if (depth === 0) return;
  for (const [at, name] of rest.entries()) {
    const panel = PANELS[name]!;
    await panel.open(page);
    await expect(page.locator(panel.shows).first()).toBeAttached();
    const later = rest.slice(at + 1).filter((other) => !panel.excludes?.includes(other));
    await visit(page, [...opened, name], later, depth - 1);
    await panel.close(page);
    await expect(page.locator(panel.shows).first()).toBeHidden();
  }
}

for (const { width, height, query } of SCREENS)
  for (const { name, address, files } of COLUMNS)
    test(
      `no panel covers another's controls beside ${name} at ${width}×${height}`,
      soakUnless(files !== undefined && width === 1280),
      async ({ page }) => {
        test.slow();
        await page.setViewportSize({ width, height });
        await open(page, `/?${query}&${address}`);
        if (files) await page.evaluate((all) => window.kubarium.files.open(all), files);
        // A failure fills the workload bar, the status and the caption.
        await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
        await runFor(page, 5);
        await visit(page, [], Object.keys(PANELS), name === "no column" ? 3 : 2);
      },
    );

test("a phone shows the browser or a panel, whichever was opened last", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page);
  const [browser, legend] = [PANELS["browser"]!, PANELS["legend"]!];
  for (const panel of [browser, legend]) {
    await panel.open(page);
    await expect(page.locator(panel.shows)).toBeVisible();
    expect(await unreachableControls(page)).toEqual([]);
  }
  await legend.close(page);
  await expect(page.locator(browser.shows)).toBeVisible();
});

test("What if and the browser replace each other in a narrow window, and leave a note in reach", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "/?files");
  await runFor(page, 2);
  const [browser, whatIf] = [PANELS["browser"]!, PANELS["whatIf"]!];
  for (const { open: show, shows } of [browser, whatIf]) {
    await show(page);
    await expect(page.locator(shows)).toBeVisible();
  }
  await browser.open(page);
  await expect(page.locator(whatIf.shows)).toBeHidden();
  await browser.close(page);
  await page.evaluate(() => window.kubarium.goTo(window.kubarium.scene().time - 1e6));
  await expect(page.locator(whatIf.shows)).toBeVisible();
  await click("[data-past] button")(page);
  await expect(page.locator("[data-past]")).toHaveCount(0);
});

test("the hit test reports a covered control", async ({ page }) => {
  await open(page);
  await page.addStyleTag({ content: ".view-bar { position: fixed; inset: auto 0 0 auto; height: 50px }" });
  expect((await unreachableControls(page)).join()).toContain('"Terminal" is covered');
});
