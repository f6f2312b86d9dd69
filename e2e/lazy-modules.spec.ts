/** Lazy modules load after the stage. A missing module must produce an error, never a wrong result. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { expect, test, type Locator } from "@playwright/test";

const PARTS = readdirSync("src/lazy/parts").map((file) => path.basename(file, ".ts"));

test("parts that cannot be loaded are named to whoever may need them", async ({ page }) => {
  const faults: string[] = [];
  page.on("console", (message) => {
    if (message.text().includes("A bug in Kubarium")) faults.push(message.text());
  });
  // All of them, and one alone.
  for (const parts of [PARTS, PARTS.slice(0, 1)]) {
    const blocked = new RegExp(`/assets/(?:${parts.join("|")})-`);
    await page.route(blocked, (route) => route.abort());
    await page.goto("/");
    await page.evaluate(() => window.kubarium.ready);
    const said = await page.evaluate(() =>
      window.kubarium.request({ method: "GET", path: "/version" }).then(String, String),
    );
    const [, named = ""] = /could not be loaded \((.+)\): reload the page/.exec(said) ?? [];
    // What two parts share is missing to both.
    expect(named.split(", ")).toEqual(expect.arrayContaining(parts));
    // What needs none goes on.
    await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
    await page.evaluate(() => window.kubarium.runUntil(window.kubarium.scene().time + 120e6));
    expect(faults).toEqual([]);
    await page.unroute(blocked);
  }
});

test("a terminal opens before the parts are there, and its first line waits for them", async ({ page }) => {
  let letThrough = (): void => {};
  const held = new Promise<void>((resolve) => (letThrough = resolve));
  const asked = page.waitForRequest(new RegExp(`/assets/${PARTS[0]}-`));
  await page.route(new RegExp(`/assets/(?:${PARTS.join("|")})-`), async (route) => {
    await held;
    await route.continue();
  });
  const row = (text: RegExp): Locator => page.locator(".xterm-rows > div").filter({ hasText: text });
  await page.goto("/");
  await page.evaluate(() => window.kubarium.ready);
  await page.keyboard.press("`");
  await expect(row(/^~ \$\s*$/)).toHaveCount(1);
  // The cluster keeps running.
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  await expect(page.locator("section[data-host=worker-1]")).toHaveAttribute("data-actual", "off");

  await page.keyboard.type("kubectl get nodes");
  await page.keyboard.press("Enter");
  await asked;
  await expect(row(/^worker-2/)).toHaveCount(0);
  letThrough();
  await expect(row(/^worker-2\s+Ready/)).toHaveCount(1);
});
