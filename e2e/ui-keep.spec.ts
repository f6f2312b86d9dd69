/** Sessions are saved in the browser, and can be shared by link or file. */
// Covers only what every spec depends on.
// Sweeps: app/ui/core/persistence
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import type { Page } from "@playwright/test";
import { newDevice } from "./fixtures/device";
import { faults } from "./fixtures/faults";
import { soakUnless } from "./fixtures/soak";
import { whilePainted } from "./fixtures/painting";
import { test } from "./fixtures/tab";
import { loadPage, runFor } from "./fixtures/page";

const hash = (page: Page): Promise<string> =>
  page.evaluate(() => window.kubarium.history().then((h) => h.hash));
const placed = (page: Page): Promise<Record<string, string>> =>
  page.evaluate(() =>
    Object.fromEntries(Object.values(window.kubarium.scene().pods).map(({ name, node }) => [name, node])),
  );
const offer = (page: Page) => page.locator("[data-kept-offer]");

async function kill(page: Page, host: string, seconds: number): Promise<void> {
  await page.evaluate((one) => window.kubarium.run({ type: "power-off", host: one }), host);
  await runFor(page, seconds);
}

/** Through Search, since projector mode hides the menus. */
async function openSaveDialog(page: Page): Promise<void> {
  await page.keyboard.press("Control+k");
  await page.getByRole("option", { name: "Save and share" }).click();
}

/** Waits until the session is saved in the browser. */
async function kept(page: Page): Promise<void> {
  await openSaveDialog(page);
  await expect(page.locator("[data-kept]").first()).toBeVisible();
  expect(await faults(page, "[role=dialog]")).toEqual([]);
  await page.keyboard.press("Escape");
}

test("a reload during a failure offers to resume, and a second tab opens a copy", async ({
  page,
  context,
}) => {
  test.slow();
  await loadPage(page);
  await kill(page, "worker-2", 60);
  const before = await hash(page);
  await kept(page);
  await page.reload();
  await expect(offer(page)).toContainText("1 action");
  await offer(page).getByRole("button", { name: "Resume" }).click();
  await expect.poll(() => hash(page)).toBe(before);

  const other = await context.newPage();
  await loadPage(other);
  // A session that is open in another tab is not offered for resuming, but can be opened as a copy.
  await chooseFromMenu(other, "share", "Save and share");
  await other.locator("[data-kept]").getByRole("button", { name: "Open" }).click();
  await expect.poll(() => hash(other)).toBe(before);
  await kill(other, "worker-3", 1);
  await kept(other);
  await chooseFromMenu(other, "share", "Save and share");
  await expect(other.locator("[data-kept]")).toHaveCount(2);
});

test("a link restores pod placement in another browser, and a corrupt link shows an error", async ({
  page,
  browser,
}) => {
  test.slow();
  await loadPage(page);
  await kill(page, "worker-2", 400);
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  const link = await page.evaluate(() => window.kubarium.link());
  const [there, then] = [await placed(page), await hash(page)];
  await page.close();

  const other = await newDevice(browser);
  await loadPage(other, link);
  // No polling is needed: `kubarium.settled` waits for the link's session.
  expect(await hash(other)).toBe(then);
  expect(await placed(other)).toEqual(there);
  await expect(offer(other)).toBeHidden();

  for (const [bad, why] of [
    [link.slice(0, link.indexOf("s=") + 200), /incomplete/],
    [link.replace("s=1.", "s=2."), /format 2/],
  ] as const) {
    await other.evaluate((fragment) => {
      location.hash = fragment;
    }, new URL(bad).hash);
    await expect(other.getByText(why)).toBeVisible();
    expect(await hash(other)).toBe(then);
  }
  await kept(other);
  await other.reload();
  await expect(offer(other)).toContainText("worker-1");
  await other.context().close();
});

test("opens a session file that an editor has re-saved, and rejects other files with a message", async ({
  page,
}) => {
  await loadPage(page);
  await kill(page, "worker-2", 5);
  await chooseFromMenu(page, "share", "Save and share");
  await expect(page.getByText("It opens on this computer only.")).toBeVisible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save as a file" }).click();
  expect((await download).suggestedFilename()).toMatch(/^kubarium-\d{4}-\d\d-\d\d\.json$/);
  await page.keyboard.press("Escape");
  const saved = await page.evaluate(() => window.kubarium.save());
  const before = await hash(page);
  const choose = async (buffer: Buffer): Promise<void> => {
    await chooseFromMenu(page, "share", "Save and share");
    await page
      .locator("input[type=file]")
      .setInputFiles({ name: "class.json", mimeType: "text/plain", buffer });
  };
  for (const buffer of [
    Buffer.from(`\uFEFF${saved.replaceAll("\n", "\r\n")}`),
    Buffer.from(`\uFEFF${saved}`, "utf16le"),
  ]) {
    await page.evaluate(() => window.kubarium.undo());
    await choose(buffer);
    await expect.poll(() => hash(page)).toBe(before);
  }
  await choose(Buffer.from([0x89, 0x50, 0x4e, 0x47, 0xff, 0xfe]));
  await expect(page.getByText("class.json could not be opened")).toBeVisible();
  expect(await hash(page)).toBe(before);
});

test("a chosen or dropped course folder is copied to the workstation with its structure", async ({
  page,
}, info) => {
  const course = (name: string): string => {
    mkdirSync(info.outputPath(name, "ch 1"), { recursive: true });
    writeFileSync(info.outputPath(name, "README.md"), "# A course\n");
    const map = `apiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: ${name}\r\n`;
    writeFileSync(info.outputPath(name, "ch 1", "map.yaml"), map);
    return info.outputPath(name);
  };
  const rows = page.locator(".xterm-rows > div");
  const apply = async (name: string): Promise<void> => {
    await expect(page.getByText(`kubectl apply -R -f ~/${name}`).first()).toBeVisible();
    await expect(rows.filter({ hasText: `ls ~/${name}` })).toHaveCount(1);
    await page.locator(".xterm-helper-textarea").focus();
    await page.keyboard.type(`kubectl apply -R -f ~/${name}\n`);
    await expect(rows.filter({ hasText: `configmap/${name} created` })).toHaveCount(1);
  };
  await loadPage(page);
  await chooseFromMenu(page, "share", "Save and share");
  const chooser = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Open a folder…" }).click();
  await (await chooser).setFiles(course("chosen"));
  await apply("chosen");
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [course("dropped")], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await browser.send("Input.dispatchDragEvent", { type, x: 400, y: 300, data });
  await apply("dropped");
});

test("the dialog pauses an untouched cluster, applies opened manifests, and rejects binary files", async ({
  page,
}) => {
  await loadPage(page);
  const pause = page.getByRole("button", { name: /^Pause/, includeHidden: true });
  await expect(pause).toHaveCount(1);
  await chooseFromMenu(page, "share", "Save and share");
  await expect(page.getByRole("button", { name: "Screenshot" })).toBeEnabled();
  await expect(pause).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(pause).toHaveCount(1);

  const choose = async (files: { name: string; buffer: Buffer }[]): Promise<void> => {
    await chooseFromMenu(page, "share", "Save and share");
    const chosen = files.map((file) => ({ ...file, mimeType: "" }));
    await page.locator("input[type=file]").setInputFiles(chosen);
  };
  const map = (name: string): string =>
    `apiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: ${name}\r\n`;
  await choose([
    { name: "one (1).yaml.txt", buffer: Buffer.from(`\uFEFF${map("one")}---\r\n${map("two")}`, "utf16le") },
    {
      name: "three.json",
      buffer: Buffer.from('{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"three"}}'),
    },
  ]);
  const rows = page.locator(".xterm-rows > div");
  const line = "kubectl apply -f ~/one-1-.yaml.txt -f ~/three.json";
  await expect(rows.filter({ hasText: line })).toHaveCount(1);
  for (const name of ["one", "two", "three"])
    await expect(rows.filter({ hasText: `configmap/${name} created` })).toHaveCount(1);
  await choose([{ name: "app.zip", buffer: Buffer.from([0x50, 0x4b, 3, 4, 0, 0, 0xff, 0xfe]) }]);
  await expect(page.getByText("The zip file is empty, damaged")).toBeVisible();
});

test("an action survives an immediate reload, and projector mode offers to resume", async ({ page }) => {
  await loadPage(page, "/?present=1");
  await kill(page, "worker-2", 1);
  await kept(page);
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  // Wait until the worker has responded to all earlier requests.
  await hash(page);
  await page.reload();
  await expect(offer(page)).toContainText("2 actions");
  await offer(page).getByRole("button", { name: "Resume" }).click();
  await expect(page.locator("section[data-host=worker-2]")).toHaveAttribute("data-actual", "off");
});

/** The largest colour difference (0 to 255) among all 16-pixel squares. */
const difference = (page: Page, pictures: readonly Buffer[]): Promise<number> =>
  page.evaluate(
    async (all) => {
      const { width, height } = document.querySelector("main")!.getBoundingClientRect();
      const [resizeWidth, resizeHeight] = [Math.round(width / 16), Math.round(height / 16)];
      const [a, b] = await Promise.all(
        all.map(async (data) => {
          const blob = new Blob([Uint8Array.from(atob(data), (c) => c.charCodeAt(0))]);
          const pen = new OffscreenCanvas(resizeWidth, resizeHeight).getContext("2d")!;
          pen.drawImage(
            await createImageBitmap(blob, { resizeWidth, resizeHeight, resizeQuality: "high" }),
            0,
            0,
          );
          return pen.getImageData(0, 0, resizeWidth, resizeHeight).data;
        }),
      );
      return a!.reduce((most, value, i) => Math.max(most, Math.abs(value - b![i]!)), 0);
    },
    pictures.map((picture) => picture.toString("base64")),
  );

/** An exported picture omits these. */
const HIDE_CONTROLS =
  '.view-bar, .btn, [data-in-pictures="false"], .react-flow__attribution { visibility: hidden !important }';

for (const [address, width, height] of [
  ["/?theme=dark", 1440, 900],
  ["/?theme=light&present=1", 1280, 720],
  ["/", 390, 844],
] as const)
  test(
    `the exported screenshot matches the screen without controls, including a new pod: ${address}`,
    soakUnless(width === 1280),
    async ({ browser }, info) => {
      const page = await browser.newPage({
        viewport: { width, height },
        deviceScaleFactor: 2,
        reducedMotion: "no-preference",
      });
      await loadPage(page, address);
      await page.getByRole("button", { name: "Scale web up" }).click();
      await expect(page.locator('[data-pod^="default/web-"]')).toHaveCount(4);
      await page.evaluate(() => window.kubarium.runUntil(window.kubarium.scene().time + 3e5));
      // Retry until the animations have finished.
      await expect(async () => {
        await openSaveDialog(page);
        const download = page.waitForEvent("download");
        await page.getByRole("button", { name: "Screenshot" }).click();
        await page.mouse.move(0, 0);
        await (await download).saveAs(info.outputPath("picture.png"));
        const screen = await whilePainted(page, () =>
          page.locator("main").screenshot({ path: info.outputPath("screen.png"), style: HIDE_CONTROLS }),
        );
        expect(await difference(page, [screen, readFileSync(info.outputPath("picture.png"))])).toBeLessThan(
          20,
        );
      }).toPass({ timeout: 60_000 });
      await page.close();
    },
  );
