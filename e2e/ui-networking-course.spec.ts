import { expect } from "@playwright/test";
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
  for (const hop of ["dns", "service", "route", "pod", "response"]) {
    await expect(tour).toHaveAttribute("data-hop", hop);
    await page.keyboard.press("PageDown");
  }
  await expect(tour).toHaveCount(0);
  // The player ignores a press in the first second of an explanation.
  await expect(async () => {
    await page.keyboard.press("PageDown");
    await expect(page).toHaveURL(/step=2/, { timeout: 1000 });
  }).toPass();
});
