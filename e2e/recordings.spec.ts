/** Slides are drawn from recordings: on the projector, in figures and on a class's phones. */
// Covers: app/class, app/worker, app/ui/core/session, app/ui/teach/classroom, app/ui/teach/deck, app/ui/views
import { expect, type Browser, type Page } from "@playwright/test";
import { natsServerPath } from "../.ci/nats.mjs";
import { startClassServer, withNats } from "./fixtures/class-server";
import { loadPage, presentDeck, settled } from "./fixtures/page";
import { skipPainting } from "./fixtures/painting";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/unpainted";

const PHONE = { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true };

const DECK = `---
format: 1
kind: deck
cluster: {masters: 1, workers: 2}
---

## Title

Only words.

## Files

~~~setup
$ cat > long.yaml <<EOF
${Array.from({ length: 70 }, (_, at) => `key${at + 1}: value`).join("\n")}
EOF
~~~

~~~steps
- start
  Two pages.
  $ cat long.yaml
~~~
`;

/** @returns a function that counts the simulation workers that the page has started since */
function countWorkers(page: Page): () => number {
  let count = 0;
  page.on("worker", () => count++);
  return () => count;
}

/** The step, and the pods that are drawn. */
const pictureOf = (page: Page): Promise<unknown> =>
  page.evaluate(() => {
    const pods = [...document.querySelectorAll<HTMLElement>(".work [data-pod]")];
    return {
      position: document.querySelector<HTMLElement>("[data-slide-position]")?.dataset["slidePosition"],
      title: document.querySelector("[data-slide-title]")?.textContent,
      pods: [...new Set(pods.map(({ dataset }) => dataset["pod"] ?? ""))].toSorted(),
      isLoading: document.querySelector(".work .loading") !== null,
    };
  });

async function expectSamePicture(teacher: Page, phones: readonly Page[]): Promise<void> {
  await settled(teacher);
  for (const phone of phones) await expect.poll(() => pictureOf(phone)).toEqual(await pictureOf(teacher));
}

async function withPhones(
  browser: Browser,
  count: number,
  play: (teacher: string, phones: readonly [Page, ...Page[]], workers: () => number) => Promise<void>,
): Promise<void> {
  const server = await startClassServer();
  const phones: [Page, ...Page[]] = [await browser.newPage(PHONE)];
  while (phones.length < count) phones.push(await browser.newPage(PHONE));
  try {
    const counters = phones.map(countWorkers);
    for (const phone of phones) {
      await phone.addInitScript(skipPainting);
      await phone.goto(server.address);
    }
    await play(server.teacher, phones, () => counters.reduce((sum, workers) => sum + workers(), 0));
  } finally {
    for (const phone of phones) await phone.close();
    await server.stop();
  }
}

async function jump(page: Page, slide: number): Promise<void> {
  await page.keyboard.type(`${slide}\n`);
  await page.locator(`[data-moment="${slide - 1}"]`).waitFor({ state: "attached" });
  await settled(page);
}

async function voteAndAnswer(page: Page, phones: readonly Page[]): Promise<void> {
  const pressUntil = async (state: string): Promise<void> => {
    while ((await page.locator(`[data-question-state=${state}]`).count()) === 0) {
      await page.keyboard.press("PageDown");
      await expectSamePicture(page, phones);
    }
  };
  await pressUntil("asked");
  for (const phone of phones) await phone.locator("[data-slide-answer='0']").getByRole("button").tap();
  await page.getByRole("button", { name: `Show the answers (${phones.length})` }).waitFor();
  await pressUntil("answered");
  for (const screen of [page, ...phones])
    await expect(screen.locator("[data-votes]").first()).toContainText(String(phones.length));
}

for (const count of [1, 3])
  test(
    `${count} phones simulate nothing until the teacher acts`,
    soakUnless(count === 1),
    async ({ browser, page }) => {
      await withPhones(browser, count, async (teacher, phones, workers) => {
        const slow = phones[2] && (await phones[2].context().newCDPSession(phones[2]));
        await slow?.send("Emulation.setCPUThrottlingRate", { rate: 4 });
        await loadPage(page, teacher.replace("/#", "/?lecture&slide=9#"));
        await voteAndAnswer(page, phones);
        if (count > 1) {
          await jump(page, 12);
          await voteAndAnswer(page, phones);
        }
        await jump(page, 7);
        await expectSamePicture(page, phones);

        await page.keyboard.press("Shift+R");
        await expect(page.locator("[data-replay-editor] .cm-content")).toBeFocused();
        await page.keyboard.type("4");
        await page.keyboard.press("Control+Enter");
        for (const screen of [page, ...phones])
          await expect(screen.locator("[data-slide-changes]")).toContainText("4");
        await page.keyboard.press("PageDown");
        await expectSamePicture(page, phones);
        expect(workers()).toBe(0);

        await jump(page, 12);
        await page.evaluate(async () => {
          await window.kubarium.run({ type: "power-off", host: "worker-1" });
          await window.kubarium.runUntil(window.kubarium.scene().time + 400e6);
        });
        await expectSamePicture(page, phones);
        expect(workers()).toBe(count);
        await page.keyboard.press("z");
        await expect(page.locator("[data-control=undo]")).toHaveCount(0);
        await expectSamePicture(page, phones);
        for (const phone of phones) await expect(phone.getByText("out of sync")).toHaveCount(0);
      });
    },
  );

test("an own deck, its paging and Show the picture reach a phone over NATS", async ({ browser, page }) => {
  test.skip(natsServerPath() === undefined, "there is no nats-server");
  await withNats(async (nats) => {
    const server = await startClassServer("--nats", nats);
    const phone = await browser.newPage(PHONE);
    try {
      await presentDeck(page, DECK, server.teacher);
      const workers = countWorkers(phone);
      await phone.goto(server.address);
      await expect(phone.getByText("Only words.")).toBeVisible();
      await page.keyboard.press("PageDown");
      await expect(phone.getByText("key1:")).toBeInViewport();
      await page.locator("[data-more-lines]").first().click();
      const secondPage = page.locator("[data-code-page]").nth(1);
      const firstLine = await secondPage.locator("[data-line]").first().innerText();
      await expect(phone.getByText(firstLine.trim())).toBeInViewport();
      await expect(phone.getByText("key1:")).not.toBeInViewport();

      await expect(phone.locator("[data-replaces-picture]")).toBeVisible();
      await page.locator("[data-picture-toggle]").press("Enter");
      await expect(phone.locator("[data-replaces-picture]")).toHaveCount(0);
      await expect(phone.locator("[data-pod]").first()).toBeVisible();
      expect(workers()).toBe(0);
    } finally {
      await phone.close();
      await server.stop();
    }
  });
});

test("a text step and a stored slide need no worker, and a damaged one is recorded again", async ({
  page,
}) => {
  const presentWithoutWorker = async (): Promise<void> => {
    await loadPage(page);
    await page.evaluate((text) => window.kubarium.deck.open(text), DECK);
    await page.evaluate(() => {
      const { prototype } = Worker;
      const post = Reflect.get(prototype, "postMessage");
      prototype.postMessage = function (message: { readonly request?: { readonly t: string } }): void {
        if (!/^(?:init|open)$/.test(message.request?.t ?? "")) Reflect.apply(post, this, [message]);
        else this.terminate();
      };
    });
    await page.getByRole("button", { name: "Present the deck" }).click();
    await expect(page.locator("[data-slide-body]")).toContainText("Only words.");
  };
  await presentWithoutWorker();
  await presentDeck(page, DECK);
  await page.locator("[data-next-ready]").waitFor({ state: "attached" });

  await presentWithoutWorker();
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-slide-code]").getByText("key1:")).toBeVisible();

  await page.evaluate(async () => {
    const opening = indexedDB.open("kubarium-recordings");
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const transaction = opening.result.transaction("recordings", "readwrite");
    const cursors = transaction.objectStore("recordings").openCursor();
    cursors.onsuccess = () => {
      const { result: cursor } = cursors;
      if (typeof cursor?.value === "string") cursor.update(cursor.value.replaceAll("key1:", "wrong:"));
      cursor?.continue();
    };
    await new Promise((resolve) => (transaction.oncomplete = resolve));
  });
  await presentDeck(page, DECK);
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-slide-code]").getByText("key1:")).toBeVisible();
});

test("an article's figures step without a worker, until a button is pressed", async ({ page }) => {
  const workers = countWorkers(page);
  await page.goto("/article.html");
  for (const slot of (await page.locator("[data-figure-address]").all()).slice(0, 5)) {
    await slot.scrollIntoViewIfNeeded();
    const figure = slot.frameLocator("iframe");
    await expect(figure.locator("[data-figure-state=ready]")).toBeVisible();
    for (let press = 0; press < 4; press++) {
      await figure.locator("body").press("ArrowRight");
      await figure.locator("body").evaluate(() => window.kubarium.settled());
    }
  }
  expect(workers()).toBe(0);
  const scaling = page.locator("#scaling [data-figure-address]");
  await scaling.scrollIntoViewIfNeeded();
  await scaling.frameLocator("iframe").getByRole("button", { name: "Scale to 4" }).click();
  await expect(scaling.frameLocator("iframe").locator("[data-pod^='default/web']")).toHaveCount(4);
  expect(workers()).toBe(1);
});
