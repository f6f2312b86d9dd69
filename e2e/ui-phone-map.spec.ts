/** The map on a phone: its first screen, and the state of a machine. */
// Covers: app/ui/views/machines/phone, app/ui/views/shared/kit
import { expect } from "@playwright/test";
import { expectReachable } from "./fixtures/phone";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

const UPRIGHT = { width: 390, height: 664 };

test("a phone's first screen has the pods and the power buttons, upright and sideways", async ({ page }) => {
  await page.setViewportSize(UPRIGHT);
  await open(page);
  const parts = page.locator("#stage :is([data-power], [data-pod]):visible");
  for (const size of [UPRIGHT, { width: 844, height: 390 }, { width: 667, height: 375 }]) {
    await page.setViewportSize(size);
    await expect(parts).toHaveCount(9);
    for (const part of await parts.all()) await expectReachable(part);
  }
});

test("a node says that it is cordoned, then drained, and offers Uncordon", async ({ page }) => {
  await page.setViewportSize(UPRIGHT);
  await open(page);
  const worker = page.locator("section[data-host=worker-2]");
  for (const [line, word] of [
    ["kubectl cordon worker-2", "cordoned"],
    ["kubectl drain worker-2 --ignore-daemonsets", "drained"],
  ] as const) {
    await page.evaluate(
      (one) => window.kubarium.run({ type: "shell", id: one, session: "9", line: one, width: 80 }),
      line,
    );
    await runFor(page, 45);
    await expect(worker.locator(".node-state :is([data-cordon], .word)")).toHaveText([word]);
  }
  await page.keyboard.press("v");
  await expect(page.locator("#outline tr[data-host=worker-2]")).toContainText("Ready, drained");
  await page.keyboard.press("v");
  await worker.getByRole("button", { name: /Uncordon/ }).click();
  await runFor(page, 2);
  await expect(worker.locator(".node-state")).toHaveText("Ready");
  await expect(worker).not.toHaveClass(/selected/);
});

test("a failed worker has both truths and a countdown with its words", async ({ page }) => {
  await page.setViewportSize(UPRIGHT);
  await open(page);
  const worker = page.locator("section[data-host=worker-2]");
  await worker.locator("[data-power]").click();
  await runFor(page, 5);
  await expect(worker.locator("[data-outage], .word, [data-countdown]")).toHaveText([
    "no power",
    "reported Ready",
    /^NotReady in \d+ s$/,
  ]);
});
