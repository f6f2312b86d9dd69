/** The inside view of components: entering and leaving, following an action with one key, and layout. */
// Covers: app/ui/views/inside, app/ui/views/tour
import { expect, type Page } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";
import { idle, open, runFor, settled } from "./fixtures/page";

const COMPONENTS = [
  "kube-apiserver",
  "etcd",
  "kube-controller-manager",
  "kube-scheduler",
  "kubelet",
  "kube-proxy",
];

const makePod = (page: Page, name: string, cpu: string): Promise<unknown> =>
  page.evaluate(
    (body) => window.kubarium.request({ method: "POST", path: "/api/v1/namespaces/default/pods", body }),
    {
      metadata: { name },
      spec: { containers: [{ name: "a", image: "nginx", resources: { requests: { cpu } } }] },
    },
  );

/** Lists text that is too small, overlaps or overflows the view. On a phone, vertical scrolling is allowed. */
const unreadable = (page: Page): Promise<string[]> =>
  page.locator(".opened").evaluate((view) => {
    const isPhone = innerWidth < 700;
    const words: { readonly text: string; readonly box: DOMRect; readonly size: number }[] = [];
    const walker = document.createTreeWalker(view, NodeFilter.SHOW_TEXT);
    /** Clips a box to the visible area of the element's ancestors. */
    const clipped = (box: DOMRect, element: Element | null): DOMRect => {
      if (!element || element === view) return box;
      if (getComputedStyle(element).overflow === "visible") return clipped(box, element.parentElement);
      const { left, top, right, bottom } = element.getBoundingClientRect();
      const [x, y] = [Math.max(box.x, left), Math.max(box.y, top)];
      const [w, h] = [Math.min(box.right, right) - x, Math.min(box.bottom, bottom) - y];
      return clipped(new DOMRect(x, y, Math.max(0, w), Math.max(0, h)), element.parentElement);
    };
    while (walker.nextNode()) {
      const { parentElement: parent, textContent } = walker.currentNode;
      const text = textContent?.trim();
      if (!text || !parent?.checkVisibility({ visibilityProperty: true }) || parent.closest(".sr-only"))
        continue;
      const range = document.createRange();
      range.selectNode(walker.currentNode);
      const size = Number.parseFloat(getComputedStyle(parent).fontSize);
      for (const box of range.getClientRects()) words.push({ text, box: clipped(box, parent), size });
    }
    // Adjacent lines touch, and scrolling can leave only that edge of one visible.
    const isOver = (a: DOMRect, b: DOMRect): boolean =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > Math.max(2, a.height / 3);
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } =
      view.querySelector(".picture-frame") ?? view;
    return [
      ...(scrollWidth > clientWidth + 1 ? ["too wide"] : []),
      ...(!isPhone && scrollHeight > clientHeight + 1 ? ["too high"] : []),
      ...words.filter(({ size }) => size < (isPhone ? 12 : 15.9)).map(({ text }) => `${text} is small`),
      ...words.flatMap(({ text, box }, at) =>
        words
          .slice(at + 1)
          .filter((other) => other.text !== text && isOver(box, other.box))
          .map((other) => `${text} lies over ${other.text}`),
      ),
    ];
  });

/** Looks inside at each stop of the tour, and steps by a clicker's key. @returns each `component station` */
async function follow(page: Page, atEach: (where: string) => Promise<void>): Promise<string[]> {
  const stations: string[] = [];
  const now = (): Promise<string> =>
    page.evaluate(() => {
      const station = document.querySelector("[data-station][aria-current]")?.getAttribute("data-station");
      const component = document.querySelector(".opened")?.getAttribute("data-component")?.split("/")[1];
      return document.querySelector(".tour") ? "map" : station ? `${component} ${station}` : "";
    });
  await page.keyboard.press("g");
  const stops = page.locator(".tour-strip li", { hasText: /\d/ });
  await stops.nth(1).waitFor();
  for (let left = (await stops.count()) - 1; left > 0; left--) {
    await page.keyboard.press("PageDown");
    await page.locator("[data-look-inside]").click();
    for (let where = "map"; ;) {
      await expect.poll(now, { intervals: [30] }).not.toMatch(new RegExp(`^(${where})?$`));
      where = await now();
      if (where === "map") break;
      stations.push(where);
      await atEach(where);
      await page.keyboard.press("PageDown");
    }
  }
  return stations;
}

const componentsOf = (stations: readonly string[]): unknown[] => [
  ...new Set(stations.map((one) => one.split(" ")[0])),
];

for (const [width, height, query] of [
  [960, 720, "?present=1"],
  [960, 720, "?present=1&lang=de"],
  [390, 844, "?lang=de&theme=dark"],
] as const)
  test(
    `follows a scale-up through all components with legible text: ${width} ${query}`,
    soakUnless(query === "?present=1&lang=de"),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await open(page, query);
      await page.keyboard.press("+");
      await expect
        .poll(() => page.evaluate(() => window.kubarium.history()))
        .toHaveProperty("history.entries.0");
      await runFor(page, 10);
      // Right after a step, the picture may not have been fitted to its frame yet.
      const stations = await follow(page, (where) => expect.poll(() => unreadable(page), where).toEqual([]));
      expect(componentsOf(stations)).toEqual(COMPONENTS);
      await page.keyboard.press("PageDown");
      await expect(page.locator(".tour")).toHaveCount(0);
      await expect(page.locator("section[data-host=worker-1]")).toBeVisible();
    },
  );

test("shows where a pod is rejected, and how the node controller detects a failed worker", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await open(page, "/?present=1");
  const seen = new Set<string>();
  const look = async (where: string): Promise<void> => {
    await expect.poll(() => unreadable(page), where).toEqual([]);
    const [component = ""] = where.split(" ");
    if (!seen.has(component)) expect.soft(await faults(page, ".opened"), where).toEqual([]);
    seen.add(component);
  };
  await makePod(page, "Bad_Name", "1");
  expect((await follow(page, look)).at(-1)).toBe("kube-apiserver validation");
  await page.keyboard.press("Escape");
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
  await runFor(page, 400);
  const components = componentsOf(await follow(page, look));
  expect(components[0]).toBe("kube-controller-manager");
  expect(new Set(components)).toEqual(new Set(COMPONENTS.slice(2)));
});

test("an inside view opens by button, Enter, How? and URL, and closes with Esc and Back", async ({
  page,
}) => {
  await open(page, "/?inside=worker-2/kubelet");
  const view = page.locator(".opened");
  await expect(view).toHaveAttribute("data-component", "worker-2/kubelet");
  await page.keyboard.press("Escape");
  await page.locator('[data-process="worker-1/kube-proxy"]').dblclick();
  await expect(view).toHaveAttribute("data-component", "worker-1/kube-proxy");
  await page.keyboard.press("Escape");
  const standby = page.locator("[data-process$=kube-scheduler][data-role=standby]").first();
  await standby.click();
  await page.getByRole("button", { name: "Look inside" }).click();
  await expect(view).toContainText("waiting for the lease.");
  await expect(page).toHaveURL(/inside=master-\d\/kube-scheduler/);
  await page.goBack();
  await expect(standby).toBeFocused();
  await expect(page).not.toHaveURL(/inside/);
  await page.keyboard.press("Enter");
  await view.getByRole("button", { name: "Machines" }).click();

  await makePod(page, "huge", "9");
  await runFor(page, 1);
  await page.locator(".waiting [data-pod]").dragTo(page.locator("section[data-host=worker-2]"));
  await runFor(page, 2);
  await page.getByRole("button", { name: "Timeline" }).click();
  await page.locator("li", { hasText: "rejects huge" }).getByRole("button", { name: "How?" }).click();
  await expect(view).toHaveAttribute("data-component", "worker-2/kubelet");
  await expect(view).toContainText("OutOfcpu");
});

test("the story waits while the picture of How? stays open, and goes on afterwards", async ({ page }) => {
  await open(page);
  await page.locator("[data-power=worker-3]").click();
  await page.getByRole("button", { name: "How?" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Look inside" }).click();
  const view = page.locator(".opened");
  await expect(view).toContainText("heartbeat");
  await page.getByRole("button", { name: /^Play/ }).click();
  // The stations advance by themselves, and the last one disables the button.
  await expect(view.getByRole("button", { name: "Next" })).toBeDisabled();
  await settled(page);
  const now = (): Promise<number> => page.evaluate(() => window.kubarium.scene().time);
  const before = await now();
  await idle(page, 3000);
  expect(await now()).toBe(before);
  await view.getByRole("button", { name: "Machines" }).click();
  await expect.poll(now).toBeGreaterThan(before);
});
