/** A student's way through a lab: write, test, watch a failure, correct it, and reload. */
// Covers: app/ui/learn/labs, app/ui/core/labs, app/labs
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { strFromU8, unzipSync } from "fflate";
import { drop } from "./fixtures/drop";
import { faults } from "./fixtures/faults";
import { open, settled } from "./fixtures/page";
import { test } from "./fixtures/tab";

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: nginx, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
`;

const expectResult = (page: Page, task: string, result: string): Promise<void> =>
  expect(page.locator(`[data-task=${task}]`)).toHaveAttribute("data-task-result", result);

const setFile = (page: Page, text: string): Promise<void> =>
  page.evaluate((content) => window.kubarium.files.open({ "web.yaml": content }), text);

/** Resets a cluster to which `WEB` was applied, and downloads the lab. */
async function resetAndDownload(page: Page): Promise<void> {
  const choose = async (action: string): Promise<void> => {
    await page.locator("[data-menu=lab]").click();
    await page.locator(`[data-action=${action}]`).click();
  };
  const workloads = (): Promise<string[]> =>
    page.evaluate(() =>
      Object.keys(window.kubarium.scene().workloads).filter((key) => key.includes("/default/")),
    );
  await expect.poll(workloads).toContain("Deployment/default/web");
  await choose("reset-lab-cluster");
  await expect(page.locator("[data-lab-notice=fresh]")).toBeVisible();
  await expect.poll(workloads).toEqual(["Deployment/default/client"]);

  const [download] = await Promise.all([page.waitForEvent("download"), choose("download-lab")]);
  const archive = Object.entries(unzipSync(readFileSync(await download.path())));
  const own = archive.filter(([name]) => name.endsWith("files/web.yaml"));
  expect(own.map(([, bytes]) => strFromU8(bytes))).toEqual([WEB]);
  await Promise.all([page.waitForEvent("filechooser"), choose("pick-result")]);
}

/** Opens the further hints of the first task, and compares its solution with a file that has another image. */
async function compareWithSolution(page: Page): Promise<void> {
  for (const number of [2, 3, 4]) {
    await expect(page.locator("[data-action=lab-solution]")).toHaveCount(0);
    await page.locator("[data-action=lab-hint]").click();
    await expect(page.locator("[data-hint]")).toHaveCount(number);
  }
  await expect(page.locator("[data-hint]").last()).toContainText(/^Hint 4 of 4\s*kubectl explain/);
  await page.getByRole("button", { name: "Show a solution" }).click();
  const code = page.getByRole("region", { name: "One solution" }).getByRole("group", { name: "web.yaml" });
  await expect(code).toContainText(/^apiVersion: apps\/v1.*image: nginx:1\.27\s*$/s);
  const own = (await code.textContent())?.replace("nginx:1.27", "httpd:2.4") ?? "";
  await setFile(page, own);
  await page.locator("[data-action=compare-solution]").click();
  await expect(code.locator(".text-bad")).toHaveText(/^-\s+image: httpd:2\.4\s*$/);
  await expect(code.locator(".text-good")).toHaveText(/^\+\s+image: nginx:1\.27\s*$/);
  expect(await page.evaluate(() => window.kubarium.files.read())).toEqual({ "web.yaml": own });
  await page.getByRole("button", { name: "Hide the solution" }).click();
  await expect(code).toHaveCount(0);
}

test("a student tests files, watches a failure, and finds them again after a reload", async ({ page }) => {
  await page.goto("/?learn");
  await page.locator("[data-unit=architecture] [data-unit-part=lab]").click();
  await expect(page.locator("[data-lab=architecture]")).toHaveAttribute("data-ready", "true");

  await setFile(page, WEB.replace("ports", "port").replace('"nginx:1.27"', "“nginx”"));
  await page.locator("[data-action=test-lab]").click();
  await page.locator("[data-action=go-to-line]").click();
  await expectResult(page, "expose", "failed");
  await expect(page.locator("[data-task=expose] h3")).toContainText("not tested");
  await expect(page.locator("[data-lab-notice=notes]")).toContainText("line 8: YAML takes typographic");
  await expect(page.locator("[data-lab-introduction] > button")).toHaveAttribute("aria-expanded", "true");
  await expect(page.locator(".cm-activeLine")).toContainText("LoadBalancer");

  await setFile(page, WEB);
  await page.locator("[data-task=survive] h3 button").click();
  await page.keyboard.press("Control+Shift+Enter");
  await expectResult(page, "survive", "failed");
  await expectResult(page, "expose", "passed");
  await expect(page.locator("[data-lab] header").first()).toContainText("Lab 1 · 3 of 4 tasks pass");
  await expect(page.locator("[data-failure]")).toContainText(/Expected:.*Observed:.*kubectl get pods/);
  await expect(page.locator("[data-lab-status] [role=log]")).toContainText("3 of 4 tasks pass");
  await expect(page.locator("[data-lab]")).not.toContainText("Cause:");

  await page.locator("[data-action=run-suggested-command]").click();
  await expect(page.locator(".xterm-rows")).toContainText(/web-\S+ .*worker-\d/);
  await expect(page.locator("[data-action=back-to-my-cluster]")).toBeVisible();
  await expect(page.locator("[data-menu=problems]")).toHaveCount(0);
  await page.getByRole("button", { name: "Show the cause" }).press("Enter");
  await expect(page.locator("[data-failure]")).toContainText(/Cause: worker-\d is down/);
  await expect(page.locator("[data-menu=problems]")).toContainText("is down");

  await page.locator("[data-action=watch-failure]").click();
  await expect(page.locator("[data-watched-run=survive]")).toContainText("A test: worker-");
  await expect(page.locator("[data-watched-run] p")).toBeFocused();
  await expect(page.locator("[data-menu=problems]")).toContainText("is down");
  expect(await faults(page, "[data-lab]", "[data-watched-run]")).toEqual([]);
  await expect(page.locator("[data-files-panel]")).toHaveCount(0);
  await page.getByRole("button", { name: "Files", exact: true }).click();
  await page.locator("[data-files-panel] .cm-content").click();
  await page.keyboard.press("Control+End");
  await page.keyboard.type("#");
  await expectResult(page, "expose", "outdated");
  await page.keyboard.press("Backspace");
  await expectResult(page, "expose", "passed");
  await page.locator("[data-action=back-to-my-cluster]").click();
  await expect(page.locator("[data-watched-run], [data-menu=problems], [data-lab-notice]")).toHaveCount(0);

  await page.reload();
  await expectResult(page, "survive", "failed");
  expect(await page.evaluate(() => window.kubarium.files.read())).toEqual({ "web.yaml": WEB });
  await expect(page.locator("[data-lab-notice=fresh]")).toContainText("Press Apply");
  await page.locator("[data-action=apply-files]").click();
  await expect(page.locator("[data-lab-notice]")).toHaveCount(0);
  await resetAndDownload(page);
  await page.locator("[data-action=close-lab]").click();
  await expect(page).not.toHaveURL(/lab=|task=|files/);
});

test("a lab opens with all its tasks, the student's namespaces, and no cut line", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto("/?lab=networking");
  await expect(page.locator("[data-lab]")).toHaveAttribute("data-ready", "true");
  await expect(page.locator("[data-task]").last()).toBeInViewport();
  await expect(page.locator(".objects-tools select").nth(0)).toHaveValue("default");
  await expect(page.locator(".objects-tools select").nth(1)).toHaveValue("backend");
  await expect(page.locator("[data-caption]")).toHaveAttribute("data-caption", "");
  const overflowOf = (selector: string, side: "Width" | "Height"): Promise<number> =>
    page.locator(selector).evaluate((box, name) => box[`scroll${name}`] - box[`client${name}`], side);
  expect(await overflowOf(".cm-scroller", "Width")).toBe(0);

  await page.locator(".objects-tools select").first().selectOption("edge");
  expect(await overflowOf("[data-card='Service/edge/traefik']", "Height")).toBeLessThanOrEqual(2);
});

test("an edit in a watched failure opens the file, and a finished lab offers a fresh cluster", async ({
  page,
}) => {
  await page.goto("/?lab=architecture");
  await expect(page.locator("[data-lab]")).toHaveAttribute("data-ready", "true");
  const solution = WEB.replace("spec:\n", "spec:\n  replicas: 3\n");
  await setFile(page, solution);
  await page.locator("[data-action=test-lab]").click();
  await page.locator("[data-lab-notice=finished] [data-action=reset-and-apply]").click();
  await expect(page.locator("[data-apply-output]")).toContainText("service/web created");
  expect(await faults(page, "[data-lab]", "[data-files-panel]")).toEqual([]);

  await setFile(page, solution.replace("port: 80", "port: 80, targetPort: 81"));
  await page.locator("[data-task] h3 button").nth(1).click();
  await page.locator("[data-action=test-lab]").click();
  await expect(page.locator("[data-side-effect]")).toContainText("passed before");
  await page.locator("[data-action=watch-failure]").click();
  await page.locator("[data-edit-cause]").click();
  await expect(page.locator("[data-watched-run]")).toHaveCount(0);
  await expect(page.locator(".cm-activeLine")).toContainText("targetPort: 81");
  await expect(page.locator(".cm-content")).toBeFocused();

  await page.locator("[data-action=watch-failure]").click();
  await expect(page.locator("[data-edit-cause]")).toBeVisible();
  await page.keyboard.press("Escape");
  await page.locator("#stage [data-pod^='default/web-']").first().click({ button: "right" });
  await page.getByRole("menuitem", { name: /YAML/ }).click();
  await expect(page.locator("[data-test-run-note]")).toContainText("does not count");
  await expect(page.locator("[data-action=edit-yaml]")).toBeHidden();
  await page.locator("[data-action=edit-my-file]").click();
  await expect(page.locator(".cm-activeLine")).toHaveText("metadata: { name: web }");
  await expect(page.locator("[data-watched-run]")).toHaveCount(0);
});

test("the Save dialog stays open when the last task of a homework's lab passes", async ({ page }) => {
  await page.goto("/?assign=lab:architecture");
  await page.locator("[data-assigned-lab=architecture]").click();
  await expect(page.locator("[data-lab]")).toHaveAttribute("data-ready", "true");
  await setFile(page, WEB.replace("spec:\n", "spec:\n  replicas: 3\n"));
  await expect(page.locator(".cm-content")).toContainText("replicas: 3");
  await page.locator("[data-lab] [data-action=save-result]").click();
  await page.getByLabel("Your full name").fill("Ada");
  await page.keyboard.press("Control+Shift+Enter");
  await expect(page.locator("[data-lab-notice=finished]")).toBeAttached();
  await expect(page.getByLabel("Your full name")).toHaveValue("Ada");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();
  await expect(page.locator("body :focus")).toHaveCount(1);
});

test("a lab's terminal takes the view's place, and gives it back", async ({ page }) => {
  await page.goto("/?lab=architecture");
  await expect(page.locator("[data-lab]")).toHaveAttribute("data-ready", "true");
  await page.locator("[data-dock=kubectl]").click();
  await expect(page.locator(".view-bar")).toBeHidden();
  await expect.poll(() => page.locator(".xterm-rows > div").count()).toBeGreaterThan(22);
  await page.getByRole("button", { name: "Show the view" }).click();
  await expect(page.locator(".view-bar")).toBeVisible();
  await page.getByRole("button", { name: "Full height" }).click();
  await expect(page.locator(".view-bar")).toBeHidden();
  await page.getByRole("button", { name: /^Search/ }).click();
  await page.getByRole("dialog").getByRole("combobox").fill("View: Objects");
  await page.getByRole("option", { name: /^View: Objects/ }).click();
  await expect(page.locator(".view-bar")).toBeVisible();
  await page.getByRole("button", { name: "Full height" }).click();
  await page.locator(".dock-head button:has(.lucide-globe)").click();
  await expect(page.locator(".browser")).toBeVisible();
});

test("keys lead from the editor and the terminal to the tasks, and no character is a shortcut", async ({
  page,
  context,
}) => {
  await page.goto("/?lab=architecture");
  await expect(page.locator("[data-lab]")).toHaveAttribute("data-ready", "true");
  const [address, theme] = [page.url(), await page.locator("html").getAttribute("data-theme")];
  const tabs = context.pages().length;
  await page.locator("[data-action=add-template]").click();
  await page.getByRole("option", { name: /^Deployment/ }).waitFor();
  await page.keyboard.press("Escape");
  for (const target of ["[data-action=apply-files]", "[data-lab] h2"]) {
    await page.keyboard.press("Escape");
    await page.keyboard.type("ntlp?o`1");
    await expect(page.locator(target)).toBeFocused();
  }
  await expect(page.locator("[data-legend], [data-present], .dock, .selection-card")).toHaveCount(0);
  expect([page.url(), await page.locator("html").getAttribute("data-theme")]).toEqual([address, theme]);
  expect(context.pages()).toHaveLength(tabs);

  await page.locator("[data-action=next-task]").press("Enter");
  const task = page.locator("[data-task] h3 button").first();
  await expect(task).toBeFocused();
  await expect(page.locator(".btn.primary:visible")).toHaveText(["Test my files"]);
  await page.locator("[data-dock=kubectl]").click();
  await expect(page.locator(".xterm textarea")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(task).toBeFocused();

  await page.locator("[data-action=lab-hint]").click();
  await page.evaluate(() => window.kubarium.settled());
  await page.reload();
  await expect(page.locator("[data-hint]")).toHaveCount(1);
  await compareWithSolution(page);
  await page.getByRole("button", { name: "Let users in: not tested" }).click();
  await expect(page.locator("[data-task] h3 [aria-expanded=true]")).toContainText("Let users in");
  await expect(page.locator("[data-hint]")).toHaveCount(0);
  await page.locator("[data-action=to-course]").click();
  await expect(page.locator("[data-unit=architecture]")).toBeVisible();
});

test("in projector mode, a long task scrolls above the lab's buttons", async ({ page }) => {
  await page.goto("/?lab=storage&present=1");
  await page.locator("[data-task] h3 button").first().click();
  await expect(page.locator("[data-action=test-lab]")).toBeInViewport({ ratio: 1 });
});

test("a failure of a chart leads to its template's line, also from the watched run", async ({ page }) => {
  await page.goto("/?lab=helm&task=releases");
  await expect(page.locator("[data-lab]")).toHaveAttribute("data-ready", "true");
  const starter = await page.evaluate(() => window.kubarium.files.read());
  const testWith = async (fixedText: RegExp): Promise<void> => {
    const files = Object.entries(starter).map(([name, text]) => [
      name,
      text.replaceAll(fixedText, "{{ .Release.Name }}"),
    ]);
    await page.evaluate((texts) => window.kubarium.files.open(texts), Object.fromEntries(files));
    await page.locator("[data-action=test-lab]").click();
  };

  await testWith(/(?<=name: )web$/gm);
  await expectResult(page, "releases", "failed");
  await page.locator("[data-action=show-cause]").click();
  await expect(page.locator("[data-failure]")).toContainText("templates/service.yaml, line 6");
  await page.locator("[data-action=watch-failure]").click();
  await expect(page.locator("[data-watched-run=releases]")).toBeVisible();
  await page.locator("[data-failure] [data-action=go-to-line]").click();
  await expect(page.locator("[data-watched-run]")).toHaveCount(0);
  await expect(page.locator(".cm-focused .cm-activeLine")).toContainText("selector:");

  await testWith(/(?<=: )web$/gm);
  await expectResult(page, "releases", "passed");
  await page.locator("[data-action=apply-files]").click();
  await expect(page.locator("[data-apply-output]")).toContainText(/NAME: webshop.*STATUS: deployed/s);
});

test("a changed lab replaces the open one only after a question", async ({ page }) => {
  const source = readFileSync("e2e/combinations/lab.txt", "utf8");
  const lab = page.locator("[data-lab][data-ready=true]");
  await open(page);
  await drop(page, { "lab.md": source });
  await lab.waitFor();
  for (const [answer, task] of [
    ["Cancel", "Create the ConfigMap"],
    ["Replace", "Add the ConfigMap"],
  ] as const) {
    await drop(page, { "lab.md": source.replace("Create the", "Add the") });
    await expect(page.getByRole("alertdialog")).toBeVisible();
    await settled(page);
    await page.getByRole("alertdialog").getByRole("button", { name: answer }).click();
    await expect(lab).toContainText(task);
  }
});
