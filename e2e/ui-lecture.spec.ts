/** The lecture, presented with a clicker. */
// Covers: app/lessons, app/ui/teach/deck, app/ui/teach/lecture, app/ui/views/loops, app/ui/views/slide
import { expect, test as inOwnTab, type Page, type Route } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

test.use({ viewport: { width: 1280, height: 720 } });

const positionOf = (page: Page): Promise<string> =>
  page.locator("[data-moment]").evaluate(({ dataset }) => `${dataset["moment"]}/${dataset["slideStep"]}`);

async function press(page: Page, key: string): Promise<string> {
  const before = await positionOf(page);
  await page.keyboard.press(key);
  await expect.poll(() => positionOf(page), { intervals: [50], timeout: 60_000 }).not.toBe(before);
  await expect(page.locator("[data-slide-caption]:not(:empty), [data-slide-body]").first()).toBeVisible();
  return positionOf(page);
}

for (const [first, backTo] of [
  [18, 19],
  [1, 16],
] as const)
  test(
    `steps from slide ${first} to the end, and back to slide ${backTo}`,
    soakUnless(first > 1),
    async ({ page }) => {
      test.setTimeout(400_000);
      const errors: Error[] = [];
      page.on("pageerror", (error) => errors.push(error));
      await page.goto("/");
      await chooseFromMenu(page, "lectures", "Kubernetes architecture");
      await expect(page.locator("[data-slide-title]")).toHaveText("Kubernetes architecture");
      await page.keyboard.type(`${first}\n`);
      await expect.poll(() => positionOf(page)).toBe(`${first - 1}/0`);
      const visited = [await positionOf(page)];
      while ((await page.locator("[data-moment][data-end]").count()) === 0) {
        expect(visited.push(await press(page, "PageDown"))).toBeLessThanOrEqual(101);
        expect(await page.locator("[data-toast]").allTextContents()).toEqual([]);
      }
      expect(visited.filter((position) => position.endsWith("/0"))).toHaveLength(21 - first);
      await expect(page).toHaveURL(/\?lecture&slide=20\b.*&step=8\b/);
      for (const position of visited.slice(visited.indexOf(`${backTo - 1}/0`), -1).toReversed())
        expect(await press(page, "PageUp")).toBe(position);
      expect(errors).toEqual([]);
    },
  );

test("opens the nearest slide in German, and keeps a press made while it loads", async ({ page }) => {
  await page.goto("/?lecture&slide=99&lang=de");
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-slide-title]")).toHaveText("Der Abgleich hört nie auf");
  await expect(page.locator("[data-slide-caption]")).toContainText("Ein Rolling Update beginnt.");
});

test("continues with the focus on the timeline, changes its language, and can be copied", async ({
  page,
}) => {
  await loadPage(page, "/?lecture&slide=7&lang=de");
  await expect(page.locator("[data-slide-title]")).toContainText("Skalieren");
  await page.locator(".transport [role=slider]").first().focus();
  expect(await press(page, "PageDown")).toBe("6/1");
  await page.keyboard.press("?");
  await page.locator("[data-language=en]").click();
  await expect(page.locator("[data-slide-title]")).toContainText("Scaling");
  expect(await positionOf(page)).toBe("6/1");
  await page.getByRole("dialog").press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(page).toHaveURL(/\/$/);
  await chooseFromMenu(page, "teach", "Your decks…");
  await page.getByLabel("Choose a deck").selectOption("lecture");
  await page.getByRole("button", { name: "Copy to your decks" }).click();
  await expect(page.locator("[data-deck=own] [data-deck-moment]")).toHaveCount(20);
});

// Chromium 159 refuses full screen in the shared tab, which a script has opened.
inOwnTab("a clicker blanks a question, steps from any panel, and resumes after Esc", async ({ page }) => {
  const isFullScreen = (): Promise<boolean> => page.evaluate(() => document.fullscreenElement !== null);
  await loadPage(page, "/?lecture&slide=6&step=2");
  expect(await press(page, "PageDown")).toBe("5/2");
  const question = await page.locator("[data-slide-caption]").textContent();
  await page.keyboard.press(".");
  await expect(page.locator(".blackout")).toBeFocused();
  await page.keyboard.press("PageDown");
  await expect(page.locator(".blackout")).toBeHidden();

  await page.keyboard.press("Escape");
  await expect(page.locator("[data-moment]")).toHaveCount(0);
  await page.keyboard.press("F5");
  expect(await positionOf(page)).toBe("5/2");
  await expect(page.locator("[data-slide-caption]")).toHaveText(question ?? "");
  expect(await isFullScreen()).toBe(true);

  await page.locator(".loops-board [data-host=worker-2] .name").click();
  await page.keyboard.press("i");
  await page.getByRole("tab", { name: "YAML" }).click();
  expect(await press(page, "PageDown")).toBe("5/3");
  await page.locator("[data-dock=kubectl]").click();
  await page.getByRole("textbox", { name: "Terminal input" }).focus();
  expect(await press(page, "PageDown")).toBe("5/4");

  await page.getByRole("button", { name: "Exit", exact: true }).click();
  await expect.poll(isFullScreen).toBe(false);
  await chooseFromMenu(page, "lectures", "Kubernetes architecture");
  expect(await positionOf(page)).toBe("5/4");

  // After an action in the user's own cluster, F5 is the browser's again.
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-moment]")).toHaveCount(0);
  await page.locator("[data-power=worker-1]").click();
  await expect(page.locator("section[data-host=worker-1]")).toHaveAttribute("data-actual", "off");
  const isLeftToBrowser = await page.evaluate(() =>
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "F5", bubbles: true, cancelable: true })),
  );
  expect(isLeftToBrowser).toBe(true);
});

test("opens a step by its address, and offers actions while it follows a request", async ({ page }) => {
  await loadPage(page, "/?lecture&slide=10&step=3");
  await page.locator("[data-rules]:visible").first().click();
  await expect(page.locator(".selection-card")).toContainText("rules");
  expect(await press(page, "PageUp")).toBe("9/1");
  expect(await press(page, "PageUp")).toBe("9/0");
  await expect(page).toHaveURL(/\?lecture&slide=10\b(?!.*&step=)/);
  await page.locator('[data-reconciler="kube-proxy/worker-1"]').click();
  await expect(page.locator(".selection-card")).toContainText("Look inside");
});

test("shows the versions and the users during the rolling update", async ({ page }) => {
  await loadPage(page, "/?lecture&slide=11&step=3");
  await page.locator(".loops-board").waitFor();
  await expect(page.locator('[data-record^="ReplicaSet/"] [data-image-version]')).toHaveText(["1.0", "2.0"]);
  await expect(page.locator(".loops-board [data-served]")).toContainText("100");
});

test("outlines the machines that a step points at", async ({ page }) => {
  await loadPage(page, "/?lecture&slide=13");
  const master = page.locator("[data-host=master-1][data-pointed=step]");
  await expect(master).not.toHaveCSS("outline-color", "rgba(0, 0, 0, 0)");
});

test("shows the controls under a pointer that arrived before their code", async ({ page }) => {
  const requested = new Promise<Route>((resolve) => void page.route("**/deck-bar-*.js", resolve));
  await page.goto("/?lecture");
  await page.locator("[data-slide] .transport").hover();
  await expect(page.locator("[data-moment]")).toHaveCount(0);
  await (await requested).continue();
  await expect(page.locator(".transport")).toHaveCSS("opacity", "1");
});
