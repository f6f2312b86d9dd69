/** A twin of a user's cluster, loaded from a kubectl dump. */
// Covers: app/ui/panels/what-if, cli
import { readFileSync } from "node:fs";
import { expect, test as cold, type Page } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { faults } from "./fixtures/faults";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

const WORKERS = ["ip-10-0-1-17.eu-west-1.compute.internal", "ip-10-0-2-8.eu-west-1.compute.internal"];

const node = (name: string, zone: string) => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name, labels: { "topology.kubernetes.io/zone": zone } },
  status: {
    capacity: { cpu: "4", memory: "16Gi", pods: "110" },
    conditions: [{ type: "Ready", status: "True" }],
  },
});
const pod = (name: string, nodeName: string | undefined) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace: "shop", uid: `uid-of-${name}` },
  spec: { nodeName, containers: [{ name: "app", image: "registry.example.org/shop/cart:7" }] },
  status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] },
});
const deployment = (name: string) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name, namespace: "shop" },
  spec: {
    replicas: 1,
    selector: { matchLabels: { name } },
    template: { metadata: { labels: { name } }, spec: pod(name, undefined).spec },
  },
});
/** Objects of further kinds, some of whose API rules are loaded lazily. */
const metadata = { name: "cart", namespace: "shop" };
const template = { spec: { restartPolicy: "Never", containers: [{ name: "app", image: "busybox" }] } };
const others = [
  { apiVersion: "batch/v1", kind: "Job", metadata, spec: { suspend: true, template } },
  {
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata,
    spec: { schedule: "0 3 * * *", jobTemplate: { spec: { template } } },
  },
  {
    apiVersion: "autoscaling/v2",
    kind: "HorizontalPodAutoscaler",
    metadata,
    spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "cart" } },
  },
  {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata,
    spec: { defaultBackend: { service: { name: "cart", port: { number: 80 } } } },
  },
  { apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata, spec: { podSelector: {} } },
  { apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata, spec: { minAvailable: 1 } },
];
const items = [
  ...others,
  ...WORKERS.map((name, at) => node(name, `eu-west-1${"ab"[at]}`)),
  pod("cart-0", WORKERS[1]),
  pod("cart-1", WORKERS[1]),
  pod("search-0", WORKERS[0]),
];

async function openDump(page: Page, items: readonly object[]): Promise<void> {
  await loadPage(page);
  await chooseFromMenu(page, "share", "Save and share");
  await page.locator("input[type=file]").setInputFiles({
    name: "prod.json",
    mimeType: "application/json",
    buffer: Buffer.from(JSON.stringify({ apiVersion: "v1", kind: "List", items })),
  });
  await expect(page.locator("[data-twin]")).toContainText("prod");
  await page.keyboard.press("Escape");
}

// Uses a worker that has not loaded any lazy module.
cold("a kubectl dump opens on the stage with each pod on its original node", async ({ page }) => {
  await openDump(page, items);
  const mark = page.locator("[data-twin]");
  const places = () =>
    page.evaluate(() => Object.values(window.kubarium.scene().pods).map((one) => [one.name, one.node]));
  const placed = await places();
  expect(placed).toEqual(
    expect.arrayContaining([
      ["cart-0", WORKERS[1]],
      ["cart-1", WORKERS[1]],
      ["search-0", WORKERS[0]],
    ]),
  );
  // Node names are shortened, and zones come from the dump.
  await expect(page.locator(`section[data-host="${WORKERS[0]}"] .name`)).toHaveText("10-0-1-17");
  await expect(page.locator("[data-zone]")).toHaveText(["zone eu-west-1a", "zone eu-west-1b"]);
  await mark.click();
  await expect(page.getByText("No data leaves this tab.")).toBeVisible();
  const assumptions = page.getByRole("dialog", { name: "Differences from your cluster" });
  await expect(assumptions).toContainText("Self-check passed");
  await expect(
    assumptions.locator("section", { hasText: "placeholders were created" }).locator("li"),
  ).toHaveText(["Namespace shop", "ServiceAccount shop/default"]);
  expect(await faults(page, "[role=dialog]")).toEqual([]);
  await page.keyboard.press("Escape");

  // Simulate the failure of each machine. The worst scenario is listed first, and opens at its worst moment.
  await chooseFromMenu(page, "cluster", "What if…");
  const worst = page.locator("[data-future]").first();
  await expect(page.locator(".scenarios:not([data-busy])")).toContainText("2 runs simulated in");
  await expect(worst).toHaveAttribute("data-future", `lose ${WORKERS[1]}`);
  await expect(worst).toContainText(/cart-0 and 1 other are (still )?unavailable/);
  expect(await faults(page, ".scenarios")).toEqual([]);
  // The time labels are aligned with the availability strips.
  const strip = await worst.locator(".scenario-strip").boundingBox();
  const eight = await page.locator(".hours i", { hasText: "8 min" }).boundingBox();
  const middle = (eight?.x ?? 0) + (eight?.width ?? 0) / 2;
  expect((middle - (strip?.x ?? 0)) / (strip?.width ?? 0)).toBeCloseTo(0.8, 2);
  await worst.locator(".scenario-strip").press("Enter");
  const machine = page.locator(`section[data-host="${WORKERS[1]}"]`);
  await expect(machine).toHaveAttribute("data-actual", "off");
  await expect(page.locator(".caption")).toContainText("10-0-2-8 lost power.");
  await page.evaluate((host) => window.kubarium.run({ type: "power-on", host }), WORKERS[1] ?? "");
  await expect(machine).toHaveAttribute("data-actual", "on");

  // Undo both actions to restore the state before the failure.
  for (const deed of ["power on", "power off"])
    await page.getByRole("button", { name: new RegExp(`^Undo: ${deed}`) }).click();
  await expect(page.getByRole("button", { name: /^Undo: / })).toBeHidden();
  expect(await places()).toEqual(placed);
  await expect(page.locator(".caption")).not.toContainText("lost power");
});

test("a twin's worst scenario can be opened, and its machine powered on, by keyboard alone", async ({
  page,
}) => {
  const more = Array.from({ length: 12 }, (_, at) => `more-${at}`);
  await openDump(page, [...items, ...more.map(deployment), ...more.map((name) => pod(name, WORKERS[1]))]);
  // The note stays in view even with a long workload list.
  await expect(page.getByText("Programs in pods are stand-ins.")).toBeInViewport({ ratio: 1 });
  await page.keyboard.press("q");
  await expect(page.locator(".scenarios:not([data-busy])")).toBeFocused();
  await page.locator(".scenario-strip").first().press("Enter");
  const machine = page.locator(`section[data-host="${WORKERS[1]}"]`);
  await expect(machine).toHaveAttribute("data-actual", "off");
  await expect(page.locator(".action-bar").getByRole("button", { name: "Power on" })).toBeVisible();
  await expect(page.locator("#stage")).toBeFocused();
  await page.keyboard.press("k");
  await expect(machine).toHaveAttribute("data-actual", "on");
});

test("a phone shows a twin's assumptions and runs What if", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await openDump(page, items);
  await page.locator("[data-twin]").click();
  await expect(page.getByText("No data leaves this tab.")).toBeInViewport({ ratio: 1 });
  await page.keyboard.press("Escape");
  await chooseFromMenu(page, "cluster", "What if…");
  await expect(page.locator(".scenarios:not([data-busy])")).toContainText("2 runs simulated in");
  await page.locator(".scenario-strip").first().click();
  await expect(page.locator("section[data-actual=off]")).toBeInViewport({ ratio: 0.9 });
  await page.locator(".thumb .selection").getByRole("button", { name: "Power on" }).click();
  await expect(page.locator("section[data-actual=off]")).toHaveCount(0);
});

test("a twin says which pods did not start, and gives no verdict on them", async ({ page }) => {
  const master = {
    ...node("solo", "a"),
    metadata: { name: "solo", labels: { "node-role.kubernetes.io/master": "" } },
  };
  // The pod fails because it has no password, and is never restarted.
  const spec = {
    nodeName: "solo",
    restartPolicy: "Never",
    containers: [{ name: "db", image: "postgres:17" }],
  };
  await openDump(page, [master, { ...pod("db", "solo"), spec }]);
  await expect(page.locator("[data-twin]")).toContainText("1 pod did not start");
  await page.locator("[data-twin]").click();
  await expect(page.locator("[data-twin-faults]")).toContainText(/shop\/db.*password/);
  await page.keyboard.press("Escape");
  await chooseFromMenu(page, "cluster", "What if…");
  await expect(page.getByRole("heading", { name: /one master at a time loses power/ })).toBeVisible();
  await expect(page.locator("[data-future]")).toHaveAttribute("data-finding", "no-verdict");
  await expect(page.locator(".scenarios [data-twin-faults]")).toContainText("shop/db");
  await page.getByRole("button", { name: "For CI" }).click();
  await expect(page.locator("[data-ci-line] code")).toHaveText([
    /^npx .* git\+/,
    /^kubarium try /,
    /^npm run -s try -- /,
  ]);
  // The page shows the manual's CI command, followed by the flag for this scenario.
  const manual = readFileSync(new URL("../docs/checking-manifests.md", import.meta.url), "utf8").replaceAll(
    /\s+/g,
    " ",
  );
  const command = /run: >- (npx .*?) - uses:/.exec(manual)?.[1] ?? "";
  await expect(page.locator("[data-ci-line] code").first()).toHaveText(`${command} --lose each-master`);
  expect(await faults(page)).toEqual([]);
});
