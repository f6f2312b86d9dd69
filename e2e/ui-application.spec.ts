/** The Application view with the three-tier sample. */
// Covers: app/ui/views/application
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { onHost, open, runFor } from "./fixtures/page";
import { shell } from "./fixtures/shell";
import { test } from "./fixtures/tab";
import { workloadsButton } from "./fixtures/workloads";

test("the failure of db spreads to its callers, moves no card, and can be followed", async ({ page }) => {
  await open(page);
  await workloadsButton(page).click();
  await page.getByRole("button", { name: "Add…" }).click();
  await page.getByRole("button", { name: /^Three-tier app/ }).click();
  await expect(page.locator("[data-create]")).toBeHidden();
  await runFor(page, 70);
  await page.getByRole("button", { name: "Application", exact: true }).click();
  const headline = page.locator(".application-headline");
  await expect(headline).toContainText("All calls succeed.");
  await expect(page.locator("[data-call]")).toHaveText([/users → web/, /web → api/, /api → db/]);
  await expect(page.locator("[data-response=ok]")).toHaveCount(40);
  await expect(page.locator("[data-link-state=ok][data-link-pod]")).toHaveCount(6);
  const db = page.locator('[data-card="StatefulSet/default/db"]');
  const place = await db.getAttribute("style");

  const node = await page.evaluate(
    () => Object.values(window.kubarium.scene().pods).find(({ name }) => name === "db-0")?.node ?? "",
  );
  await page.keyboard.press("m");
  await onHost(page, node, /^Power off/);
  await runFor(page, 100);
  await page.keyboard.press("r");
  await expect(headline).toContainText("Users get errors because api cannot reach db.");
  await expect(headline).toContainText(`db-0 is on ${node}, which is off.`);
  await expect(page.locator("[data-call]")).toHaveText([/HTTP 502/, /HTTP 502/, /all fail/]);
  expect(await db.getAttribute("style")).toBe(place);
  await expect(page.locator("[data-response=failed]")).toHaveCount(40);
  expect(await faults(page, "#stage")).toEqual([]);

  await page.getByRole("button", { name: /^api → db/ }).press("Enter");
  await expect(page.locator("#stage")).toHaveAttribute("data-view", "machines");
  expect(await page.evaluate(() => window.kubarium.save())).toContain('"tcp://db:6379"');

  await page.keyboard.press("Escape");
  await page.keyboard.press("r");
  await headline.getByRole("button").click();
  await expect(page.locator(".tour")).toHaveAttribute("data-trace", "2");
  await expect(page.locator(".tour-strip")).toContainText(/api-\w+ → db:6379/);
});

test("a request moves to the pod that served it, and a wrong port can be edited from its line", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page);
  await page.keyboard.press("r");
  await expect(page).toHaveURL(/view=application/);
  await page.evaluate(() => window.kubarium.resume());
  const uid = await page.locator("[data-request=ok]").first().getAttribute("data-served-by");
  await expect(page.locator(`[data-link-state=ok][data-link-pod="${uid}"]`)).toBeAttached();

  const line = `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`;
  await page.evaluate(
    (line) => window.kubarium.run({ type: "shell", id: "patch", session: "test", width: 80, line }),
    line,
  );
  await runFor(page, 20);
  await expect(page.locator("[data-link-state=broken][data-link-pod]")).toHaveCount(3);
  await expect(page.locator("[data-link-reason]")).toContainText("The pods listen on 8080, not on 81.");
  await expect(page.locator("[data-request]")).toHaveCount(0);
  expect(await faults(page, "#stage")).toEqual([]);
  await page.locator("[data-link-reason] button").press("Enter");
  await expect(page.locator("[data-column=targetPort]")).toBeFocused();
});

test("users are sent to another Service, and its rate and its line each follow a request to it", async ({
  page,
}) => {
  await open(page);
  await shell(page, "kubectl expose deployment web --name=shop --type=NodePort --port=80 --target-port=8080");
  await page.locator('[data-service="default/shop"]').click();
  await page.getByRole("button", { name: "Send users here" }).click();
  await page.locator(".transport .undo", { hasText: "users" }).waitFor();
  await runFor(page, 12);
  const rate = page.getByTitle("Follow a request from Users to shop");
  const line = page.locator('[data-link-to="Service/default/shop"] .hit-area');
  for (const [index, part] of [rate, line].entries()) {
    await page.keyboard.press("r");
    await part.dispatchEvent("click");
    await expect(page.locator(".tour")).toHaveAttribute("data-trace", `${index + 1}`);
    await expect(page.locator(".tour-strip")).toContainText("→ shop");
    await page.keyboard.press("Escape");
    await expect(page.locator(".tour")).toHaveCount(0);
  }
});
