/** The inside view of a pod. */
// Covers: app/ui/views/inside, app/ui/views/tour
import { expect, type Page } from "@playwright/test";
import { loadPage, open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

const HEADLINE = "[data-inside-caption]";
const WEB_POD = "[data-host=worker-2] [data-pod*=web-]";
const NGINX = { name: "app", image: "nginx" };
const FAILING = { image: "busybox", command: ["sh", "-c", "sleep 3; exit 1"] };

async function createPod(page: Page, name: string, spec: object): Promise<void> {
  await page.evaluate(
    async (body) => {
      const { kubarium } = window;
      await kubarium.setPace({ mode: "speed", speed: 1 });
      await kubarium.resume();
      await kubarium.request({ method: "POST", path: "/api/v1/namespaces/default/pods", body });
    },
    { metadata: { name }, spec },
  );
}

test("waits for an unknown pod, shows a liveness restart, and goes back to a failed probe", async ({
  page,
}) => {
  await page.goto("/?inside=pod/default/shop");
  const headline = page.locator(HEADLINE);
  await expect(headline).toContainText("There is no pod shop in the namespace default");
  await createPod(page, "shop", { containers: [{ ...NGINX, livenessProbe: { httpGet: { port: 80 } } }] });
  await runFor(page, 30);
  const card = page.locator("[data-container=app]");
  await expect(card).toContainText("listens on :80");
  await card.getByRole("button", { name: "Hang app" }).click();
  await runFor(page, 1);
  await expect(card).toContainText("Not responding");
  await expect(card).toContainText("The API reports: Running");
  await expect(page.locator("[data-pod-status]")).toHaveText("API: Running · 1/1 ready");
  await page.keyboard.press("h");
  await expect(page.locator("[data-inside-pod]")).not.toContainText("respond");
  await page.keyboard.press("h");
  await runFor(page, 80);
  await expect(card).toContainText("Last exit: Liveness probe failed (code 137)");
  await expect(page.locator(".lane-exit")).toContainText("Killed");
  await expect(page.locator(".lane-legend")).toContainText("Pulling the image");

  await page.getByTitle("2 of 3 failed").click();
  await expect(headline).toContainText("One more failed liveness probe");
  await expect(page.locator("[data-lane='app/liveness'] .lane-note")).toHaveText("2 of 3 failed");
  const timeline = page.getByRole("slider", { name: "Timeline of the pod" });
  await timeline.press("ArrowLeft");
  await expect(headline).toContainText("2 more failed liveness probes");
  await timeline.press("End");
  await expect(headline).toContainText("running again");
});

test("shows which fields open the node to each container, on a tab with its own address", async ({
  page,
}) => {
  await page.goto("/?inside=pod/default/shop&masters=1&workers=1&controlPlane=dedicated");
  await page.locator(HEADLINE).waitFor();
  const debug = {
    name: "debug",
    image: "busybox",
    args: ["sleep", "1d"],
    securityContext: { privileged: true },
  };
  await createPod(page, "shop", { hostNetwork: true, containers: [NGINX, debug] });
  await runFor(page, 30);
  const tab = page.getByRole("button", { name: "Isolation" });
  await tab.press("Enter");
  await expect(page).toHaveURL(/inside=isolation/);
  await expect(tab).toBeFocused();
  const opened = page.locator("[data-isolation][data-open]").getByRole("rowheader");
  await expect(opened).toHaveText(["Network"]);
  await expect(page.locator("[data-isolation=processes]")).toContainText(
    /1 nginx.*same process\s*PID \d+ nginx/,
  );
  await page.getByRole("combobox", { name: "Container" }).selectOption("debug");
  await expect(opened).toHaveText(["Files", "Network", "User"]);
  await expect(page.locator(HEADLINE)).toContainText("These fields open it: privileged, hostNetwork.");
  await page.getByRole("button", { name: "Overview" }).click();
  await expect(page.locator("[data-container=app]")).toContainText("listens on :80");
});

test("names a crash, an OOM kill and a failed init container during their back-off", async ({ page }) => {
  await open(page);
  const stress = {
    name: "app",
    image: "polinux/stress",
    command: ["stress", "--vm", "1", "--vm-bytes", "250M"],
    resources: { limits: { memory: "64Mi" } },
  };
  const cases = [
    ["crash", { containers: [{ name: "app", ...FAILING }] }, "app crashed", "Crashed (code 1)"],
    ["oom", { containers: [stress] }, "ran out of memory", "OOMKilled (code 137)"],
    [
      "init",
      { initContainers: [{ name: "setup", ...FAILING }], containers: [NGINX] },
      "setup failed",
      "Init failed (code 1)",
    ],
  ] as const;
  for (const [name, spec] of cases) await createPod(page, name, spec);
  await runFor(page, 140);
  for (const [name, , headline, exit] of cases) {
    const chip = page.locator(`[data-pod="default/${name}"]`);
    await chip.press("Enter");
    await expect(page.locator(HEADLINE)).toContainText(headline);
    await expect(page.locator("[data-lane$='/exits']")).toContainText(exit);
    await page.keyboard.press("Escape");
    await expect(chip).toBeFocused();
  }
});

test("keeps a deleted pod, offers its replacement, and closes with Back", async ({ page }) => {
  await open(page);
  await page.locator(WEB_POD).dblclick();
  await expect(page).toHaveURL(/inside=pod/);
  await page.locator("[data-action=delete-pod]").click();
  await runFor(page, 40);
  await expect(page.locator(HEADLINE)).toContainText("This pod has been deleted");
  await expect(page.locator("[data-span=grace]")).toBeVisible();
  await page.locator("[data-action=open-replacement]").click();
  await expect(page.locator("[data-pod-status]")).toHaveText("Running · 1/1 ready");
  const leak = page.getByRole("button", { name: "Leak memory web" });
  await leak.click();
  await runFor(page, 2);
  await expect(page.locator(HEADLINE)).toContainText(/web leaks \d+Mi of memory per second/);
  await expect(leak).toHaveAttribute("aria-disabled", "true");
  await page.getByRole("button", { name: "Crash web" }).click();
  await runFor(page, 20);
  await expect(page.locator("[data-container=web]")).toContainText(/Last exit: Crashed/);
  await expect(leak).toHaveAttribute("aria-disabled", "false");
  await page.goBack();
  await expect(page.locator("section[data-host=worker-2]")).toBeVisible();
});

test("opens from Objects, Application and a request's tour, and returns there", async ({ page }) => {
  await open(page);
  const card = page.locator("[data-container]");
  for (const [key, view] of [
    ["o", "objects"],
    ["r", "traffic"],
  ] as const) {
    await page.keyboard.press(key);
    await page.locator(`[data-view=${view}] [data-entity^="pod:"]`).first().dblclick();
    await expect(card).toContainText("Running");
    await page.keyboard.press("Escape");
    await expect(page.locator(`[data-view=${view}] [data-entity^="pod:"]`).first()).toBeVisible();
  }
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("send-request");
  await page.keyboard.press("Enter");
  await page.locator(".tour-strip").getByRole("button", { name: /Pod$/ }).click();
  await page.locator("[data-hop=pod] [data-look-inside]").click();
  await expect(card).toContainText("Running");
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-hop=pod] .tour-card")).toBeVisible();
});

test("lists a container's settings, and marks a variable that its ConfigMap has outdated", async ({
  page,
}) => {
  await page.goto("/?inside=pod/default/shop&masters=1&workers=1&controlPlane=dedicated");
  await page.locator(HEADLINE).waitFor();
  const path = "/api/v1/namespaces/default/configmaps";
  const write = (method: "POST" | "PUT", COLOR: string): Promise<unknown> =>
    page.evaluate((request) => window.kubarium.request(request), {
      method,
      path: method === "PUT" ? `${path}/settings` : path,
      body: { metadata: { name: "settings" }, data: { COLOR } },
    });
  await createPod(page, "shop", {
    containers: [{ ...NGINX, envFrom: [{ configMapRef: { name: "settings" } }] }],
  });
  await write("POST", "<i>blue");
  await runFor(page, 30);
  const row = page.locator("[data-setting=COLOR]");
  await expect(row).toContainText("current");
  await page.evaluate(() => window.kubarium.resume());
  await write("PUT", "green");
  await expect(row).toHaveAttribute("data-setting-outdated", "read-at-start");
  await expect(row.locator("b")).toHaveText("<i>blue");
  await expect(page.locator(HEADLINE)).toContainText("until the container starts again");
});

test("a slide marks a restart, and strikes out the file that it has cost", async ({ page }) => {
  await loadPage(page, "/?lecture=storage&slide=6&step=4");
  const card = page.locator("[data-container=db]");
  await expect(card.locator("[data-change=gone]")).toHaveText("/tmp/log", { timeout: 30_000 });
  await expect(card.locator("[data-changed-value]")).toHaveText(["1 restart"]);
  await expect(page.locator("[data-outcome=kept]")).toHaveCount(2);
  await expect(page.locator(".pod-boundary [data-pod-volume]")).toContainText(["index"]);
  await expect(page.locator("[data-place=outside] [data-pod-volume=data]")).toContainText("orders");
});
