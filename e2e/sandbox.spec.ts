/** QuickJS loads only when a controller starts, and code from links and files waits for the user's consent. */
// Covers: app/ui/learn/controller-editor, app/ui/panels/what-if
import { expect, type Locator, type Page } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { open, runFor } from "./fixtures/page";
import { replayInNode } from "./fixtures/replay";
import { manifestOf, moduleWith, SOURCE } from "./fixtures/controller";
import { test as testInTab } from "./fixtures/tab";
import { test } from "./fixtures/unpainted";

const question = (page: Page): Locator => page.getByRole("dialog", { name: "Run this controller's code?" });
const click = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name }).click();
const historyOf = (page: Page) => page.evaluate(() => window.kubarium.history());

async function deploy(page: Page, source = SOURCE): Promise<void> {
  await page.evaluate(async (text) => {
    await window.kubarium.run({ type: "write-file", path: "/root/c.yaml", text });
    const id = `apply-${kubarium.scene().time}`;
    await window.kubarium.run({
      type: "shell",
      id,
      session: "9",
      line: "kubectl apply -f c.yaml",
      width: 80,
    });
  }, manifestOf(source));
}

async function expectCodeToRun(page: Page): Promise<void> {
  await runFor(page, 15);
  const { status } = await page.evaluate(() =>
    window.kubarium.request({ method: "GET", path: "/api/v1/namespaces/default/secrets/ran" }),
  );
  expect(status).toBe(200);
}

async function drop(page: Page, name: string, content: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file.content], file.name));
      return transfer;
    },
    { name, content },
  );
  await page.dispatchEvent("body", "drop", { dataTransfer });
}

test.beforeEach(({ page }) => open(page));

test("fetches QuickJS on first use, retries a failed download, and keeps Node's hash", async ({
  page,
  context,
}) => {
  let downloads = 0;
  await context.route("**/*.wasm", (route) => (++downloads === 1 ? route.abort() : route.continue()));
  await deploy(page);
  await runFor(page, 0.1);
  expect(downloads).toBe(0);
  await expect(runFor(page, 15)).rejects.toThrow("sandbox could not be loaded");
  await click(page, "Try again");
  await expectCodeToRun(page);
  expect(downloads).toBe(2);
  await runFor(page, 1);
  const history = await historyOf(page);
  expect(await replayInNode(history)).toBe(history.hash);
});

testInTab(
  "asks for consent to run a link's code, stays paused if refused, and continues on Play",
  async ({ page }) => {
    await deploy(page);
    await expectCodeToRun(page);
    await runFor(page, 1);
    const saved = await historyOf(page);
    const link = await page.evaluate(() => window.kubarium.link());
    await page.evaluate((url) => window.kubarium.open(url), link);

    await page.goto(link);
    await expect(question(page)).toContainText("<b>not markup</b>");
    await click(page, "Stay paused");
    const held = await historyOf(page);
    expect(held.time).toBeLessThan(saved.time);
    await click(page, /^Play/);
    await click(page, "Stay paused");
    expect(await historyOf(page)).toEqual(held);
    await click(page, /^Play/);
    await click(page, "Run the code");
    expect((await historyOf(page)).history.entries).toEqual(saved.history.entries);

    await page.goto("about:blank");
    await page.goto(link);
    await click(page, "Run the code");
    await page.evaluate(() => window.kubarium.ready);
    expect((await historyOf(page)).hash).toBe(saved.hash);
  },
);

testInTab(
  "asks for consent to run a dropped manifest's code in steps, API requests and scenarios",
  async ({ page }) => {
    await runFor(page, 1);
    await drop(page, "c.yaml", manifestOf(SOURCE));
    await expect(page.getByText(/pod\/code-\d+ created/).first()).toBeVisible();
    for (const advance of [() => runFor(page, 15), () => page.evaluate(() => window.kubarium.step("event"))])
      await Promise.all([
        expect(advance()).rejects.toThrow("not allowed to run"),
        click(page, "Stay paused"),
      ]);

    await chooseFromMenu(page, "cluster", "What if…");
    await expect(question(page)).toBeVisible();
    await click(page, "Stay paused");

    const before = await historyOf(page);
    const response = page.evaluate(() => window.kubarium.request({ method: "GET", path: "/version" }));
    await click(page, "Run the code");
    expect((await response).status).toBe(200);
    expect((await historyOf(page)).history.entries).toHaveLength(before.history.entries.length + 1);
    await expectCodeToRun(page);
  },
);

testInTab("asks for consent to run code in the cluster of a lesson file", async ({ page }) => {
  await runFor(page, 1);
  const header = "---\nformat: 1\ntitle: Mine\nminutes: 1\ncluster: { masters: 1, workers: 1 }\n---\n";
  await drop(page, "mine.md", `${header}## One\nLook.\n`);
  await expect(page.locator("section[data-host]")).toHaveCount(2);
  await deploy(page);
  await Promise.all([expectCodeToRun(page), click(page, "Run the code")]);
});

test("restores a saved session without a prompt only if it ended cleanly", async ({ page }) => {
  await deploy(page);
  await expectCodeToRun(page);
  await runFor(page, 1);
  await page.reload();
  await click(page, "Resume");
  await expect.poll(async () => (await historyOf(page)).history.entries.length).toBeGreaterThan(1);
  await expectCodeToRun(page);

  await hangInBuiltIn(page);
  await page.reload();
  await click(page, "Resume");
  await expect(question(page)).toBeVisible();
});

async function hangInBuiltIn(page: Page): Promise<void> {
  await deploy(page, moduleWith(`"a".repeat(2e6).indexOf("a".repeat(1e6) + "b");`));
  void runFor(page, 30).catch(() => undefined);
  await expect(page.locator("[data-silence]")).toBeVisible({ timeout: 60_000 });
}

test("recovers from a hang in a built-in by undoing the last code change", async ({ page }) => {
  await deploy(page);
  await expectCodeToRun(page);
  const before = await historyOf(page);
  await hangInBuiltIn(page);
  await click(page, /undo the controller's last code change/);
  expect((await historyOf(page)).history.entries).toEqual(before.history.entries);
  await expectCodeToRun(page);
});
