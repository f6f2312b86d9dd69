/** The stage in isolation, with fixture scenes: its rendering and its requests to the worker. */
// Covers: app/ui/learn/help, app/ui/panels/inspector, app/ui/views/list, app/ui/views/machines
// Covers: app/ui/views/selection, app/ui/views/status, app/ui/views/workload-cards
// Sweeps: app/ui/views/machines
import { expect } from "@playwright/test";
import { chooseFromMenu, menuItem } from "./fixtures/menu";
import type { Page } from "@playwright/test";
import { fakeWorker } from "./fixtures/fake-worker";
import { faults } from "./fixtures/faults";
import { CLASSROOM, CLOCK, EVERY_LOOK, MESSAGES, makeScene } from "./fixtures/scene";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";
import { showTooltip } from "./fixtures/tooltip";
import { loadPage } from "./fixtures/page";

const open = async (
  page: Page,
  options: { theme?: string; shape?: typeof CLASSROOM } = {},
): Promise<void> => {
  const { shape = CLASSROOM } = options;
  const scene = makeScene(shape, EVERY_LOOK);
  await fakeWorker(page, { scene, clock: CLOCK, messages: MESSAGES });
  await loadPage(page, `/?theme=${options.theme ?? "dark"}`);
};

const sent = (page: Page): Promise<readonly { readonly t: string }[]> =>
  page.evaluate(() => (window as unknown as { sentToWorker: { t: string }[] }).sentToWorker);

test("shows both the reported and the actual state of a failed worker", async ({ page }) => {
  await open(page);
  const dead = page.locator("section[data-host=worker-2]");
  await expect(dead).toHaveAttribute("data-believed", "Ready");
  await expect(dead).toHaveAttribute("data-actual", "off");
  await expect(dead.locator("[data-outage], [data-belief]")).toHaveText([
    "no power",
    "Kubernetes still says Ready",
  ]);
  const power = dead.getByRole("button", { name: "Power button of worker-2" });
  await expect(power).toHaveAttribute("aria-pressed", "false");
  const ghost = page.locator('[data-pod="default/web-6d4cf56db6-q3v8t"]');
  await expect(ghost).toHaveAttribute("data-believed", "Running");
  await expect(ghost).toHaveAttribute("data-actual", "none");
  await expect(ghost).toHaveAttribute("data-fill", "none");
  await expect(page.locator('[data-workload="Deployment/default/web"] [data-count=actual]')).toHaveText("2");
  await expect(page.getByRole("status")).toHaveText(/etcd 3 of 3 · accepts changes/);
  // The health facts do not fit in the top bar of a tablet.
  await page.setViewportSize({ width: 820, height: 1180 });
  const facts = page.locator(".health-fact:visible");
  await expect(facts).toContainText(["worker-2 is down, but reported Ready"]);
  for (const fact of await facts.all()) await expect(fact).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("status")).toHaveCount(1);
  await page.setViewportSize({ width: 1280, height: 720 });

  await page.keyboard.press("h");
  await expect(ghost).toHaveAttribute("data-fill", "full");
  await expect(dead.locator(".word")).toHaveText("Ready");
  await expect(power).not.toHaveAttribute("aria-pressed");
  await expect(power).not.toHaveAttribute("data-off");
  await expect(page.locator("[data-count=actual]")).toHaveCount(0);
  await expect(page.locator("[data-milestone=ready]")).toHaveAttribute("data-value", "3");
});

test("the context menu opens by mouse and keyboard, and shows each item's kubectl command", async ({
  page,
}) => {
  await open(page);
  await page.locator("section[data-host=worker-3] .name").focus();
  await page.keyboard.press("Enter");
  const menu = page.getByRole("menu").first();
  await expect(menu).toContainText("kubectl cordon worker-3");
  await expect(menu.getByRole("menuitem", { name: /Power off/ })).not.toContainText("kubectl");
  await menu.getByRole("menuitem", { name: /Power off/ }).click();
  await expect(menu).toBeHidden();
  expect(await sent(page)).toContainEqual({
    t: "command",
    byUser: true,
    command: { type: "power-off", host: "worker-3" },
  });

  const pod = page.locator('[data-pod="default/web-6d4cf56db6-x7k2p"]');
  await pod.focus();
  await page.keyboard.press("Shift+F10");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(pod).toBeFocused();

  await page.keyboard.press("Escape");
  await expect(page.locator(".selection-card")).toBeHidden();

  // A right click also works while another pod's menu is open.
  const title = page.locator(".menu-title");
  for (const other of [page.locator('[data-pod^="default/web-"]').last(), pod]) {
    const { x = 0, y = 0 } = (await other.boundingBox()) ?? {};
    await page.mouse.click(x + 5, y + 5, { button: "right" });
    await expect(title).toHaveText((await other.getAttribute("data-pod"))?.split("/")[1] ?? "");
  }
  const crash = page.getByRole("menuitem", { name: /Crash its container/ });
  // There is no kubectl equivalent: `kill 1` in a container makes the program exit cleanly.
  await expect(crash).not.toContainText("kubectl");
  await crash.click();
  expect(await sent(page)).toContainEqual({
    t: "command",
    byUser: true,
    command: { type: "crash-container", namespace: "default", pod: "web-6d4cf56db6-x7k2p" },
  });
});

test("a menu handles its shortcuts, and confirms destructive actions", async ({ page }) => {
  await open(page);
  const machine = page.locator("section[data-host=worker-3] .name");
  await machine.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem", { name: /Power off/ })).toContainText("K");
  await page.keyboard.press("k");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await expect(page.getByRole("alertdialog", { name: "worker-3: Power off?" })).toBeFocused();
  for (const name of ["Cancel", "Power off"]) {
    await page.keyboard.press("Tab");
    await expect(page.getByRole("alertdialog").getByRole("button", { name })).toBeFocused();
  }
  await page.keyboard.press("Enter");
  expect(await sent(page)).toContainEqual({
    t: "command",
    byUser: true,
    command: { type: "power-off", host: "worker-3" },
  });
  await expect(machine).toBeFocused();

  await expect(await menuItem(page, "view", "Legend")).toBeVisible();
  await page.keyboard.press("l");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await expect(page.locator("[data-legend]")).toBeVisible();
  await page.getByRole("button", { name: "Projector" }).click();
  await expect(page.locator("[data-present]").first()).toBeAttached();
});

test("shows the common actions in the selection's card, and a double click runs one once", async ({
  page,
}) => {
  await open(page);
  const bar = page.getByRole("region", { name: "Available actions" });
  await expect(bar).toBeHidden();
  await page.locator("section[data-host=worker-3] .name").click();
  await bar.getByRole("button", { name: "Drain" }).click();
  const line = "kubectl drain worker-3 --ignore-daemonsets --delete-emptydir-data";
  expect(await sent(page)).toContainEqual(expect.objectContaining({ t: "shell", line }));
  await bar.getByRole("button", { name: "Power off" }).dblclick();
  expect((await sent(page)).filter(({ t }) => t === "command")).toEqual([
    { t: "command", byUser: true, command: { type: "power-off", host: "worker-3" } },
  ]);

  await page.locator('[data-pod="default/web-6d4cf56db6-x7k2p"]').click();
  await expect(bar.getByRole("button")).toHaveText([
    "Look inside",
    "Crash",
    "Delete",
    "Send a request",
    "",
    "Commands",
    "",
  ]);
  const lines = bar.locator("[data-shell-line]");
  for (const shown of [["Delete: kubectl delete pod web-6d4cf56db6-x7k2p"], []]) {
    await bar.getByRole("button", { name: "Commands" }).click();
    await expect(lines).toHaveText(shown);
  }
  await bar.getByRole("button", { name: "More" }).click();
  await expect(page.getByRole("menuitem", { name: /YAML/ })).toBeVisible();
  await page.getByRole("menuitem", { name: /^Leak memory/ }).click();
  const command = { type: "leak-memory", namespace: "default", pod: "web-6d4cf56db6-x7k2p" };
  expect(await sent(page)).toContainEqual({ t: "command", byUser: true, command });
  await bar.getByRole("button", { name: "Deselect" }).click();
  await expect(bar).toBeHidden();
});

test("a node's shortcut focuses it, and the search finds actions for unselected objects", async ({
  page,
}) => {
  await open(page);
  await page.keyboard.press("5");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menu", { name: "worker-2" })).toBeVisible();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox").fill("power");
  await expect(page.getByRole("option").first()).toHaveText("Power off master-1");
  await page.getByRole("option", { name: "Power off worker-1" }).click();
  expect(await sent(page)).toContainEqual({
    t: "command",
    byUser: true,
    command: { type: "power-off", host: "worker-1" },
  });
});

test("scales by button, number field and shortcut, and shows API errors", async ({ page }) => {
  await open(page);
  const scaleTo = (replicas: number): object =>
    expect.objectContaining({
      t: "request",
      request: expect.objectContaining({ body: { spec: { replicas } } }),
    });
  await page.getByRole("button", { name: "Scale web up" }).click();
  await expect(page.locator("[data-toast]")).toContainText("deployments.apps is forbidden (403)");
  expect(await sent(page)).toContainEqual(scaleTo(4));

  await page.getByRole("textbox", { name: "Desired replicas of web" }).fill("17");
  await page.keyboard.press("Enter");
  await expect.poll(() => sent(page)).toContainEqual(scaleTo(17));
});

test("shortcuts control playback, except while typing", async ({ page }) => {
  await open(page);
  await page.keyboard.press("Space");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("z");
  // Ignore caption timing, autosave and the query of `settled()`, which the page sends on its own.
  const kinds = async (): Promise<readonly string[]> =>
    (await sent(page))
      .map(({ t }) => t)
      .filter((t) => !["linger", "override", "save", "queued-beats"].includes(t));
  expect(await kinds()).toEqual(["init", "play", "pause", "step", "undo"]);
  await page.getByRole("textbox", { name: "Desired replicas of web" }).focus();
  await page.keyboard.press("z");
  await page.keyboard.press("Space");
  expect(await kinds()).toHaveLength(5);
});

test("single-letter keys are switched off in Help, and stay off", async ({ page }) => {
  await open(page);
  await page.keyboard.press("?");
  await page.getByRole("tab", { name: "Shortcuts" }).click();
  await page.getByRole("checkbox", { name: /Single-key shortcuts/ }).click();
  await page.keyboard.press("Escape");
  await page.reload();
  await page.locator("section[data-host=master-1]").waitFor();
  await page.keyboard.press("h");
  await expect(await menuItem(page, "view", /^Actual state$/)).toBeChecked();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox").fill("turn on single-key");
  await page.keyboard.press("Enter");
  await page.keyboard.press("h");
  await expect(await menuItem(page, "view", /^Actual stateH$/)).not.toBeChecked();
});

test("the + for workers is always there, that for masters appears on focus, and each adds one", async ({
  page,
}) => {
  await open(page);
  await expect(page.locator(".add-machine:visible")).toHaveAttribute("data-control", "add-worker");
  await page.locator("section[data-host=worker-3] .name").focus();
  for (const row of ["masters", "workers"]) await page.locator(`[data-frame=${row}] .add-machine`).click();
  for (const command of [{ type: "add-master", independent: true }, { type: "add-worker" }])
    await expect.poll(() => sent(page)).toContainEqual({ t: "command", byUser: true, command });
});

test("dragging across a network link cuts it", async ({ page }) => {
  await open(page);
  await page.keyboard.press("c");
  const card = await page.locator("section[data-host=worker-3]").boundingBox();
  if (!card) throw new Error("no card");
  const x = card.x + card.width / 2;
  await page.mouse.move(x - 25, card.y - 5);
  await page.mouse.down();
  await page.mouse.move(x + 25, card.y - 5, { steps: 4 });
  await page.mouse.up();
  expect(await sent(page)).toContainEqual({
    t: "command",
    byUser: true,
    command: { type: "cut", a: "worker-3", b: "*", direction: "both" },
  });
});

test("the inspector opens on a double click and closes with Escape", async ({ page }) => {
  await open(page);
  await page.locator(".bar-name").dblclick();
  const inspector = page.locator("[data-inspector]");
  await expect(inspector).toContainText("Replicas");
  await inspector.getByRole("tab", { name: "YAML" }).click();
  await expect(inspector.locator("[data-yaml]")).toContainText("kind: Deployment");
  await inspector.getByRole("tab", { name: "Events" }).click();
  await expect(inspector).toContainText("Scaled up");
  // In a panel, no character is a shortcut, but Space, Ctrl+Z and Ctrl+K are.
  await inspector.getByRole("tabpanel").focus();
  for (const key of ["z", "l", "Space", "Control+z", "Control+k"]) await page.keyboard.press(key);
  await expect(page.getByRole("dialog").getByRole("combobox")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.locator("[role=dialog], [data-legend]")).toHaveCount(0);
  expect((await sent(page)).flatMap(({ t }) => (t === "pause" || t === "undo" ? t : []))).toEqual([
    "pause",
    "undo",
  ]);
  await page.keyboard.press("Escape");
  await expect(inspector).toBeHidden();
});

test("falls back to a list with the same actions in a tiny viewport", async ({ page }) => {
  // This viewport equals a 1280 × 1024 window at 400% zoom.
  await page.setViewportSize({ width: 320, height: 256 });
  await fakeWorker(page, { scene: makeScene(), clock: CLOCK, messages: [] });
  await page.goto("/");
  await page.locator("#outline").waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await chooseFromMenu(page, "view", "List view");
  const list = page.locator("#outline");
  expect(await list.evaluate((e) => e.scrollWidth - e.clientWidth)).toBe(0);
  expect(await faults(page)).toEqual([]);
  await expect(list.getByRole("row", { name: /worker-1/ }).first()).toContainText("kubelet");
  await page.getByRole("button", { name: "Actions for worker-1" }).click();
  await page.getByRole("menuitem", { name: /Power off/ }).click();
  expect(await sent(page)).toContainEqual({
    t: "command",
    byUser: true,
    command: { type: "power-off", host: "worker-1" },
  });
});

for (const [width, height, theme] of [
  [390, 844, "dark"],
  [320, 640, "light"],
  [844, 390, "dark"],
] as const) {
  test(`fits a phone of ${width} × ${height}: ${theme}`, soakUnless(width === 320), async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, { theme });
    const ghost = page.locator('[data-pod="default/web-6d4cf56db6-q3v8t"]');
    await expect(ghost).toHaveAttribute("data-fill", "none");
    await page.locator("section[data-host=worker-3] .name").click();
    await expect(page.locator('[data-process^="worker-3/"]')).toHaveCount(3);
    const cluster = page.locator(".phone-stage .cluster");
    expect(await cluster.evaluate((e) => e.scrollWidth - e.clientWidth)).toBe(0);
    expect(await faults(page)).toEqual([]);
    const time = page.getByRole("contentinfo").locator("button:not(.track *)");
    const middles = await time.evaluateAll((all) =>
      all.map((e) => e.getBoundingClientRect()).map(({ top, height }) => Math.round(top + height / 2)),
    );
    // The controls are on one row.
    expect(new Set(middles.filter((middle) => middle > 0)).size).toBe(1);
    const bar = page.getByRole("region", { name: "Available actions" });
    const others = [
      ...(await bar.getByRole("button").all()),
      page.getByRole("button", { name: "Scale web up" }),
    ];
    // A phone held sideways has a lower bottom bar.
    for (const [buttons, size] of [
      [others, 44],
      [await time.all(), width > height ? 30 : 44],
    ] as const)
      for (const button of buttons) {
        const box = await button.boundingBox();
        expect(Math.min(box?.width ?? size, box?.height ?? size)).toBeGreaterThanOrEqual(size);
      }
    await page.getByRole("button", { name: "Scale web up" }).click();
    await expect.poll(() => sent(page)).toContainEqual(expect.objectContaining({ t: "request" }));

    await page.locator('[data-pod="default/web-6d4cf56db6-x7k2p"]').click();
    const buttons = page.locator(".selection .action-bar").getByRole("button");
    await expect(buttons).toHaveCount(5);
    for (const button of await buttons.all()) await expect(button).toBeInViewport({ ratio: 0.99 });
  });
}

test("a phone hides system pods until View shows them, and shows the Service", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/");
  await expect(page.locator("[data-service]")).toContainText("web");
  const system = page.locator('[data-pod^="kube-system/"]:visible');
  await expect(system).toHaveCount(0);
  await expect(page.locator('[data-pod^="kube-system/"]').first()).toBeAttached();
  await expect(page.locator("[data-workload]:visible")).toHaveCount(1);
  await chooseFromMenu(page, "view", "System pods");
  await expect(page.locator('[data-workload$="/coredns"]')).toBeVisible();
  await expect(system.first()).toBeVisible();
});

test("a phone shows a pod in the first lesson", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await page.goto("/?lesson=42-masters-and-workers");
  await page.locator(".lesson-question").waitFor();
  await expect(page.locator(".workers .pod:visible").first()).toBeInViewport({ ratio: 0.9 });
});

test("icons show a tooltip on hover and on focus", async ({ page }) => {
  await open(page);
  const tooltip = page.getByRole("tooltip");
  await showTooltip(page, page.locator(".etcd-role[data-member=leader]"));
  await expect(tooltip).toContainText("The leader");
  await page.mouse.move(0, 0);
  for (const [selector, name] of Object.entries({
    ".proc[data-role=leading]": /filled component/,
    ".proc.standby": /on standby/,
    ".proc:has(.etcd-value)": /own copy/,
  })) {
    await page.locator(selector).first().focus();
    await expect(tooltip).toContainText(name);
  }
  await page.keyboard.press("Escape");
  await expect(tooltip).toBeHidden();
});

for (const theme of ["dark", "light"]) {
  test(`has no accessibility violations: ${theme}`, soakUnless(theme === "dark"), async ({ page }) => {
    await open(page, { theme });
    await page.keyboard.press("Space");
    expect(await faults(page)).toEqual([]);
    await page.locator("section[data-host=worker-3] .name").dblclick();
    await page.locator("[data-inspector] [data-facts]").first().waitFor();
    await page.keyboard.press("v");
    await page.locator("#outline").waitFor();
    expect(await faults(page)).toEqual([]);
  });
}

test("groups the pods of a large cluster and shows counts", async ({ page }) => {
  await open(page, { shape: { masters: 3, workers: 70, pods: 700, cloud: true } });
  await expect(page.locator("[data-host=worker-70]")).toHaveAttribute("data-believed", "Ready");
  await expect(page.locator("[data-host=worker-2]")).toHaveAttribute("data-actual", "off");
  await expect(page.getByText("70/70 ready")).toBeVisible();
  await expect(page.locator("[data-pod]")).toHaveCount(1);
  await page.locator("[data-host=worker-70]").click();
  await page.locator(".rack [data-power=worker-70]").press("Enter");
  const command = { type: "power-off", host: "worker-70" };
  expect(await sent(page)).toContainEqual({ t: "command", byUser: true, command });
});

test("offers recovery after the simulation crashes", async ({ page }) => {
  await open(page);
  await page.evaluate(() => {
    const { Worker } = window as unknown as {
      Worker: { last: { onmessage: (e: { data: unknown }) => void } };
    };
    Worker.last.onmessage({ data: { t: "fatal", error: "assertion failed: a bug" } });
  });
  await expect(page.getByRole("alert")).toContainText("The simulation crashed");
  await page.getByRole("button", { name: /Restore the session/ }).click();
  await expect(page.getByRole("alert")).toBeHidden();
  await expect(page.locator("section[data-host=master-1]")).toBeVisible();
});

test("reports a chunk that fails to load, and keeps the rest of the page working", async ({ page }) => {
  await page.route(/help-overlay/, (route) => route.abort());
  await loadPage(page);
  await page.keyboard.press("?");
  await expect(page.getByText("Part of the page could not be loaded")).toBeVisible();
  await page.keyboard.press("Control+k");
  await expect(page.getByRole("dialog")).toBeVisible();
});
