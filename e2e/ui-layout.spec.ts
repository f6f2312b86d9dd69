/** No control is clipped or covered, in any view, with any panel. To cover a new view or panel, add a row. */
// Covers: app/ui/learn/help, app/ui/panels/browser, app/ui/panels/gap-chart, app/ui/panels/inspector
// Covers: app/ui/panels/story-list, app/ui/panels/terminal, app/ui/panels/timeline, app/ui/panels/what-if
// Covers: app/ui/views/compare-branches, app/ui/views/inside, app/ui/views/loops, app/ui/views/machines
// Covers: app/ui/views/objects, app/ui/views/selection, app/ui/views/sequence, app/ui/views/tour
// Covers: app/ui/views/application, app/ui/panels/files
import { expect } from "@playwright/test";
import type { Page } from "@playwright/test";
import { pressShortcut } from "./combinations/controls";
import { layoutProblems } from "./fixtures/layout-problems";
import { idle, loadPage, open, runFor, settled } from "./fixtures/page";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";

type Step = (page: Page) => Promise<unknown>;

interface Part {
  /** A selector that matches once the view or panel has loaded. */
  readonly shows: string;
  readonly open: Step;
  /** Default: Escape for a panel, and the key of the Machines view for a view. */
  readonly close?: Step;
  /** The views in which a panel is not available. */
  readonly notIn?: readonly string[];
  /** Limits the panels of a view that shares its layout with another. */
  readonly panels?: readonly string[];
}

const press =
  (...keys: string[]): Step =>
  async (page) => {
    for (const key of keys) await (key.length === 1 ? pressShortcut(page, key) : page.keyboard.press(key));
  };
const click =
  (selector: string): Step =>
  (page) =>
    page.locator(selector).first().click();
/** Runs an action from the command palette, by its id. */
const action =
  (id: string): Step =>
  async (page) => {
    await page.keyboard.press("Control+k");
    await page.getByRole("dialog").getByRole("combobox").fill(id);
    await page.locator(`[role=option][data-value*=" ${id}"]`).first().click();
  };

const lookInside: Step = (page) => page.locator('[data-process="master-1/etcd"]').press("Enter");
const openPod: Step = (page) => page.locator("[data-host=worker-2] [data-pod*=web-]").first().press("Enter");
async function compare(page: Page): Promise<void> {
  await page.getByRole("button", { name: /^Branches/ }).click();
  await page.getByRole("button", { name: /^Compare|vergleichen$/, disabled: false }).click();
}
async function closeCompare(page: Page): Promise<void> {
  await press("m")(page);
  await expect(page.locator("[data-compare]")).toHaveCount(0);
}
async function editWorker(page: Page): Promise<void> {
  await press("4", "i")(page);
  await page.getByRole("tab", { name: /^(Edit|Ändern)$/ }).click();
}
async function createDeployment(page: Page): Promise<void> {
  await action("add")(page);
  await page.locator("[data-add=Deployment]").click();
}
const lookBack: Step = (page) =>
  page.evaluate(() => window.kubarium.goTo(window.kubarium.scene().time - 5e6));
const openBadLink: Step = (page) => page.evaluate(() => (location.hash = "s=1.invalid"));

// prettier-ignore
const VIEWS: Readonly<Record<string, Part>> = {
  machines: { shows: "[data-view=machines] [data-host=worker-3]", open: press("m") },
  loops: { shows: "[data-view=loops] [data-reconciler]", open: press("d"), panels: ["description", "inspector"] },
  objects: { shows: "[data-view=objects] [data-object]", open: press("o") },
  sequence: { shows: "[data-view=sequence] [data-arrow]", open: press("e") },
  application: { shows: "[data-view=traffic] [data-card^=Service]", open: press("r") },
  list: { shows: "#outline", open: press("v") },
  inside: { shows: ".opened", open: lookInside },
  pod: { shows: "[data-container]", open: openPod, panels: ["inspector", "dock", "past"] },
  compare: { shows: "[data-compare]", open: compare, close: closeCompare },
  tour: { shows: ".tour-card", open: press("g"), close: press("Escape") },
  request: { shows: "[data-trace] .tour-card", open: action("send-request"), close: press("Escape"), panels: ["edit"] },
  whatIf: { shows: ".scenarios", open: press("q") },
};

const WITHOUT_DESCRIPTION = ["sequence", "list", "inside", "pod", "compare", "tour", "whatIf"];

// prettier-ignore
const PANELS: Readonly<Record<string, Part>> = {
  description: { shows: ".action-bar", open: press("4"), notIn: WITHOUT_DESCRIPTION },
  inspector: { shows: "[data-inspector]", open: press("4", "i"), notIn: ["whatIf"] },
  edit: { shows: "[data-field=taints]", open: editWorker, notIn: ["whatIf"] },
  create: { shows: "[data-create=Deployment] form", open: createDeployment, notIn: ["whatIf"] },
  legend: { shows: "[data-legend]", open: press("l") },
  browser: { shows: ".browser", open: action("browser"), close: click(".browser-bar button:last-child") },
  dock: { shows: ".dock:not([hidden])", open: action("story"), close: click(".dock-head > button:last-child") },
  files: { shows: "[data-file]", open: action("files"), close: click("[data-files-panel] header > button:last-child") },
  toast: { shows: "[data-toast]", open: openBadLink, close: click("[data-toast] button") },
  past: { shows: "[data-past]", open: lookBack, close: click("[data-past] button"), notIn: ["tour"] },
};

/** Columns that bring their own cluster, by their address. Each is checked in every view, and with the inspector. */
const COLUMNS: Readonly<Record<string, string>> = {
  ".lesson": "lesson=01-want-three-have-three",
};

/** `sampleLang` is the screen's language outside the soak tier. */
const SCREENS = [
  { width: 1280, height: 720, query: "present=1", sampleLang: "de" },
  { width: 1366, height: 768, query: "", sampleLang: "en" },
  { width: 390, height: 844, query: "", sampleLang: "de" },
] as const;

const RESTORE_PROMPT = "[data-kept-offer]";
const ALL_PANELS = [
  ...Object.values(PANELS).map(({ shows }) => shows),
  ...Object.keys(COLUMNS),
  RESTORE_PROMPT,
  "[data-files-panel]",
  ".selection-card, .tour-card, .tour-strip, .band, [data-slide-caption] > *",
].join();

/** Leaves a second branch, a worker that is off, and a caption with its buttons. */
async function causeFailure(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const { kubarium } = window;
    await kubarium.run({ type: "power-off", host: "worker-3" });
    await kubarium.runUntil(kubarium.scene().time + 2e6);
    await kubarium.undo();
    await kubarium.run({ type: "power-off", host: "worker-2" });
  });
  await runFor(page, 60);
}

/** The time that a layout may take to settle on a busy machine. */
const SETTLE_MS = 15_000;

async function expectClean(page: Page, state: string): Promise<void> {
  await expect
    .configure({ soft: true })
    .poll(() => layoutProblems(page, ALL_PANELS), { message: state, timeout: SETTLE_MS })
    .toEqual([]);
}

async function show(page: Page, part: Part, state: string): Promise<void> {
  await part.open(page);
  await expect(page.locator(part.shows).first(), state).toBeAttached();
  await expect(page.locator("main .loading:visible"), state).toHaveCount(0);
  await expectClean(page, state);
}

async function hide(page: Page, { shows, close = press("Escape") }: Part): Promise<void> {
  await close(page);
  await expect(page.locator(shows).first()).toBeHidden();
}

/** Selects by a running number the states that a test checks. */
type Selection = (index: number) => boolean;

/** Checks a view alone, and with those of its panels that are selected. */
async function checkView(
  page: Page,
  [viewName, view]: [string, Part],
  isSelected: Selection,
  column?: string,
): Promise<void> {
  const prefix = column === undefined ? "" : `${column}: `;
  const names = view.panels ?? (column === undefined ? Object.keys(PANELS) : ["inspector"]);
  const panels = Object.entries(PANELS).filter(
    ([name, { notIn }]) => names.includes(name) && !notIn?.includes(viewName),
  );
  // After a part closes, the focus moves to the column, which would take a shortcut that is pressed meanwhile.
  const waitForFocus = async (): Promise<void> => {
    if (column !== undefined) await settled(page).then(() => idle(page, 300));
  };
  await show(page, view, prefix + viewName);
  for (const [panelName, panel] of panels.filter((_, index) => isSelected(index))) {
    await show(page, panel, `${prefix}${viewName} with ${panelName}`);
    await expect(page.locator(view.shows).first(), `${viewName} stays open`).toBeAttached();
    await hide(page, panel);
    await waitForFocus();
  }
  await (view.close ?? press("m"))(page);
  await waitForFocus();
}

/**
 * A sample has every view. Each pair of a view and a panel, and each view beside a column, is in one screen's sample,
 * in rotation. CI takes the samples of the projector and the phone.
 */
const RUNS = SCREENS.flatMap((screen, turn) => {
  const isTurn: Selection = (index) => index % SCREENS.length === turn;
  const { sampleLang } = screen;
  return [
    { ...screen, lang: sampleLang, name: "sample", isSelected: isTurn },
    { ...screen, lang: sampleLang, name: "other cases", isSelected: (index: number) => !isTurn(index) },
    { ...screen, lang: sampleLang === "en" ? "de" : "en", name: "all cases", isSelected: () => true },
  ];
});

for (const { width, height, query, lang, name, isSelected } of RUNS) {
  const where = `at ${width}×${height} in ${lang}: ${name}`;
  const isSample = name === "sample" && width !== 1366;

  test(`nothing is clipped or covered ${where}`, soakUnless(isSample), async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    await loadPage(page, `/?lang=${lang}&${query}`);
    await expectClean(page, "first screen");
    await causeFailure(page);
    for (const [at, view] of Object.entries(VIEWS).entries())
      await checkView(page, view, (index) => isSelected(at + index));

    await loadPage(page, `/?lang=${lang}`);
    await page.locator(RESTORE_PROMPT).waitFor();
    await expectClean(page, "restore prompt");
  });

  for (const [column, address] of Object.entries(COLUMNS))
    test(
      `nothing is clipped or covered beside ${column} ${where}`,
      soakUnless(isSample),
      async ({ page }) => {
        await page.setViewportSize({ width, height });
        await loadPage(page, `/?lang=${lang}&${query}&${address}`);
        await page.locator(column).getByRole("radio").first().check();
        await expectClean(page, column);
        await page.locator(`${column} .primary`).first().click();
        await causeFailure(page);
        for (const view of Object.entries(VIEWS).filter((_, at) => isSelected(at)))
          await checkView(page, view, () => true, column);
      },
    );
}

const shell = (page: Page, line: string): Promise<unknown> =>
  page.evaluate(
    (typed) => window.kubarium.run({ type: "shell", id: typed, session: "9", line: typed, width: 80 }),
    line,
  );

for (const { width, height, query } of SCREENS)
  test(
    `no text on the map is covered while it changes at ${width}×${height}`,
    soakUnless(query === "present=1"),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await loadPage(page, `/?${query}`);
      await page.evaluate(() => window.kubarium.pause());
      await shell(page, "kubectl scale deployment web --replicas=4");
      await runFor(page, 10);
      await page.keyboard.press("g");
      for (let stop = 1; stop <= 7; stop++) {
        await page.locator(`[data-stop="${stop}"]`).waitFor();
        await expectClean(page, `scaling, stop ${stop}`);
        await page.keyboard.press("ArrowRight");
      }
      await page.keyboard.press("Escape");
      await shell(page, "kubectl taint nodes worker-1 gpu=yes:NoSchedule");
      await runFor(page, 2);
      await expectClean(page, "taint");
      await shell(page, "kubectl set resources deployment web --requests=cpu=64 --limits=cpu=64");
      await runFor(page, 5);
      await expectClean(page, "unschedulable pod");
      await page.locator(".waiting [data-pod]").first().click();
      await expectClean(page, "rejected nodes");
    },
  );

/** The lecture's slides with a question on the masters, and with Sequence. */
const SLIDES = { 15: "[data-etcd-member=master-3]", 8: "[data-view=sequence] [data-arrow]" };

for (const [slide, shows] of Object.entries(SLIDES))
  test(
    `slide ${slide} fits each projector, and its controls move nothing`,
    soakUnless(slide === "15"),
    async ({ page }) => {
      await loadPage(page, `/?lang=de&lecture&slide=${slide}`);
      await page.locator(`[data-slide] ${shows}`).first().waitFor();
      await expect(page.locator(".transport")).toHaveCSS("opacity", "0");
      const picture = await page.locator("main").boundingBox();
      await page.locator("[data-menu=views]").hover();
      await expect(page.locator(".transport")).toHaveCSS("opacity", "1");
      expect(await page.locator("main").boundingBox()).toEqual(picture);
      for (const [width, height] of [
        [1280, 720],
        [1024, 768],
        [1920, 1080],
      ] as const) {
        await page.setViewportSize({ width, height });
        await expectClean(page, `${width}×${height}`);
      }
    },
  );

test("Loops shows a readable status and each master on an upright tablet", async ({ page }) => {
  await page.setViewportSize({ width: 820, height: 1180 });
  await loadPage(page, "/?lang=de&view=loops");
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
  await runFor(page, 5);
  await expect(page.locator(".loops-masters [data-host=master-3]")).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".state-line [data-menu=problems]")).toHaveCSS("font-size", "14px");
  await expectClean(page, "a worker is off");
});

test("the check reports a covered, a clipped and a truncated control, and covered text", async ({ page }) => {
  await open(page);
  await page.keyboard.press("l");
  await page.locator("[data-legend]").waitFor();
  await expectClean(page, "unchanged");
  for (const [css, problem] of [
    [
      "[data-legend] { position: fixed; inset: auto 0 0; height: 200px }",
      /"Start the course" overlaps .* "Legend/,
    ],
    ["[data-legend] { overflow: hidden !important }", /is clipped/],
    ["[data-legend] { overflow: visible !important }", /is clipped/],
    [".view-bar { translate: 900px }", /"Sequence" is clipped/],
    [".view-bar .btn { width: 20px !important }", /"Machines" is narrower than its label/],
    ['.wire[data-to="worker-2"] { translate: -100px 30px }', /a wire covers the text of .* "worker-2"/],
    [".machines .lb { translate: 0 -160px; scale: 1 3 }", /lb .* covers the text of/],
    ['[data-process$="/etcd"] .lucide { translate: 24px }', /lucide .* covers the text of .* "etcd"/],
  ] as const) {
    const style = await page.addStyleTag({ content: css });
    expect((await layoutProblems(page, ALL_PANELS)).join("\n")).toMatch(problem);
    await style.evaluate((element: Element) => element.remove());
  }
});
