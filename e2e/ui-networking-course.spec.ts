// Covers: app/lessons, app/ui/learn/lessons, app/ui/views/tour
import { expect } from "@playwright/test";
import { awaitExplanation, awaitTask } from "./fixtures/clicker";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test("a clicker sends a lesson's request, steps through its hops, and goes to the next step", async ({
  page,
}) => {
  await page.goto("/?present=1&lesson=61-service-types-and-ports");
  const lesson = page.locator(".lesson[data-ready=true]");
  const tour = page.locator(".tour");
  for (const phase of ["predict", "work"]) {
    await expect(lesson).toHaveAttribute("data-phase", phase);
    await page.keyboard.press("PageDown");
  }
  await expect(lesson).toHaveAttribute("data-phase", "why");
  for (const hop of ["service", "route", "pod", "response"]) {
    await expect(tour).toHaveAttribute("data-hop", hop);
    await page.keyboard.press("PageDown");
  }
  await expect(tour).toHaveCount(0);
  await awaitExplanation(page);
  await page.keyboard.press("PageDown");
  await expect(page).toHaveURL(/step=2/);
});

test("a clicker solves an incident while the terminal has the focus", async ({ page }) => {
  await page.goto("/?present=1&lesson=65-every-page-shows-an-error");
  await awaitTask(page);
  await page.getByRole("textbox", { name: "Terminal input" }).press("PageDown");
  await expect(page.locator(".xterm-rows")).toContainText("service/api patched");
});

test("a request to a headless Service dials its targetPort, and Undo ends the tour", async ({ page }) => {
  await open(page);
  await page.evaluate(() => {
    const line = "kubectl expose deployment web --name=peers --cluster-ip=None --port=80 --target-port=8080";
    return window.kubarium.run({ type: "shell", id: "setup", session: "test", line, width: 80 });
  });
  await runFor(page, 5);
  await page.locator("[data-service='default/peers']").click();
  await page.locator("[data-main=send-request]").click();
  await expect(page.locator(".tour")).toHaveAttribute("data-hop", "dns");
  const lastTrace = () => page.evaluate(() => window.kubarium.scene().lastTrace);
  await expect.poll(lastTrace).toMatchObject({ ok: true, url: "http://peers:8080/" });
  await page.evaluate(() => window.kubarium.undo());
  await expect(page.locator(".tour")).toHaveCount(0);
  await expect.poll(lastTrace).toBeUndefined();
});
