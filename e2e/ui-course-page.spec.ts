// Covers: app/ui/learn/course, app/ui/learn/units, app/lessons/units, app/article, app/ui/core/progress
import { expect, type Locator, type Page } from "@playwright/test";
import { LECTURE_NAMES } from "../.ci/lectures.mjs";
import { faults } from "./fixtures/faults";
import { chooseFromMenu } from "./fixtures/menu";
import { loadPage } from "./fixtures/page";
import { test } from "./fixtures/tab";

const part = (page: Page, unit: string, kind: string): Locator =>
  page.locator(`[data-unit=${unit}] [data-unit-part=${kind}]`);

test("a newcomer gets from the first screen to the article, the lessons and the lab without a menu", async ({
  page,
}) => {
  await loadPage(page);
  await page.getByRole("button", { name: "Start the course" }).click();
  await expect(page).toHaveURL(/\?learn$/);
  await expect(page.locator("[data-unit]")).toHaveCount(LECTURE_NAMES.length);
  expect(await faults(page, "[data-course]")).toEqual([]);
  await expect(page.locator("[data-action=continue-course]")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/containers\.html$/);
  await page.getByRole("link", { name: "Next: Lessons of unit 0" }).click();
  await expect(page.locator("[data-lesson]")).toContainText("Containers · lesson 1 of 3");
  await page.goto("/?learn");
  await page.getByRole("button", { name: "Skip to unit 1" }).click();

  await expect(page).toHaveURL(/article\.html$/);
  await page.getByRole("link", { name: "Next: Lessons of unit 1" }).click();
  await expect(page.locator("[data-lesson='42-masters-and-workers']")).toContainText(
    "Architecture · lesson 1 of 10",
  );

  await page.setViewportSize({ width: 360, height: 740 });
  await page.evaluate(() => localStorage.clear());
  await page.goto("/?learn&lang=de");
  await expect(part(page, "architecture", "article")).toHaveAttribute("data-done", "true");
  await expect(part(page, "architecture", "lessons")).toHaveAttribute("aria-current", "step");
  expect(await page.locator("[data-course]").evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);

  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto("/?lesson=50-the-cloud-controller-manager&step=99&course=unit-architecture&lang=en");
  await page.locator(".lesson[data-ready=true]").getByRole("button", { name: "Skip" }).click();
  await page.getByRole("button", { name: /^Next: Lab 1/ }).click();
  await expect(page.locator("[data-lab=architecture]")).toBeVisible();
});

test("a teacher assigns a unit with one tick, and its homework begins with the article", async ({ page }) => {
  await loadPage(page);
  await chooseFromMenu(page, "teach", "Set or check homework…");
  await page.locator("[data-assign-unit=networking]").check();
  await expect(page.getByRole("dialog")).toContainText("4 lessons, 1 lab and 2 incidents");
  const items = await page
    .locator("[data-assign]:checked")
    .evaluateAll((boxes) => boxes.map((box) => box.dataset["assign"]));
  const incident = page.locator("[data-assign='incidents:1:easy:unit-networking']");
  await incident.uncheck();
  await expect(incident).toBeFocused();
  await expect(page.locator("[data-assign-unit=networking]")).not.toBeChecked();

  await page.goto(`/?assign=${items.join(",")}`);
  await expect(page.locator("[data-assignment] [data-lessons] li")).toHaveCount(7);
  await expect(page.locator("[data-unit]")).toHaveCount(1);
  await expect(part(page, "networking", "article")).toHaveAttribute(
    "title",
    "Read “Services and networking”",
  );
  await expect(page.getByRole("button", { name: "Save my result" })).toBeInViewport();
  expect(await faults(page, "[data-course]")).toEqual([]);
  await part(page, "networking", "lab").click();
  await page.locator("[data-lab=networking] [data-action=to-homework]").click();
  await expect(page.locator("[data-assignment]")).toBeVisible();
});

test("a review asks the missed questions in another order, also after a reload, and ends the unit", async ({
  page,
}) => {
  await page.goto("/manifest.json");
  await page.evaluate(() => {
    const steps = [0, 1].map(() => ({ guess: { choice: 0, right: false }, known: false, solved: true }));
    localStorage.setItem(
      "kubarium.progress",
      JSON.stringify({ format: 2, records: { "42-masters-and-workers": { steps } } }),
    );
  });
  await page.goto("/?learn");
  await expect(part(page, "architecture", "review")).toContainText("0 understood 2 open");
  await page.locator("[data-unit=architecture] [data-action=review]").click();
  const answer = async (text: string, guess: string): Promise<void> => {
    await page.locator("[data-answer]", { hasText: text }).click();
    await page.locator("[data-action=guess]").click();
    await expect(page.locator("[data-guess]")).toHaveAttribute("data-guess", guess);
  };
  await expect(page.locator("[data-answer]")).toHaveText(["Kubernetes does", "You do"]);
  await answer("You do", "wrong");
  const review = page.locator("[data-review]");
  await expect(review.getByRole("heading", { level: 4 })).toHaveText("Why Kubernetes?");
  await expect(review.locator("[data-right=true]")).toHaveText(/^Kubernetes does\s*Correct$/);
  await expect(review).toContainText(/This question stays open\.\s*Why\s*You only set the number of pods/);
  expect(await faults(page, "[data-course]")).toEqual([]);
  await page.reload();
  await expect(review.locator("details")).toContainText(/Containers on one machine.*You only set/s);
  await expect(review).toContainText(
    /Question 1 of 2.*Two kinds of machines\s*This cluster has six machines/s,
  );
  const link = review.getByRole("link", { name: "Masters and workers, step 2" });
  await expect(link).toHaveAttribute("href", /lesson=42-masters-and-workers&step=2&/);
  await link.click();
  await expect(page.locator(".lesson h3").first()).toHaveText("Two kinds of machines");
  await page.goto("/?learn=architecture");
  await answer("On a worker", "right");
  await expect(review).toContainText(/Right guess\s*Why\s*Workers run your applications/);
  await page.locator("[data-action=next-question]").click();
  await expect(review).toContainText(/Question 2 of 2.*Who picks its machine\?/s);
  await page.locator("[data-action=end-review]").click();
  await page.locator("[data-action=ask-again]").click();
  await expect(review).toContainText(/Question 1 of 1.*Who picks its machine\?/s);
  await page.locator("[data-action=end-review]").click();
  await expect(page.locator("[data-review]")).toContainText("1 question is still open.");
  await expect(page.locator("[data-action=unfinished-part]")).toHaveText("Lessons of unit 1");
  await expect(page.locator("[data-action=next-part]")).toHaveText("Next: Unit 2, Workloads");
  expect(await faults(page, "[data-course]")).toEqual([]);
  await page.locator("[data-action=open-step]").click();
  await expect(page).toHaveURL(/lesson=42-masters-and-workers&course=unit-architecture$/);
});

test("the review of a unit that was not begun leads to its lessons", async ({ page }) => {
  await page.goto("/?learn=storage");
  await expect(page.locator("[data-review]")).toContainText("The review repeats those that you get wrong");
  await page.getByRole("button", { name: "Lessons of unit 4" }).click();
  await expect(page).toHaveURL(/lesson=.*&course=unit-storage$/);
  const first = page.url();
  await page.goto("/?lesson=&course=unit-storage");
  await expect(page).toHaveURL(first);
  // The address omits a lesson's own topic.
  await page.goto("/?lesson=44-etcd&course=unknown");
  await expect(page).toHaveURL(/\?lesson=44-etcd(?:&inside=etcd)?$/);
  await page.goto("/?learn=storage");
  await page.locator("[data-action=next-part]").click();
  await expect(page).toHaveURL(/troubleshooting\.html$/);
});
