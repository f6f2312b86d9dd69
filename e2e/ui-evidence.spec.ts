/** Plays a custom lesson that has one target and one piece of evidence of each kind. */
// Covers: app/lessons, app/ui/learn/lessons
import { expect, type Locator, type Page } from "@playwright/test";
import { open } from "./fixtures/page";
import { test } from "./fixtures/tab";

test.use({ fastClocks: "worker" });

const block = (name: string, ...lines: string[]): string => ["```" + name, ...lines, "```"].join("\n");

const LESSON = [
  "---\nformat: 1\ntitle: Evidence\nminutes: 1\ncluster: { masters: 1, workers: 2 }\n---",
  "## Targets",
  "point: worker-2, users, scheduler, pods of kube-system/coredns, pod {pod}, service web, workload web",
  "point: control + web, control terminal, control cut\nyaml: deploy/web replicas",
  block("setup", "let pod = web.pod"),
  block("question", "How many?", "- [x] Four", "- [ ] Three"),
  block("check", "- Four `web.wanted is 4`"),
  block("do", "scale web to 4"),
  block(
    "evidence",
    "show objects",
    "point service web",
    "yaml service/web targetPort",
    "$ kubectl get deploy -o name",
  ),
  block("why", "Four."),
  "## Hop",
  block("check", "- Sent `request.count is 1`"),
  block("do", "send a request from pod {pod} to http://web/"),
  block("evidence", "hop pod"),
  "## Station",
  block("check", "- Five `web.wanted is 5`"),
  block("do", "scale web to 5"),
  block("evidence", "show inside api server", "station authorization", "terminal"),
].join("\n\n");

/** True if the element is on top at its center, and an outline closely surrounds it. */
const isOutlined = (element: Element): boolean => {
  const { left, top, right, bottom } = element.getBoundingClientRect();
  const hit = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
  const surrounds = (outline: Element): boolean => {
    const box = outline.getBoundingClientRect();
    const gaps = [left - box.left, top - box.top, box.right - right, box.bottom - bottom];
    return gaps.every((gap) => gap >= 0 && gap < 10);
  };
  return element.contains(hit) && [...document.querySelectorAll(".lesson-outline")].some(surrounds);
};

async function expectOutlined(page: Page, selector: string): Promise<void> {
  const target = page.locator(`${selector}[data-pointed]`).first();
  await expect.poll(() => target.evaluate(isOutlined), { message: selector }).toBe(true);
}

const press = (lesson: Locator, name: string): Promise<void> => lesson.getByRole("button", { name }).click();

test("a lesson outlines its targets, and shows its evidence with the explanation", async ({ page }) => {
  await open(page);
  const lesson = page.locator(".lesson");
  await page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], "evidence.md"));
    window.dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
  }, LESSON);
  await expect(lesson).toContainText("How many?");
  await lesson.locator("[data-yaml='deploy/web'] b", { hasText: "replicas: 3" }).waitFor();
  await expect(page.locator("[data-pointed]")).toHaveCount(0);
  await lesson.getByRole("radio").first().check();
  await lesson.locator("[data-action=guess]").click();
  for (const selector of [
    "[data-host=worker-2]",
    "[data-host=users]",
    "[data-process='master-1/kube-scheduler']",
    "[data-pod^='kube-system/coredns']",
    "[data-pod^='default/web']",
    "[data-service='default/web']",
    "[data-workload='Deployment/default/web']",
    "[data-scaler] > button",
    "[data-dock=kubectl]",
  ])
    await expectOutlined(page, selector);
  await expect(lesson.locator("[data-outlined]")).toContainText("the + button of web");
  await page.locator("[data-host=worker-2] button.name").click();
  await expectOutlined(page, "[data-control=more]");
  await page.locator("[data-control=more]").click();
  await expect(page.locator("[role=menu] [data-control=cut]")).toHaveAttribute("data-pointed", "task");
  await page.keyboard.press("Escape");

  await page.locator("[data-scaler] > [data-pointed]").click();
  await lesson.locator(".lesson-why").waitFor();
  await expectOutlined(page, "[data-view=objects] [data-entity='service:default/web']");
  await expect(page.locator("[data-pointed=task]")).toHaveCount(0);
  for (const text of ["replicas: 4", "targetPort: ", "deployment.apps/web", "Next step"])
    await expect(lesson.getByText(text)).toBeInViewport();
  await expect(page.locator(".undo")).not.toHaveAccessibleName(/kubectl get/);

  await press(lesson, "Next step");
  await press(lesson, "Show me");
  await lesson.locator(".lesson-why").waitFor();
  await expect(page.locator(".tour")).toHaveAttribute("data-hop", "pod");

  await press(lesson, "Next step");
  await press(lesson, "Show me");
  await lesson.locator(".lesson-why").waitFor();
  await expect(page.locator("[data-station=authorization]")).toHaveAttribute("aria-current", "step");
  await expect(page.locator("[data-tab=kubectl]")).toBeVisible();
});

test("the sequence diagram scrolls to the rows about a component, and outlines them", async ({ page }) => {
  await page.goto("/?lesson=20-three-leaders&step=2");
  await page.locator(".lesson-why").waitFor();
  for (const hasText of ["kube-scheduler stops leading", "acquire Lease kube-scheduler"])
    await expect(page.locator("[data-row][data-pointed]", { hasText })).toBeInViewport();
});
