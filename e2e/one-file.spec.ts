/** The loader of `kubarium.html`: its messages, its addresses, and a learning platform around it. */
// Covers: app/one-file, app/article
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, test } from "@playwright/test";
import { ONE_FILE } from "./fixtures/one-file";
import { loadPage } from "./fixtures/page";
import { startStaticHost } from "./fixtures/static-host";

const FILE = pathToFileURL(ONE_FILE).href;

function changedCopy(change: (html: string) => string): string {
  const file = test.info().outputPath("copy.html");
  writeFileSync(file, change(readFileSync(ONE_FILE, "utf8")));
  return pathToFileURL(file).href;
}

const carrying = (text: string): string =>
  changedCopy((html) => html.replace('id="carried">', `$&${Buffer.from(text).toString("base64")}`));

test("names the cause if the file is truncated or damaged", async ({ page }) => {
  const message = page.locator("#status section:visible");
  for (const end of [2000, 6000, 3e6, -70]) {
    await page.goto(changedCopy((html) => html.slice(0, end)));
    await expect(message).toContainText("incomplete");
  }
  await page.goto(changedCopy((html) => html.replace(/(\nindex-\S+\.js .{5000}).{4}/, "$1AAAA")));
  await expect(message).toContainText("damaged");
  await page.goto(carrying('{"address":"https://example.org/","files":{}}'));
  await expect(message).toContainText("damaged");
});

test("names the cause if scripts are blocked, or a policy lacks what the file needs", async ({ page }) => {
  const host = await startStaticHost("/", "dist", (url) => ({
    "content-security-policy": url.searchParams.get("policy") ?? "",
  }));
  try {
    for (const [policy, cause] of Object.entries({
      sandbox: "JavaScript is blocked",
      "script-src 'self'": "JavaScript is blocked",
      "script-src 'unsafe-inline' 'unsafe-eval'": "blob:",
      "script-src 'unsafe-inline' blob:": "unsafe-eval",
      "worker-src 'self'": "blob:",
    })) {
      await page.goto(`${host.url}kubarium.html?${new URLSearchParams({ policy })}`);
      await expect(page.locator("#status section:visible")).toContainText(cause);
    }
  } finally {
    await host.stop();
  }
});

test("opens its assignment with menus in a frame like Moodle's, and requests nothing", async ({ page }) => {
  carrying('{"address":"?assign=44","files":{}}');
  const frame =
    '<link rel="icon" href="data:,"><iframe width="1100" height="650" src="copy.html?embed=1"></iframe>';
  writeFileSync(test.info().outputPath("index.html"), frame);
  const requests: string[] = [];
  const host = await startStaticHost(
    "/",
    test.info().outputDir,
    ({ pathname }) => (requests.push(pathname), {}),
  );
  try {
    page.on("requestfailed", (request) => requests.push(request.url()));
    await page.goto(host.url);
    await expect(page.frameLocator("iframe").locator("[data-menu=share]")).toBeVisible();
    await expect(page.frameLocator("iframe").getByText("Homework").first()).toBeAttached();
    await page.frames()[1]?.evaluate(() => window.kubarium.ready);
    expect(requests).toEqual(["/", "/copy.html"]);
  } finally {
    await host.stop();
  }
});

for (const [place, address] of Object.entries({ "the file": FILE, "a hosted copy": "/" }))
  test(`?article= opens an article in ${place}, whose links work`, async ({ page }) => {
    await page.goto(`${address}?article=storage&lang=de`);
    await page.getByRole("link", { name: "English" }).click();
    await expect(page.locator("h1")).toHaveText("Configuration, storage and access");
    await page.getByRole("link", { name: "Kubarium", exact: true }).click();
    await expect(page.locator("section[data-host=worker-3]")).toBeVisible();
    await page.goto(`${address}?article=none`);
    await expect(page.locator("[data-toast]")).toContainText("names no article");
  });

test("reads a folder that is dropped on the file", async ({ page, context }) => {
  const folder = test.info().outputPath("shop");
  mkdirSync(`${folder}/base`, { recursive: true });
  writeFileSync(`${folder}/base/a.yaml`, "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: dropped }\n");
  await loadPage(page, `${FILE}?files`);
  const box = await page.locator("[data-files-panel]").boundingBox();
  const point = { x: (box?.x ?? 0) + 20, y: (box?.y ?? 0) + 20 };
  const input = await context.newCDPSession(page);
  // Only the browser's own input gives a drop its entries.
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await input.send("Input.dispatchDragEvent", {
      type,
      ...point,
      data: { items: [], files: [folder], dragOperationsMask: 1 },
    });
  await expect
    .poll(async () => Object.values(await page.evaluate(() => window.kubarium.files.read())).join())
    .toContain("name: dropped");
});
