/** The lectures after the first: their menus, addresses, articles, homework and special slides. */
// Covers: app/article, app/lessons, app/ui/teach/deck, app/ui/teach/lecture, app/ui/views/machines
import { pathToFileURL } from "node:url";
import { expect, type Page } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { test } from "./fixtures/tab";
import { loadPage, presentDeck } from "./fixtures/page";
import { expectQrCode } from "./fixtures/qr-code";

const positionOf = (page: Page): Promise<string> =>
  page.locator("[data-moment]").evaluate(({ dataset }) => `${dataset["moment"]}/${dataset["slideStep"]}`);

async function pressUntil(page: Page, end: string): Promise<void> {
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));
  while ((await page.locator(end).count()) === 0) {
    const before = await positionOf(page);
    await page.keyboard.press("PageDown");
    await expect.poll(() => positionOf(page), { intervals: [50] }).not.toBe(before);
    await expect(page.locator("[data-slide-caption]:not(:empty), [data-slide-body]").first()).toBeVisible();
    expect(await page.locator("[data-toast], [data-slide-problem]").allTextContents(), before).toEqual([]);
  }
  expect(errors).toEqual([]);
}

test("Teach presents a lecture, whose address survives a reload in another language", async ({ page }) => {
  await page.goto("/");
  await chooseFromMenu(page, "lectures", "Services and networking");
  await expect(page.locator("[data-slide-title]")).toHaveText("Services and networking");
  await pressUntil(page, '[data-moment="2"]');
  const root = page.locator("html");
  const themes = (await root.getAttribute("data-theme")) === "dark" ? ["light", "dark"] : ["dark", "light"];
  for (const theme of themes) {
    await page.keyboard.press("t");
    await expect(root).toHaveAttribute("data-theme", theme);
  }
  await expect(page).toHaveURL(/\?lecture=networking&slide=3\b/);
  const title = (await page.locator("[data-slide-title]").textContent()) ?? "";
  await page.goto(`${page.url()}&lang=de`);
  expect(await positionOf(page)).toBe("2/0");
  await expect(page.locator("[data-slide-title]")).not.toHaveText(title);
});

test("an unknown lecture opens the first, and the note lists them all", async ({ page }) => {
  await page.goto("/?lecture=storrage");
  await expect(page.locator("[data-toast]")).toContainText("architecture, workloads, networking, storage");
  await expect(page.locator("[data-slide-title]")).toHaveText("Kubernetes architecture");
  await expect(page).toHaveURL(/\?lecture&slide=1\b/);
});

test("the course opens an article, whose figures are its lecture's slides", async ({ page: article }) => {
  await article.goto("/?learn");
  await article.locator("[data-unit=storage] [data-unit-part=article]").click();
  await expect(article).toHaveURL(/\/storage\.html$/);
  const section = article.locator("section").first();
  await section.locator("figure").scrollIntoViewIfNeeded();
  const figure = section.frameLocator("iframe");
  await expect(figure.locator("[data-figure-state=ready]")).toBeAttached();
  await expect(figure.locator("[data-slide-caption]")).toContainText("A ConfigMap stores settings");
});

test("a case shows only a command's output until the vote, and its picture with the answer", async ({
  page,
}) => {
  await loadPage(page, "/?lecture=troubleshooting&slide=4&step=2");
  const [output, cause] = [
    page.locator("[data-slide-code]"),
    page.locator(".stage").getByText("8 CPU").first(),
  ];
  await expect(page.locator("[data-question-state=asked]")).toBeVisible();
  await expect(output).toContainText("Pending");
  await expect(cause).toBeHidden();
  await expect(page.locator("[data-picture-toggle]")).toHaveCount(0);
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-flow] [aria-current=step]")).toContainText("Pods, events and logs");
  await pressUntil(page, "[data-question-state=answered]");
  await expect(cause).toBeVisible();
});

test("the saved homework of a lecture assigns its incidents, and its links open them", async ({
  context,
  page,
}, info) => {
  await loadPage(page, "/?lecture=troubleshooting&slide=14");
  await page.mouse.move(300, 300);
  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the homework" }).first().click();
  const file = info.outputPath("homework.html");
  await (await saved).saveAs(file);
  const home = await context.newPage();
  await home.goto(pathToFileURL(file).href);
  await expect(home.getByText("0 of 6 incidents repaired").first()).toBeVisible();
  await home.goto(`${pathToFileURL(file).href}?lecture=troubleshooting&slide=14`);
  const opened = home.waitForEvent("popup");
  await home.getByRole("link", { name: "incident 19" }).click();
  const incident = await opened;
  await expect(incident.locator('[data-incident="19"]')).toBeVisible();
  await Promise.all([incident.close(), home.close()]);
});

test("a homework slide gets a QR code from the address in its field, and the browser keeps that", async ({
  page,
}) => {
  const deck =
    "---\nkind: deck\n---\n## Homework\n\n[One](./?lesson=05-a-rolling-update), [two](./?lesson=44-etcd)\n";
  await presentDeck(page, deck);
  const [slide, note] = [page.locator("[data-slide-body]"), page.locator("[data-homework-page]")];
  const field = slide.getByLabel("Address of your hosted copy");
  await field.fill("http://localhost:8080/");
  await field.press("Enter");
  await expect(field).toHaveAccessibleDescription(/that other computers can open/);
  await expect(note).toContainText("Get the homework file from your teacher");
  await field.fill("https://example.org/kubarium");
  await field.press("Enter");
  await expect(note.getByRole("link")).toHaveText("example.org/kubarium/?assign=5,44");

  await presentDeck(page, deck);
  await expect(note.getByRole("link")).toHaveText("example.org/kubarium/?assign=5,44");
  await expectQrCode(slide, "https://example.org/kubarium/?assign=5,44");
});

test("a traced request moves no pod, and is one line on a slide that hides the rules", async ({ page }) => {
  await loadPage(page, "/?lecture=networking&slide=17");
  const places = async (): Promise<unknown> =>
    page
      .locator(".addressed-pods .pod")
      .evaluateAll((pods) => pods.map((pod) => pod.getBoundingClientRect().x));
  await pressUntil(page, '[data-slide-step="2"]');
  await expect(page.locator("[data-hop-box=policy] [data-matched]")).toBeVisible();
  await expect(page.locator("[data-service-rule]")).toHaveCount(0);
  await expect(page.locator("[data-leg]")).toHaveCount(1);
  const [first, names] = [await places(), await page.locator(".addressed-pods .pod").allTextContents()];
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-packet-result=failed]")).toBeVisible();
  await expect(page.locator(".addressed-pods .pod")).toHaveText(names);
  expect(await places()).toEqual(first);
});

test("a step marks the rule that it adds, and strikes out the one that it removes", async ({ page }) => {
  await loadPage(page, "/?lecture=networking&slide=11");
  await pressUntil(page, '[data-slide-step="1"]');
  await expect(page.locator("[data-hop-box=pod]")).toBeVisible();
  await expect(page.locator("[data-service-rule]:visible")).toHaveText([
    /^api:80 → api-\w+:80 /,
    /^api:80 → api-\w+:80 /,
  ]);
  await pressUntil(page, '[data-slide-step="2"]');
  const rules = page.locator("[data-rules=worker-1]");
  await expect(rules.locator("[data-gone-rule]")).toHaveAttribute("data-gone-rule", /:80$/);
  await expect(rules.locator("[data-change=new]")).toHaveAttribute("data-service-rule", /:8080$/);
});

test("a response returns through the rule that its request passed", async ({ page }) => {
  await loadPage(page, "/?lecture=networking&slide=6&step=3");
  await expect(page.locator("[data-leg][data-arrow=response]")).toHaveCount(2);
});
