/** A question can be answered while its step is set up, so its answers must not move under the pointer meanwhile. */
// Covers: app/ui/learn/lessons
import { expect, test, type Page } from "@playwright/test";

/** Runs in the page. Records each position at which the first answer is drawn, until its step is set up. */
function recordAnswerPositions(): void {
  const answer = document.querySelector(".lesson-question label");
  if (answer?.checkVisibility()) {
    const isSetUp = answer.closest("[data-ready=true]") !== null;
    const position = `${isSetUp ? "after" : "during"}:${Math.round(answer.getBoundingClientRect().top)}`;
    document.documentElement.classList.add(`answer-${position}`);
    if (isSetUp) return;
  }
  requestAnimationFrame(recordAnswerPositions);
}

/** Opens a step, and returns the positions of its first answer until the step is set up. */
async function answerPositions(page: Page, step: number): Promise<string[]> {
  await page.addInitScript(recordAnswerPositions);
  await page.goto(`/?lesson=46-the-scheduler&step=${step}`);
  const root = page.locator("html");
  await expect(root).toHaveClass(/answer-after/);
  return (await root.getAttribute("class"))?.match(/answer-\S+/g) ?? [];
}

test("answers appear together with the YAML above them", async ({ page }) => {
  const positions = await answerPositions(page, 4);
  expect(await page.locator("[data-yaml]").count()).toBe(1);
  expect(positions).toHaveLength(1);
});

test("on a phone, answers wait for the stage above them", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  expect((await answerPositions(page, 1)).join()).not.toContain("during");
});
