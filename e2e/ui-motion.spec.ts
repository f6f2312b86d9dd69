/** The map with motion on: a token travels, and only then its effect appears. */
// Covers: app/ui/views/machines
import { expect, test, type Page } from "@playwright/test";
import { loadPage, settled } from "./fixtures/page";

test.use({ contextOptions: { reducedMotion: "no-preference" } });

interface Watched {
  /** Tokens, as `+kind from>to label` when they appear and `-…` when they arrive, and effects as `=name`. */
  readonly log: string[];
  readonly spoken: string[];
}

/** Records the order in which tokens come and go, and in which the effects of a fourth replica appear. */
const watch = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const EFFECTS = {
      stored: '[data-etcd-replicas="4"], [data-milestone=desired][data-value="4"]',
      created: '.waiting [data-pod], [data-milestone=created][data-value="4"]',
      scheduled: '[data-milestone=scheduled][data-value="4"]',
      ready: '[data-milestone=ready][data-value="4"]',
    };
    const watched: Watched = { log: [], spoken: [] };
    Object.assign(window, { watched });
    let flying = new Map<HTMLElement, string>();
    new MutationObserver(() => {
      const now = new Map(
        [...document.querySelectorAll<HTMLElement>("[data-token]")].map((one) => {
          const { token, tokenFrom, tokenTo } = one.dataset;
          return [one, `${token} ${tokenFrom}>${tokenTo} ${one.textContent}`.trim()];
        }),
      );
      for (const [one, name] of flying) if (!now.has(one)) watched.log.push(`-${name}`);
      for (const [name, selector] of Object.entries(EFFECTS))
        if (document.querySelector(selector) && !watched.log.includes(`=${name}`))
          watched.log.push(`=${name}`);
      for (const [one, name] of now) if (!flying.has(one)) watched.log.push(`+${name}`);
      flying = now;
      const spoken = document.querySelector("[aria-live=polite][aria-atomic]")?.textContent ?? "";
      if (spoken !== "" && spoken !== watched.spoken.at(-1)) watched.spoken.push(spoken);
    }).observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
  });

const watched = (page: Page): Promise<Watched> =>
  page.evaluate(() => Reflect.get(window, "watched") as Watched);
const plus = (page: Page): Promise<void> => page.getByRole("button", { name: "Scale web up" }).click();
const ending = (page: Page, replicas: number) =>
  page.locator("[data-caption=deployments-done]", { hasText: `${replicas} of ${replicas}` });

test("each effect of a new replica follows its token, and the second one is explained only on request", async ({
  page,
}) => {
  await loadPage(page);
  await watch(page);
  await plus(page);
  await expect(ending(page, 4)).toBeVisible();
  const { log, spoken } = await watched(page);
  const order = [
    /^-write workstation\/kubectl>.*apiserver replicas: 4$/,
    /^-write .*etcd>.*etcd replicas: 4$/,
    /^=stored$/,
    /^-watch .*apiserver>.*controller-manager Deployment$/,
    /^-write .*controller-manager>.*apiserver new Pod$/,
    /^=created$/,
    /^-write .*scheduler>.*apiserver node: worker-\d$/,
    /^=scheduled$/,
    /^-watch .*apiserver>worker-\d\/kubelet web-\w+$/,
    /^-write worker-\d\/kubelet>.*apiserver ready: True$/,
    /^=ready$/,
    /^-watch .*apiserver>worker-\d\/kube-proxy endpoints: 4$/,
  ].map((pattern) => log.findLastIndex((line) => pattern.test(line)));
  expect(order, log.join("\n")).toEqual(order.toSorted((a, b) => a - b));
  expect(order).not.toContain(-1);
  expect([spoken.length, new Set(spoken).size]).toEqual([6, 6]);

  // The scene's captions name the processes of each write and watch event, apart from the tokens.
  const messages = await page.evaluate(() =>
    window.kubarium
      .scene()
      .captions.flatMap(({ path, watch: event }) => [path?.join(">"), `${event?.from}>${event?.to}`]),
  );
  const legs = log.flatMap((line) => /^\+(?:write|watch) (\S+)/.exec(line)?.[1] ?? []);
  expect(legs.filter((leg) => !/etcd|kube-proxy/.test(leg) && !messages.includes(leg))).toEqual([]);

  await plus(page);
  await expect(ending(page, 5)).toBeVisible();
  expect((await watched(page)).spoken).toHaveLength(7);
  await page.locator("[data-action=explain-again]").click();
  await expect(page.locator("[data-caption=deployment-scaled]")).toContainText("from 4 to 5");
  await expect(page.locator("[data-token=write]").first()).toHaveText("replicas: 5");
  await expect(page.locator("[data-reason=pods]")).toHaveText("wants 5, sees 4");
});

test("pause() holds a token and the picture still, and a press or an action ends the flight at once", async ({
  page,
}) => {
  await loadPage(page, "/?present=1");
  await plus(page);
  const token = page.locator("[data-token]").first();
  await token.waitFor({ state: "attached" });
  await page.evaluate(() => window.kubarium.pause());
  await settled(page);
  const picture = () =>
    page.evaluate(() => [
      window.kubarium.scene().time,
      document.querySelector("[data-token]")?.getBoundingClientRect().x,
    ]);
  const before = await picture();
  await page.waitForTimeout(500);
  expect(await picture()).toEqual(before);
  await expect(page.locator('[data-etcd-replicas="3"]')).toHaveCount(3);

  await page.keyboard.press("PageDown");
  await expect(page.locator('[data-etcd-replicas="4"]')).toHaveCount(3);
  await expect(page.locator("[data-token=watch]")).toHaveText("Deployment");
  await page.keyboard.press("z");
  await expect(page.locator("[data-token]")).toHaveCount(0);
  await expect(page.locator('[data-etcd-replicas="3"]')).toHaveCount(3);
});
