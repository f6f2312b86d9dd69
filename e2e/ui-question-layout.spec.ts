/** A question can be answered while its step is set up, so its answers must not move under the pointer meanwhile. */
// Covers: app/ui/learn/lessons
import { expect, test, type Page } from "@playwright/test";

/** Runs in the page. Logs each position at which the first answer is drawn. */
function logAnswerPositions(): void {
  const answer = document.querySelector(".lesson-question label");
  if (answer?.checkVisibility()) {
    const when = answer.closest("[data-ready=true]") ? "after" : "during";
    console.info(`answer ${when} the setup at ${Math.round(answer.getBoundingClientRect().top)}`);
  }
  requestAnimationFrame(logAnswerPositions);
}

/** Opens a step, and returns the positions of its first answer until the step is set up. */
async function answerPositions(page: Page, step: number): Promise<string[]> {
  const positions = new Set<string>();
  page.on("console", (message) => message.text().startsWith("answer ") && positions.add(message.text()));
  await page.addInitScript(logAnswerPositions);
  await page.goto(`/?lesson=46-the-scheduler&step=${step}`);
  await expect.poll(() => [...positions].join()).toContain("after");
  return [...positions];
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
