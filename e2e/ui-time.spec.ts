/** The timeline: viewing the past changes nothing, and acting in the past starts a new branch. */
// Covers: app/ui/panels/story-list, app/ui/panels/timeline, app/ui/views/compare-branches
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import type { Locator, Page } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { onHost, open, runFor, SECOND, settled } from "./fixtures/page";
import { test } from "./fixtures/tab";

test.use({ withStandby: true });

const track = (page: Page): Locator => page.getByRole("slider", { name: "Timeline" });
const past = (page: Page): Locator => page.locator("[data-past]");
const now = (page: Page): Promise<number> => page.evaluate(() => window.kubarium.scene().time);
const hash = (page: Page): Promise<string> =>
  page.evaluate(() => window.kubarium.history().then((answer) => answer.hash));

/** The state of all machines and pods as the stage shows it. */
const stage = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll<HTMLElement>("section[data-host], [data-pod]")].map((element) => {
      const { host, pod, believed, actual, fill } = element.dataset;
      return [host, pod, believed, actual, fill, element.closest("section")?.dataset["host"]].join(" ");
    }),
  );

/** The screen position of a time on the timeline, computed from its ARIA attributes. */
async function pointOf(page: Page, time: number): Promise<{ x: number; y: number }> {
  const box = await track(page).boundingBox();
  const elapsed = (time - (await page.evaluate(() => window.kubarium.scene().openedAt))) / SECOND;
  const end = Number(await track(page).getAttribute("aria-valuemax"));
  let span = 120;
  while (span < end * 1.15) span *= 2;
  return {
    x: (box?.x ?? 0) + ((box?.width ?? 0) * elapsed) / span,
    y: (box?.y ?? 0) + (box?.height ?? 0) / 2,
  };
}

test("acting before an earlier power-off creates a branch, and both branches can be opened", async ({
  page,
}) => {
  await open(page);
  await runFor(page, 2);
  await onHost(page, "worker-2", /Power off/);
  await runFor(page, 60);
  const killed = { stage: await stage(page), hash: await hash(page) };

  // Rewind to just before the power-off, and perform a different action there.
  await track(page).press("PageDown");
  await expect(past(page)).toContainText("Looking back");
  await expect(page.locator("section[data-host=worker-2]")).toHaveAttribute("data-actual", "on");
  await onHost(page, "worker-3", /Power off/);
  await expect(past(page)).toBeHidden();
  await runFor(page, 60);
  const other = { stage: await stage(page), hash: await hash(page) };
  expect(other.stage).not.toEqual(killed.stage);

  const switchTo = async (name: string): Promise<void> => {
    await page.getByRole("button", { name: /^Branches/ }).click();
    await page
      .getByRole("dialog")
      .getByRole("button", { name: `Switch to “${name}”` })
      .click();
    await expect(page.getByRole("dialog")).toBeHidden();
  };
  await switchTo("power off worker-2");
  await expect.poll(() => stage(page)).toEqual(killed.stage);
  expect(await hash(page)).toBe(killed.hash);
  await switchTo("power off worker-3");
  await expect.poll(() => stage(page)).toEqual(other.stage);
  expect(await hash(page)).toBe(other.hash);
});

test("dragging along the timeline shows the state at each instant", async ({ page }) => {
  await open(page);
  const seen: { time: number; stage: string[] }[] = [];
  const commands = [
    { type: "power-off", host: "worker-1" },
    { type: "add-worker" },
    { type: "power-on", host: "worker-1" },
  ] as const;
  for (const command of commands) {
    await page.evaluate((one) => window.kubarium.run(one), command);
    await runFor(page, 60);
    // Pick a time at which the state is stable, because one pixel of the timeline is half a second.
    seen.push({ time: (await now(page)) + 2 * SECOND, stage: await stage(page) });
    await runFor(page, 4);
  }
  const end = await hash(page);
  const first = await pointOf(page, seen[0]?.time ?? 0);
  await page.mouse.move(first.x, first.y);
  await page.mouse.down();
  for (const { time, stage: then } of [...seen, ...seen.toReversed()].slice(0, -1)) {
    const { x, y } = await pointOf(page, time);
    await page.mouse.move(x, y, { steps: 4 });
    await expect.poll(() => stage(page)).toEqual(then);
  }
  await page.mouse.up();
  await expect(past(page)).toBeVisible();
  // Viewing the past has not changed the history.
  expect(await hash(page)).toBe(end);
  await past(page).getByRole("button").click();
  await expect.poll(() => stage(page)).toEqual(seen.at(-1)?.stage);
});

test("Undo works during playback, and the buttons keep working", async ({ page }) => {
  await open(page);
  const wanted = (): Promise<number | undefined> =>
    page.evaluate(() => window.kubarium.scene().workloads["Deployment/default/web"]?.want);
  const more = page.getByRole("button", { name: "Scale web up" });
  await page.keyboard.press("Space");
  await more.click();
  await page
    .locator("footer")
    .getByRole("button", { name: /^Undo: / })
    .click();
  for (const want of [4, 5]) {
    await more.click();
    await expect.poll(wanted).toBe(want);
  }
  await page.keyboard.press("z");
  await expect.poll(wanted).toBe(4);
  await page.keyboard.press("Home");
  await expect.poll(wanted).toBe(3);
  const from = await now(page);
  await page.keyboard.press("Space");
  await expect.poll(() => now(page)).toBeGreaterThan(from + 5 * SECOND);
  await more.click();
  await expect.poll(wanted).toBe(4);
});

test("window.kubarium saves, opens and lists histories, and invalid text changes nothing", async ({
  page,
}) => {
  await open(page);
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-3" }));
  await runFor(page, 5);
  const before = await hash(page);
  const text = await page.evaluate(() => window.kubarium.save());
  for (const bad of ["", "{", '{"version":3}', text.slice(0, -9), text.replace("power-off", "explode")]) {
    const said = await page.evaluate((one) => window.kubarium.open(one).then(String, String), bad);
    expect(said).toMatch(/^Error: /);
  }
  expect(await hash(page)).toBe(before);

  const opened = await page.evaluate(() => window.kubarium.scene().openedAt);
  const scene = await page.evaluate((time) => window.kubarium.goTo(time), opened);
  expect(scene.time).toBe(opened);
  await expect(past(page)).toBeVisible();
  await page.evaluate(() => window.kubarium.restart());
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  expect(await page.evaluate(() => window.kubarium.branches().then((all) => all.branches.length))).toBe(2);

  await page.evaluate((one) => window.kubarium.open(one), text);
  expect(await hash(page)).toBe(before);
  expect(await page.evaluate(() => window.kubarium.save())).toBe(text);
});

test("opens a version 1 history, and reports the time at which its replay diverges", async ({ page }) => {
  await open(page);
  const text = readFileSync("src/cluster/testdata/history-1.json", "utf8");
  await page.evaluate((one) => window.kubarium.open(one), text);
  const { history } = await page.evaluate(() => window.kubarium.history());
  expect(history.entries).toHaveLength(JSON.parse(text).history.entries.length);
  const note =
    /This session comes from another version of Kubarium\. The replay differs from \d\d:\d\d\.\d on/;
  await expect(page.getByText(note).first()).toBeVisible();
  await page.getByRole("button", { name: "Timeline" }).click();
  await expect(page.getByRole("region", { name: "Timeline" })).toContainText(note);
});

test("compares two branches side by side, and shows their differences", async ({ page }) => {
  await open(page);
  for (const host of ["worker-2", "master-3"]) {
    await page.evaluate((one) => window.kubarium.run({ type: "power-off", host: one }), host);
    // 60 s is enough to detect a failed worker, but not a leading master: a new leader restarts the grace period.
    await runFor(page, 60);
    if (host === "worker-2") await page.evaluate(() => window.kubarium.undo());
  }
  const end = await hash(page);
  await page.getByRole("button", { name: /^Branches/ }).click();
  await page.getByRole("button", { name: "Compare with “power off worker-2”" }).click();
  const [here, there] = [page.locator(".half").first(), page.locator(".half").last()];
  await expect(here.locator('[data-host="master-3"]')).toHaveAttribute("data-actual", "off");
  await expect(there.locator('[data-host="worker-2"]')).toHaveAttribute("data-actual", "off");
  await expect(there.locator('[data-host="worker-2"] [data-outage]')).toHaveText("no power");
  await expect(there.locator('[data-host="master-3"]')).toHaveAttribute("data-actual", "on");
  await expect(page.getByRole("row", { name: /^nodes ready/ })).toContainText("5/6");
  const top = async (half: Locator) => (await half.locator("[data-host]").first().boundingBox())?.y;
  expect(await top(here)).toBe(await top(there));
  expect(await faults(page, "[data-compare]")).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(here).toBeHidden();
  expect(await hash(page)).toBe(end);
});

test("after Undo, dragging the knob stays on the branch, and the other branch's line switches", async ({
  page,
}) => {
  await open(page);
  await runFor(page, 20);
  await onHost(page, "worker-2", /Power off/);
  await runFor(page, 40);
  await page.locator("[data-control=undo]").click();
  const line = page.locator(".track button");
  await line.waitFor();
  const current = (): Promise<number> =>
    page.evaluate(async () => (await window.kubarium.branches()).current);
  const before = await current();
  const knob = await pointOf(page, await now(page));
  for (const offset of [-4, 0, 4]) {
    await page.mouse.move(knob.x + 2, knob.y + offset);
    await page.mouse.down();
    await page.mouse.move(knob.x + 40, knob.y + offset, { steps: 2 });
    await page.mouse.up();
    await settled(page);
    expect(await current()).toBe(before);
  }
  const box = (await line.boundingBox())!;
  await page.mouse.click(box.x + box.width / 2, box.y + box.height - 1);
  await expect.poll(current).not.toBe(before);
});
