/** The top and bottom bars have a few labeled controls, and menus for the rest. */
// Covers: app/ui/learn/help, app/ui/panels/story-list, app/ui/panels/timeline, app/ui/views/caption
// Covers: app/ui/views/machines, app/ui/views/selection, app/ui/views/status, app/ui/views/workload-cards
// Sweeps: app/ui/pages/menus
import { expect, type Page } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { unreachableControls } from "./fixtures/hit-test";
import { chooseFromMenu, menuItem } from "./fixtures/menu";
import { idle, loadPage, open, runFor, settled } from "./fixtures/page";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";
import { workloadsButton } from "./fixtures/workloads";
import { showTooltip } from "./fixtures/tooltip";
import { places } from "./fixtures/visibility";

/** Selects the controls outside the drawing, and the Deployment's + and −. The skip link is off screen. */
const CONTROLS =
  ":is(button, a, input, select, summary, [role=slider]):not(.react-flow *, .workload-bar *, .skip):visible," +
  ".scaler button";

const heightOf = async (page: Page, selector: string): Promise<number> =>
  (await page.locator(selector).first().boundingBox())?.height ?? Number.NaN;

test.use({ viewport: { width: 1366, height: 768 } });

for (const [lang, healthy] of Object.entries({ en: "Healthy", de: "Gesund" })) {
  test(
    `the first screen has at most 25 controls, each with a label or a tooltip, and the bars fit every screen: ${lang}`,
    soakUnless(lang === "de"),
    async ({ page }) => {
      await loadPage(page, `/?lang=${lang}`);
      await expect(page.locator(".course-offer")).toBeVisible();
      await expect(page.locator(".health-fact")).toHaveText([healthy]);
      const controls = page.locator(CONTROLS);
      expect(await controls.count()).toBeLessThanOrEqual(25);
      await expect(page.locator("[data-milestone]:visible")).toHaveCount(0);
      const icons = page.locator(".top-bar .icon[aria-label][title]");
      await expect(icons).toHaveCount(3);
      const wordless = controls.and(page.locator("[data-play], .scaler button, [role=slider]").or(icons));
      await expect(wordless).toHaveCount(7);
      const labels = await controls.allInnerTexts();
      expect(labels.filter((label) => !/\p{L}{3}/u.test(label))).toEqual(await wordless.allInnerTexts());

      await page.locator("[data-power=worker-2]").click();
      await page.locator(".transport .undo").waitFor();
      for (const width of [1200, 1000, 870, 820, 640, 390, 360, 320]) {
        await page.setViewportSize({ width, height: 900 });
        for (const bar of await page.locator(".top-bar, .transport").all())
          await expect.poll(() => bar.evaluate((element) => element.scrollWidth)).toBe(width);
        expect(await heightOf(page, ".transport")).toBeLessThan(60);
      }
    },
  );
}

/** Counts the visible runs of text that have a letter or a digit. Runs in the page. */
function countWords(roots: readonly Element[]): number {
  let count = 0;
  for (const root of roots) {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement, textContent } = walker.currentNode;
      const isShown = parentElement?.checkVisibility({ visibilityProperty: true, opacityProperty: true });
      if (isShown && !parentElement?.closest(".sr-only, .skip"))
        count += (textContent ?? "").split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
    }
  }
  return count;
}

test("the first screen has at most 123 words, and 22 in its bars", async ({ page }) => {
  await loadPage(page);
  await expect(page.locator('[data-pod^="default/web-"]')).toHaveCount(3);
  await expect(page.locator(".course-offer")).toBeVisible();
  expect(await page.locator(".view-bar").evaluateAll(countWords)).toBe(5);
  expect(await page.locator(".top-bar, .transport").evaluateAll(countWords)).toBeLessThanOrEqual(22);
  expect(await page.locator("body").evaluateAll(countWords)).toBeLessThanOrEqual(123);
});

test("each view shows the status once, and a narrow top bar has a menu of views", async ({ page }) => {
  await open(page);
  for (const key of ["d", "o", "r", "e", "v", "m"]) {
    await page.keyboard.press(key);
    await settled(page);
    await expect(page.locator(".health"), key).toBeInViewport({ ratio: 1 });
    expect(await unreachableControls(page), key).toEqual([]);
  }
  await page.setViewportSize({ width: 820, height: 1180 });
  await page.locator(".top-bar [data-menu=views]").click();
  await page.getByRole("menuitemradio", { name: "Loops" }).click();
  await expect(page.locator("[data-view=loops]")).toBeVisible();
  await page.setViewportSize({ width: 844, height: 390 });
  await expect(page.locator(".top-bar .view-bar")).toBeVisible();
  expect((await heightOf(page, ".top-bar")) + (await heightOf(page, ".transport"))).toBeLessThanOrEqual(72);
});

for (const [name, keys] of Object.entries({ alone: [], "with the dock": ["s"], "with a panel": ["l"] }))
  test(
    `a note and a toast move no machine: the map ${name}`,
    soakUnless(keys.length === 0),
    async ({ page }) => {
      await open(page);
      for (const key of keys) await page.keyboard.press(key);
      await runFor(page, 10);
      const before = await places(page);
      await page.evaluate(() => window.kubarium.goTo(window.kubarium.scene().time - 5e6));
      await expect(page.locator("[data-past]")).toBeVisible();
      await page.evaluate(() => (location.hash = "s=1.invalid"));
      await expect(page.locator("[data-toast]")).toBeVisible();
      await settled(page);
      expect(await places(page)).toEqual(before);
      expect(await unreachableControls(page)).toEqual([]);
    },
  );

test("a failure shows its details, a named Undo, and still offers the course", async ({ page }) => {
  await open(page);
  await page.locator("[data-power=worker-2]").click();
  await runFor(page, 5);
  await expect(page.locator(".health")).toContainText(/worker-\d is down, but reported Ready/);
  await expect(page.locator("[data-milestone][aria-current]")).toHaveAttribute("data-milestone", "running");
  await expect(page.getByRole("button", { name: "Start the course" })).toBeVisible();
  await page.getByText(/^Undo: power off worker-\d$/).click();
  await expect(page.locator(".health")).toHaveText("Healthy");
  await expect(page.locator("[data-milestone][aria-current]")).toHaveCount(0);
  await page.getByRole("button", { name: "Scale web up" }).click();
  await expect(page.getByText("Undo: scale web to 4")).toBeVisible();
});

test("menus show system pods, open a course, and return the keyboard's focus", async ({ page }) => {
  await open(page);
  await expect(page.locator("[data-workload]:visible")).toHaveCount(1);
  const systemPods = await menuItem(page, "view", "System pods");
  await expect(systemPods).not.toBeChecked();
  expect(await faults(page, ".menu")).toEqual([]);
  await systemPods.click();
  await workloadsButton(page).click();
  await expect(page.locator('[data-workload$="/coredns"]')).toBeVisible();

  const cluster = page.locator("[data-menu=cluster]");
  await cluster.press("Enter");
  await page.getByRole("menuitem", { name: "New cluster" }).press("Enter");
  await expect(page.getByRole("dialog", { name: "New cluster" }).locator(":focus")).toHaveCount(1);
  await page.keyboard.press("Escape");
  await expect(cluster).toBeFocused();

  await test.step("the icons open Search and Help, and the legend lists each sign under its heading", async () => {
    const dialog = page.getByRole("dialog");
    await page.getByRole("button", { name: "Search", exact: true }).click();
    await expect(dialog.getByRole("combobox")).toBeFocused();
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: "Help", exact: true }).click();
    await dialog.getByRole("tab", { name: "Shortcuts" }).click();
    await expect(dialog).toContainText(/Ctrl\+K/);
    await page.keyboard.press("Escape");
    await chooseFromMenu(page, "view", "Legend");
    const legend = page.locator("[data-legend]");
    await expect(legend.getByRole("list", { name: /^Pods/ }).getByRole("listitem").first()).toContainText(
      "Filled: ready.",
    );
    await legend.getByRole("button", { name: "Close" }).click();
    await expect(legend).toHaveCount(0);
  });

  await chooseFromMenu(page, "learn", "Incidents");
  await page.getByRole("button", { name: "Written incidents" }).click();
  await expect(page.locator(".lesson").getByRole("combobox")).toHaveValue("Incidents");
});

test("the submenu of failures fits a phone, and acts on the running cluster", async ({ page }) => {
  await open(page);
  await page.setViewportSize({ width: 360, height: 800 });
  await page.locator("[data-menu=cluster]").click();
  await page.locator("[data-menu=failures]").press("ArrowRight");
  const item = page.getByRole("menuitem", { name: "Power off a worker" });
  await expect(item).toBeInViewport({ ratio: 0.99 });
  await item.press("Enter");
  await expect(page.locator(".health")).toContainText(/worker-\d is down/);
});

test("bars and the selection's card grow with the screen, and Escape closes the card before a presentation", async ({
  page,
}) => {
  await open(page);
  await page.locator("section[data-host=worker-1] .name").click();
  // The card has the panels' font, which grows less than that of the bars.
  const factors = { ".top-bar .btn": 1.3, ".transport .btn": 1.3, ".selection-card .btn": 1.19 };
  for (const [selector, factor] of Object.entries(factors)) {
    await page.setViewportSize({ width: 1366, height: 768 });
    const before = await heightOf(page, selector);
    await page.setViewportSize({ width: 1920, height: 1080 });
    expect(await heightOf(page, selector)).toBeGreaterThan(factor * before);
  }

  await page.getByRole("button", { name: "Projector" }).click();
  await page.locator('[data-process="worker-1/kubelet"]').click();
  await expect(page.locator(".selection-card")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator(".selection-card")).toBeHidden();
  await expect(page.locator(".top-bar")).toBeHidden();
  await page.keyboard.press("Escape");
  await expect(page.locator(".top-bar")).toBeVisible();
});

test("while presenting, one button reaches the menus by mouse and by keyboard", async ({ page }) => {
  await open(page);
  await page.keyboard.press("p");
  const menu = page.locator("[data-menu=all]");
  await menu.click();
  await expect(page.getByRole("menuitem")).toContainText([
    "Learn",
    "Teach",
    "Cluster",
    "View",
    "Share",
    "Search",
    "Help",
  ]);
  // A submenu stays open only while the pointer travels towards it.
  await (await menuItem(page, "view", "System pods")).click({ steps: 20 });
  await expect(page.locator('[data-pod^="kube-system/coredns"]').first()).toBeVisible();
  await menu.press("Enter");
  await page.locator("[data-menu=view]").press("ArrowRight");
  await expect(page.getByRole("menuitemcheckbox").first()).toBeFocused();
  await page.keyboard.press("l");
  await expect(page.locator("[data-legend]")).toBeVisible();
  await expect(page.getByRole("menu")).toHaveCount(0);
});

test("the selection's card stands beside its part, and returns the focus to it after an action", async ({
  page,
}) => {
  await open(page);
  const before = await places(page);
  const [kubelet, card] = [
    page.locator('[data-process="worker-1/kubelet"]'),
    page.locator(".selection-card"),
  ];
  await kubelet.click();
  await expect(card.locator("[data-current-state]")).not.toBeEmpty();
  const distance = async (): Promise<number> => {
    const [a, b] = [(await kubelet.boundingBox())!, (await card.boundingBox())!];
    return Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);
  };
  await expect.poll(distance).toBeGreaterThanOrEqual(0);
  expect(await distance()).toBeLessThan(30);
  await expect(page.locator(".caption")).toBeVisible();
  await page.locator("[data-main=crash-process]").press("Enter");
  await expect(card).toBeHidden();
  await expect(kubelet).toBeFocused();
  expect(await places(page)).toEqual(before);
});

test("the controls of an untouched cluster", async ({ page }) => {
  await open(page);
  await test.step("a symbol under a resting pointer shows no tooltip until the pointer moves", async () => {
    const tooltip = page.getByRole("tooltip");
    const symbol = page.locator(".machine .etcd-value").first();
    await showTooltip(page, symbol);
    await page.mouse.move(0, 0);
    await expect(tooltip).toHaveCount(0);
    // The browser sends this event for such a symbol when it next updates its hover state, which may be never.
    await symbol.dispatchEvent("pointerover");
    await idle(page, 100);
    expect(await tooltip.count()).toBe(0);
    await symbol.dispatchEvent("pointermove");
    await expect(tooltip).toBeVisible();
  });
  await test.step("Fit appears after zooming, and restores the view", async () => {
    const fit = page.getByRole("button", { name: "Fit", exact: true });
    await expect(fit).toHaveCount(0);
    const before = await places(page);
    await page.locator("section[data-host=worker-2] .name").hover();
    await page.mouse.wheel(0, -200);
    await expect.poll(() => places(page)).not.toEqual(before);
    await fit.click();
    await expect.poll(() => places(page)).toEqual(before);
    await expect(fit).toHaveCount(0);
  });
  await test.step("the dock's tabs follow the arrow keys, Home and End, but not a clicker's keys", async () => {
    const selected = page.getByRole("tab", { selected: true });
    await page.locator("[data-dock=story]").click();
    await selected.focus();
    for (const [key, name] of [
      ["ArrowLeft", "Desired vs actual"],
      ["Home", "Timeline"],
      ["End", "Desired vs actual"],
      ["PageUp", "Desired vs actual"],
      ["ArrowRight", "Timeline"],
    ] as const) {
      await page.keyboard.press(key);
      await expect(selected).toHaveText(name);
      await expect(selected).toBeFocused();
      await expect(page.getByRole("tabpanel", { name })).toBeVisible();
    }
    // The second click opens a terminal that is already loaded.
    for (const name of ["kubectl", "Timeline", "kubectl"]) {
      await page.getByRole("tab", { name }).click();
      if (name === "kubectl") await expect(page.locator(".xterm textarea")).toBeFocused();
    }
  });
  await test.step("an invalid machine list is reported at its field", async () => {
    await page.locator("[data-menu=cluster]").click();
    await page.getByRole("menuitem", { name: /^New cluster/ }).click();
    const dialog = page.getByRole("dialog");
    await dialog.locator("summary").click();
    const field = dialog.getByRole("textbox", { name: "Mixed machines" });
    await field.fill("- { name: gpu-1, cores: 16 }");
    await dialog.locator("[type=submit]").click();
    await expect(field).toHaveAttribute("aria-invalid", "true");
    await expect(field).toHaveAccessibleDescription(/cores/);
  });
});
