/** A figure in a frame: the parent's messages, storage, wrong input and consent. */
// Covers: app/ui/pages/figure, app/ui/views/loops
import { expect, type FrameLocator, type Page } from "@playwright/test";
import { test } from "./fixtures/unpainted";

const SMALL = "figure&masters=1&workers=2";

async function embed(page: Page, query: string, attributes = ""): Promise<FrameLocator> {
  await page.route("**/parent.html", (route) =>
    route.fulfill({
      contentType: "text/html",
      body: `<iframe width="700" height="400" ${attributes} src="./?${query}">`,
    }),
  );
  await page.goto("/parent.html");
  return page.frameLocator("iframe");
}

const post = (page: Page, ...commands: readonly string[]): Promise<void> =>
  page.evaluate((all) => {
    for (const kubarium of all) window.frames[0]?.postMessage({ kubarium }, "*");
  }, commands);

/** Runs in the page. Denies all storage, and reports each attempt to use it. */
function denyStorage(): void {
  for (const name of ["localStorage", "sessionStorage", "indexedDB", "caches"])
    Object.defineProperty(window, name, {
      get() {
        reportError(new Error(`used ${name}`));
        throw new DOMException("denied", "SecurityError");
      },
    });
}

test("follows the parent's messages and reports a needless move, without any storage", async ({ page }) => {
  const errors: string[] = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  await page.addInitScript(denyStorage);
  const figure = await embed(page, `${SMALL}&play=scale+web+to+4&button=<i>Off</i>:power+off+worker-2`);
  const [root, caption] = [figure.locator("main"), figure.locator(".figure-caption")];
  const pods = figure.locator('[data-record^="Pod/"]');
  await post(page, "pause");
  await expect(caption).toContainText("Press Play to start.");
  await expect(caption).toContainText("This simulated cluster has 2 workers.");

  await post(page, "next", "next", "next", "next", "unknown");
  await expect(caption).toContainText("The scheduler chose");
  await post(page, "previous");
  await expect(caption).toContainText("The ReplicaSet controller creates");
  await post(page, "next", "next");
  await expect(caption).toContainText("The kubelet on");
  await expect(root).toHaveAttribute("data-figure-mode", "stepping");
  await expect(pods).toHaveCount(4);
  await page.evaluate(() => window.frames[0]?.postMessage({ kubarium: "step", index: 3 }, "*"));
  await expect(caption).toContainText("The ReplicaSet controller creates");

  await post(page, "pause", "reset");
  await expect(pods).toHaveCount(3);
  await expect(caption).toContainText("Press Play to start.");
  await post(page, "play");
  await expect(root).toHaveAttribute("data-figure-mode", "playing");

  const button = figure.getByRole("button", { name: "<i>Off</i>" });
  await button.click();
  await expect(figure.locator('[data-host="worker-2"]')).toHaveAttribute("data-actual", "off");
  await button.click();
  await expect(figure.getByRole("alert")).toContainText("worker-2 is already powered off.");
  await figure.getByRole("button", { name: "Pause" }).click();
  await expect(root).toHaveAttribute("data-figure-mode", "paused");
  await figure.getByRole("button", { name: "Reset" }).click();
  await expect(figure.locator('[data-host="worker-2"]')).toHaveAttribute("data-actual", "on");
  await figure.getByRole("button", { name: "Play" }).click();
  await expect(root).toHaveAttribute("data-figure-mode", "playing");
  expect(errors).toEqual([]);
});

test("has its theme, introduction and new parts, of which Open keeps the theme", async ({ page }) => {
  const parts = "parts=kube-apiserver,etcd&newParts=etcd";
  const figure = await embed(
    page,
    `${SMALL}&theme=dark&${parts}&introduction=Meet+etcd&button=Up:scale+web+to+4`,
  );
  await expect(figure.locator(".figure-caption")).toHaveText(/^Meet etcd\s*Press a button/);
  await expect(figure.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(figure.locator("[data-new-part]")).toHaveAttribute("data-new-part", "etcd");
  await expect(figure.locator("[data-reconciler]")).toHaveCount(0);
  await expect(figure.getByRole("link", { name: "Open" })).toHaveAttribute("href", /\/\?theme=dark$/);
  await figure.getByRole("button", { name: "Up", exact: true }).click();
  await expect(figure.locator("[data-new-part]")).toHaveCount(0);
});

test("an embedded page has only the stage and the timeline, and opens in full", async ({ page }) => {
  await page.goto("/?embed&view=loops&theme=dark");
  await expect(page.locator('[data-record^="Pod/"]')).toHaveCount(3);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(page.locator("[data-menu=share], [data-menu=teach], [data-dock]")).toHaveCount(0);
  // An empty page leaves its address as it is.
  await page.context().route(
    ({ search }) => search === "?theme=dark",
    (route) => route.fulfill({ contentType: "text/html", body: "" }),
  );
  const opened = page.context().waitForEvent("page");
  await page.getByRole("button", { name: "Open in Kubarium" }).click();
  await expect(await opened).toHaveURL(/\/\?theme=dark#s=1\..*&view=loops$/);
});

test("names a wrong parameter, and starts no cluster", async ({ page }) => {
  const figure = await embed(page, "figure&workers=21");
  await expect(figure.getByRole("alert")).toContainText("parameter “workers” is invalid");
  await expect(figure.getByRole("alert")).toContainText("“21” is not a whole number from 0 to 20.");
  expect(page.workers()).toEqual([]);
});

test("reads an address that an editor has changed, and cancels a step during its startup", async ({
  page,
}) => {
  // The parent's HTML is decoded once, which leaves `&amp;` and `&#038;` in the address.
  const query = "figure&amp;amp;masters=1&amp;#038;workers=2&amp;#038;play=scale+web+to+4).?utm_source=mail";
  const figure = await embed(page, query, 'sandbox="allow-scripts allow-same-origin"');
  await post(page, "pause", "next", "next", "next", "next", "previous");
  await expect(figure.locator(".figure-caption")).toContainText("The ReplicaSet controller creates");
  await expect(figure.locator('[data-reconciler^="kubelet/"]')).toHaveCount(2);
  await post(page, "next");
  await expect(figure.locator(".figure-caption")).toContainText("The scheduler chose");
});

test("names the flag that its sandbox lacks", async ({ page }) => {
  const figure = await embed(page, `${SMALL}&lang=de`, 'sandbox="allow-scripts"');
  await expect(figure.getByRole("paragraph")).toHaveText([/fehlt „allow-same-origin“/]);
});

test("stops at a controller from its address, for which the app asks consent after Open", async ({
  page,
}) => {
  const source = "export const watch = { for: 'Namespace' }; export function reconcile() {}";
  const mount = { name: "code", mountPath: "/etc/controller" };
  const spec = {
    containers: [{ name: "main", image: "kubarium/controller", volumeMounts: [mount] }],
    volumes: [{ name: "code", configMap: { name: "code" } }],
  };
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "code" }, spec };
  const setup = [
    `$ kubectl create configmap code --from-literal=controller.js="${source}"`,
    `$ echo '${JSON.stringify(pod)}' | kubectl apply -f -`,
  ];
  const figure = await embed(page, `${SMALL}&setup=${encodeURIComponent(setup.join("\n"))}`);
  await expect(figure.getByRole("alert")).toContainText("contains a controller's code");
  await expect(figure.getByRole("button")).toHaveCount(0);

  const opened = page.context().waitForEvent("page", { timeout: 60_000 });
  await figure.getByRole("link", { name: "Open" }).click();
  const app = await opened;
  await app.waitForFunction(() => "kubarium" in window);
  await app.evaluate(() => window.kubarium.ready.then(window.kubarium.resume));
  await expect(app.getByRole("dialog", { name: "Run this controller's code?" })).toContainText(source);
  expect(new URL(app.url()).search).toBe("?view=loops");
});
