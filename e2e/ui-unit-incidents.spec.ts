/** The incidents of containers, security and Helm, which have their own applications and not every level. */
// Covers: app/lessons/incidents, app/ui/learn/incidents, app/ui/teach/homework
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { enterLine, expectPrompt, openTerminal, terminalRow } from "./combinations/controls";
import { drop } from "./fixtures/drop";
import { chooseFromMenu } from "./fixtures/menu";
import { open } from "./fixtures/page";
import { test } from "./fixtures/tab";

const SECTIONS = readFileSync("src/app/lessons/incidents/en.md", "utf8").split(/^(?=## )/m);

const press = (page: Page, action: string): Promise<void> => page.locator(`[data-action=${action}]`).click();

/** Opens the built-in catalog without its other faults, so that the test depends on no number. */
async function openFault(page: Page, id: string): Promise<void> {
  const kept = SECTIONS.filter((text) => !/^id: /m.test(text) || text.includes(`\nid: ${id}\n`));
  await open(page);
  await drop(page, { "one-fault.md": kept.join("").replace(/```pairs[^`]*```/, "") });
  await page.getByLabel("Or enter a number").fill("7");
  await page.keyboard.press("Enter");
  await page.locator("[data-incident='7'][data-ready=true]").waitFor();
  await openTerminal(page);
}

async function type(page: Page, line: string, output: RegExp): Promise<void> {
  await enterLine(page, line);
  await expect(terminalRow(page, output).last()).toBeVisible({ timeout: 30_000 });
  await expectPrompt(page);
}

async function solve(page: Page, object: string, field: string): Promise<void> {
  await press(page, "choose-cause");
  await page.locator("[data-cause-option]").getByText(object, { exact: true }).first().click();
  await page.locator(`[data-field="${field}"]`).click();
  await press(page, "name-cause");
  await press(page, "check-repair");
  await expect(page.getByRole("heading", { name: "Solved" })).toBeVisible({ timeout: 60_000 });
}

test("a beginner repairs a pod by editing its manifest", async ({ page }) => {
  test.slow();
  await openFault(page, "pod-memory");
  await expect(page.locator("[data-starting-command]").last()).toHaveText("kubectl logs NAME");
  await type(page, "kubectl describe pod db | grep Reason", /OOMKilled/);
  await enterLine(page, "nano db.yaml");
  const editor = page.getByRole("region", { name: "Editor: db.yaml" });
  await editor
    .getByText(/memory/)
    .first()
    .click();
  await page.keyboard.press("End");
  for (const _ of "16Mi") await page.keyboard.press("Backspace");
  await page.keyboard.type("256Mi");
  await page.keyboard.press("Control+s");
  await expect(editor).toHaveCount(0);
  await type(page, "kubectl delete pod db", /deleted/);
  await type(page, "kubectl apply -f db.yaml", /created/);
  await solve(page, "Pod db", "spec.containers[0].resources.limits.memory");
});

test("the list offers only the levels and topics that have a fault", async ({ page }) => {
  await page.goto("/?incident");
  await page.locator("[data-filter=topic]").selectOption("containers");
  await expect(page.locator("[data-filter=level] option")).toHaveText(["easy", "any level"]);
  await page.locator("[data-filter=topic]").selectOption("");
  await page.locator("[data-filter=level]").selectOption("hard");
  await expect(page.locator("[data-filter=topic]")).not.toContainText(/Containers|Security|Helm/);
});

test("a student repairs the hardened site", async ({ page }) => {
  test.slow();
  await openFault(page, "root-image");
  await type(page, "kubectl get pods", /CreateContainerConfigError/);
  await type(page, "image=$(kubectl get deploy/web -o jsonpath={..image}); echo $image", /^nginx:/);
  await type(
    page,
    "kubectl set image deploy/web nginx=nginxinc/nginx-unprivileged:${image#*:}",
    /image updated/,
  );
  await solve(page, "Deployment web", "spec.template.spec.containers[0].image");
});

test("a student names a release's lost value, and is told that kubectl does not repair it", async ({
  page,
}) => {
  test.slow();
  await openFault(page, "release-values");
  await type(page, "kubectl scale deploy/shop-web --replicas=2", /scaled/);
  await type(page, "kubectl set env deploy/shop-web -c web CURRENCY=CHF", /env updated/);
  await press(page, "check-repair");
  await expect(page.locator("[data-repair=failed]")).toContainText("the next helm upgrade fails", {
    timeout: 60_000,
  });
  await type(page, "helm upgrade shop ~/shop -f production.yaml", /has been upgraded/);
  await press(page, "choose-cause");
  await page.locator("[data-cause=search]").fill("helm");
  await page.keyboard.press("Enter");
  await page.locator('[data-field="values"]').click();
  await page.locator("[data-cause=missing-field]").click();
  await expect(page.locator("[data-cause-form] datalist option").first()).toHaveText("replicaCount");
  await page.keyboard.type("replicaCount");
  await press(page, "name-cause");
  await press(page, "check-repair");
  await expect(page.getByRole("heading", { name: "Solved" })).toBeVisible({ timeout: 60_000 });
  await expect(page.locator('[data-cause-change="Release/prod/shop"]')).toContainText("values.replicaCount");
});

test("the homework form offers only the levels and topics that have a fault, and adds the chosen ones", async ({
  page,
}) => {
  await page.goto("/");
  await chooseFromMenu(page, "teach", "Set or check homework…");
  const dialog = page.locator("[data-homework]");
  const level = dialog.getByRole("combobox", { name: "Level" });
  const topic = dialog.getByRole("combobox", { name: "Topic" });
  await topic.selectOption("security");
  await expect(level.locator("option")).toHaveText(["any level", "easy", "medium"]);
  await level.selectOption("medium");
  await expect(topic).not.toContainText("Containers");
  const click = (name: string): Promise<void> => dialog.getByRole("button", { name, exact: true }).click();
  const ticked = (): Promise<string[]> =>
    dialog
      .locator("[data-assign]:checked")
      .evaluateAll((all) => all.map((box) => box.dataset["assign"] ?? ""));
  const count = dialog.getByRole("combobox", { name: "How many" });
  await expect(count.locator("option")).toHaveText(Array.from({ length: 10 }, (_, i) => `${i + 1}`));
  await count.selectOption("2");
  await click("Add random incidents");
  await topic.selectOption("unit-storage");
  await click("Add random incidents");
  await dialog.getByLabel("Or the same numbers for everyone").fill("3, 19");
  await click("Add these numbers");
  const items = [
    "incidents:2:medium:security",
    "incidents:2:medium:unit-storage",
    "incident:3",
    "incident:19",
  ];
  await expect.poll(ticked).toEqual(items);
  await expect(dialog).toContainText(
    /6 incidents, about \d+ min: 2 incidents \(medium, Security\); 2 incidents \(medium, Unit 4\); Incident 3;/,
  );
  await click("Tick all");
  await expect.poll(ticked).toEqual(expect.arrayContaining([...items, "44-etcd", "63-port-forwarding"]));
  await click("Untick all");
  await expect.poll(ticked).toEqual([]);

  await drop(page, { "cache.md": readFileSync("src/testing/incidents/cache.md", "utf8") });
  const catalog = dialog.getByRole("combobox", { name: "Catalog" });
  await expect(catalog).toHaveValue(/^own-/);
  await click("Add random incidents");
  await catalog.selectOption("");
  await click("Add random incidents");
  await expect(dialog).toContainText(
    /6 incidents, about \d+ min: 3 incidents \(A cache\); 3 incidents(?! \()/,
  );
});
