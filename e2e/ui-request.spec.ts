/** Send a request: the tour of a traced request. */
// Covers: app/ui/views/machines, app/ui/views/tour
import { expect, type Page } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

async function sendFrom(page: Page, selector: string): Promise<void> {
  await page.locator(selector).first().click();
  await page.locator("[data-main=send-request]").click();
}

async function type(page: Page, line: string): Promise<void> {
  await page.evaluate(
    (text) => window.kubarium.run({ type: "shell", id: "setup", session: "test", line: text, width: 80 }),
    line,
  );
  await runFor(page, 3);
}

const showLastStop = (page: Page): Promise<void> => page.locator(".tour-strip li button").last().click();

test("a request from users takes one press per hop, and ends with the response", async ({ page }) => {
  await open(page);
  await sendFrom(page, "[data-host=users]");
  const tour = page.locator(".tour");
  await expect(tour).toHaveAttribute("data-hop", "load-balancer");
  const entry = page.locator("[data-service='default/web']");
  await expect(entry).toHaveText("Load balancer 203.0.113.10:80");
  const count = await page.locator(".tour-strip li").count();
  expect(count).toBeLessThanOrEqual(6);
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-address=to] mark")).toHaveText(/^10\.244\..*:8080$/);
  await expect(page.locator("[data-address=to]")).toHaveText(/^[\d.]+:3\d{4} → \S+ nodePort → targetPort$/);
  await expect(page.locator("[data-address=from]")).toHaveText(/:32768 → \S+ so the response returns here$/);
  const node = await page.locator("[data-rules][data-lit]").getAttribute("data-rules");
  await tour.locator("[data-look-inside]").click();
  await expect(page.locator(".opened")).toHaveAttribute("data-component", `${node}/kube-proxy`);
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-rules][data-lit]")).toHaveCount(1);
  await expect(page.locator("[data-rules][data-lit] [data-service-rule][data-matched]")).toHaveCount(1);
  await expect(page.locator("[data-leg=current], [data-leg=next]")).toHaveCount(2);
  expect(await faults(page, ".tour")).toEqual([]);
  for (let stop = 2; stop < count; stop++) await page.keyboard.press("PageDown");
  await expect(page.locator("[data-hop=response] [data-fact=result]")).toContainText("HTTP 200");
  await page.keyboard.press("PageDown");
  await expect(tour).toHaveCount(0);
  await expect(entry).toContainText("Service web");

  const [trace, newest] = await page.evaluate(async () => [
    await window.kubarium.trace({ from: "worker-1", url: "tcp://203.0.113.10:81" }),
    window.kubarium.scene().lastTrace,
  ]);
  expect(trace).toMatchObject({ id: 2, from: "worker-1", ok: false });
  expect(newest).toEqual(trace);
  const malformed = page.evaluate(() => window.kubarium.trace({ from: "users", url: "ftp://web" }));
  await expect(malformed).rejects.toThrow(/http/);
});

test("a wrong targetPort is found and fixed without the terminal", async ({ page }) => {
  await open(page);
  await type(page, `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":9090}]}}'`);
  await sendFrom(page, "[data-service='default/web']");
  await showLastStop(page);
  await expect(page.locator(".tour")).toHaveAttribute("data-cause", "not-listening");
  await expect(page.locator("[data-fact=openPorts]")).toHaveText("8080");
  await expect(page.locator(".tour [data-check]")).toHaveText("Service web: spec.ports[0].targetPort");
  await page.locator("[data-edit-cause]").click();
  await expect(page.locator("[data-column=targetPort]")).toBeFocused();
  await page.keyboard.type("8080\n");
  await expect(page.locator("[data-result]")).toContainText("service/web");
  await page.locator("[data-outdated] [data-send-again]").click();
  await expect(page.locator(".tour-strip li").last()).toHaveText(/Response$/);
});

test("a pod's form rejects a malformed URL, and its request shows CoreDNS", async ({ page }) => {
  await open(page);
  await sendFrom(page, "section[data-host] [data-pod*=web-]");
  const url = page.locator("[data-field=url]");
  await url.fill("ftp://web");
  await url.press("Enter");
  await expect(page.locator("[data-request-form] [role=alert]")).toBeVisible();
  await page.locator("[data-suggestion]").click();
  await url.press("Enter");
  await expect(page.locator("[data-fact=tried]")).toContainText("web.default.svc.cluster.local");
  const coreDns = page.locator("section[data-host] [data-pod*=coredns]:visible");
  await expect(coreDns).toHaveCount(1);

  const [form, from] = [page.locator("[data-request-form]"), page.locator("[data-field=from]")];
  await page.locator("[data-change-request]").click();
  await expect(url).toHaveValue("http://web/");
  await expect(from).toHaveValue(/^default\/web-/);
  await form.getByRole("button", { name: "Cancel" }).click();
  await expect(form).toHaveCount(0);
  await expect(coreDns).toHaveCount(1);
  await page.keyboard.press("Escape");
  await expect(coreDns).toHaveCount(0);

  await sendFrom(page, "section[data-host] [data-pod*=web-]");
  await from.selectOption("worker-2");
  await expect(page.locator("[data-suggestion]")).toHaveText([/ClusterIP$/, /LoadBalancer$/, /NodePort$/]);
  await page.locator("[data-suggestion]").first().click();
  await form.getByRole("button", { name: "Send" }).click();
  await expect(page.locator(".tour-strip")).toContainText("worker-2 → web");
  await expect(page.locator(".tour-card h3")).toHaveText("Service rules on worker-2");
});

test("Follow it tours a typed curl, and a link opens the same stop", async ({ page }) => {
  await open(page);
  await type(page, "curl -s http://203.0.113.10/");
  await page.getByRole("button", { name: "Follow it" }).click();
  await page.locator("[data-hop=load-balancer]").waitFor({ state: "attached" });
  // A clicker works while the terminal has the focus.
  await page.getByRole("button", { name: /^Terminal/ }).click();
  await page.locator("#dock-kubectl .xterm textarea").press("PageDown");
  const facts = page.locator("[data-hop=service] dl");
  const before = await facts.textContent();
  const link = await page.evaluate(() => window.kubarium.link());
  await page.goto("about:blank");
  await page.goto(link);
  await expect(facts).toHaveText(before ?? "", { timeout: 20_000 });
});
