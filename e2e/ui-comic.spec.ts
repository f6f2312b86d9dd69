/** In three stories and four lessons, each caption and its picture are legible from the back row and not clipped. */
// Covers: app/ui/views/caption, app/ui/views/machines
// Sweeps: app/ui/views/caption
import { expect } from "@playwright/test";
import type { Locator, Page } from "@playwright/test";
import type { CaptionView } from "../src/app/worker/protocol/protocol";
import { fakeWorker } from "./fixtures/fake-worker";
import { BEAT, CLOCK, makeScene } from "./fixtures/scene";
import { soakUnless, TIERS } from "./fixtures/soak";
import { test } from "./fixtures/tab";
import { places, unseen } from "./fixtures/visibility";
import { loadPage, settled } from "./fixtures/page";

const told = (page: Page, key: string): Locator => page.locator(`[data-caption="${key}"]`);

interface Story {
  readonly begin: (page: Page) => Promise<unknown>;
  readonly beats: readonly string[];
  readonly end?: (page: Page) => Promise<void>;
}

/** Worker failure is covered in `ui-beats.spec.ts`. */
const STORIES: Readonly<Record<string, Story>> = {
  "a leader fails": {
    begin: (page: Page) =>
      page.evaluate(() => {
        const hosts = Object.values(window.kubarium.scene()?.hosts ?? {});
        const host = hosts.find(({ etcd }) => etcd?.role === "leader")?.id ?? "";
        return window.kubarium.run({ type: "power-off", host });
      }),
    beats: ["power-lost", "etcd-leads", "leases-taken"],
  },
  "etcd loses quorum": {
    begin: async (page: Page) => {
      for (const host of ["master-1", "master-2"])
        await page.evaluate((one) => window.kubarium.run({ type: "power-off", host: one }), host);
      await expect(told(page, "quorum-lost")).toContainText("1 of 3 members is up");
    },
    beats: ["quorum-lost"],
    end: async (page: Page) => {
      await page.getByRole("button", { name: "Power on: master-1" }).click();
      await expect(told(page, "quorum-back")).toBeVisible();
    },
  },
  "an image does not exist": {
    begin: async (page: Page) => {
      await page.keyboard.press("`");
      await page.keyboard.type("kubectl set image deployment web web=nothing:9");
      await page.keyboard.press("Enter");
    },
    beats: ["deployment-image", "pods-waiting"],
  },
};

interface ShownCaption {
  readonly key: string;
  readonly said: string;
}

/** Waits for the next caption. */
async function nextAfter(page: Page, { said: before }: ShownCaption): Promise<ShownCaption> {
  const told = await page.waitForFunction((last) => {
    const caption = document.querySelector<HTMLElement>("#stage .caption");
    const said = caption?.querySelector(".message")?.textContent ?? "";
    const key = caption?.dataset["caption"] ?? "";
    return key !== "" && said !== "" && said !== last ? { key, said } : null;
  }, before);
  return (await told.jsonValue()) ?? { key: "", said: "" };
}

for (const [name, { begin, beats, end }] of Object.entries(STORIES)) {
  test(`captions are legible when presenting: ${name}`, soakUnless(end !== undefined), async ({ page }) => {
    await loadPage(page, "/?present=1&theme=light");
    expect(await unseen(page)).toEqual([]);
    await begin(page);
    const wanted = new Set(beats);
    let first: readonly string[] | undefined;
    for (let now: ShownCaption = { key: "", said: "" }; wanted.size > 0;) {
      now = await nextAfter(page, now);
      expect(await unseen(page), now.said).toEqual([]);
      expect(await places(page), now.said).toEqual((first ??= await places(page)));
      wanted.delete(now.key);
      // Advance to the next caption.
      await page.keyboard.press("PageDown");
    }
    await end?.(page);
  });
}

/** The first task of each lesson, and the button that performs it. */
const FIRST_TASKS = [
  ["01-want-three-have-three", '[data-pod^="default/web-"]', "Delete pod"],
  ["03-who-told-whom", "", "Type it"],
  ["16-five-minutes-of-nothing", "", "Power button of worker-2"],
  ["21-two-of-three-masters-die", "", "Power button of master-1"],
] as const;

/** One in each view. */
const SAMPLE_LESSONS = new Set(["03-who-told-whom", "16-five-minutes-of-nothing"]);

for (const [lesson, thing, button] of FIRST_TASKS) {
  test(
    `lesson ${lesson} fits without scrolling`,
    soakUnless(SAMPLE_LESSONS.has(lesson)),
    async ({ page }) => {
      await page.goto(`/?present=1&lesson=${lesson}`);
      const panel = page.locator(".lesson");
      await panel.getByRole("radio").first().check();
      await panel.getByRole("button", { name: "Submit guess" }).click();
      if (thing !== "") await page.locator(thing).first().click();
      await expect(page.getByRole("button", { name: button, exact: true }).first()).toBeInViewport({
        ratio: 1,
      });
      for (const goal of await panel.locator("[data-check]").all())
        await expect(goal).toBeInViewport({ ratio: 1 });
      await settled(page);
      // This lesson shows Loops, whereas `unseen` checks the cards of Machines.
      if (lesson === "03-who-told-whom")
        await expect(page.locator(".loops-board [data-host=worker-3]")).toBeInViewport({ ratio: 1 });
      else expect(await unseen(page)).toEqual([]);
    },
  );
}

const LEADERS = ["kube-controller-manager", "kube-scheduler", "cloud-controller-manager"];
/** Sample captions: the greeting, two lines with a subtitle, and an overlong one. */
const SENTENCES: Readonly<Record<string, CaptionView | null>> = {
  greeting: null,
  long: { ...BEAT, key: "leases-taken", values: { hosts: ["master-2", "master-1"], processes: LEADERS } },
  endless: { ...BEAT, key: "you-typed", values: { line: `echo ${"word ".repeat(60)}${"W".repeat(200)}` } },
};
const SCREENS = [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
  { width: 1024, height: 768 },
  { width: 768, height: 1024 },
] as const;

test("a caption's cause is whole at every width", async ({ page }) => {
  const message = `${"The first words say little. ".repeat(5)}The cause comes last`;
  const beat: CaptionView = {
    ...BEAT,
    key: "pods-waiting",
    values: { pods: ["web-x7k2p"], reason: "RunContainerError", message },
  };
  const clock = { ...CLOCK, playing: false, canUndo: false, marks: [] };
  await fakeWorker(page, { scene: { ...makeScene(), beat }, clock, messages: [] });
  await loadPage(page, "/");
  for (const width of [1366, 1180, 1024, 768]) {
    await page.setViewportSize({ width, height: 768 });
    const detail = page.locator("#stage .caption .cause");
    await expect(detail).toBeInViewport({ ratio: 0.97 });
    const box = page.locator("#stage .caption-lines");
    expect(await box.evaluate((lines) => lines.scrollWidth - lines.clientWidth)).toBe(0);
  }
});

for (const address of ["present=1&lesson=01-want-three-have-three", "lang=de"])
  for (const tier of TIERS) {
    test(
      `no caption covers a machine with ?${address}: ${tier.name}`,
      soakUnless(tier.isSample && address === "lang=de"),
      async ({ page }) => {
        const lies = async (): Promise<readonly string[]> =>
          (await unseen(page)).filter((what) => !what.endsWith("is small"));
        const worker = page.locator("section[data-host=worker-3]");
        for (const [index, [name, beat]] of Object.entries(SENTENCES).entries()) {
          const clock = { ...CLOCK, playing: false, canUndo: false, marks: [] };
          await fakeWorker(page, { scene: { ...makeScene(), beat }, clock, messages: [] });
          // The sample has each caption and each screen at least once.
          for (const screen of SCREENS.filter((_, at) => (at % 3 === index) === tier.isSample)) {
            await page.setViewportSize(screen);
            await loadPage(page, `/?${address}`);
            const said = page.locator("#stage .caption-lines");
            // The box of a clamped caption may exceed its frame by a fraction of a pixel.
            await expect(said).toBeInViewport({ ratio: 0.99 });
            await expect(worker).toBeVisible();
            await expect.poll(lies, `${name} at ${screen.width}`).toEqual([]);
            if (name === "endless") continue;
            // A clipped caption would overflow by a whole line. Poll, because the greeting is replaced when the lesson
            // loads.
            const overflow = (): Promise<number> => said.evaluate((p) => p.scrollHeight / p.clientHeight);
            await expect.poll(overflow, `${name} at ${screen.width} is whole`).toBeLessThan(1.25);
          }
        }
      },
    );
  }
