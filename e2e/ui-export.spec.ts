/** Exporting steps as pictures, PowerPoint and GIF. */
// Covers: app/ui/teach/deck, app/ui/teach/export, app/ui/views/slide
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { strFromU8, unzipSync } from "fflate";
import { decode, decodeFrames } from "modern-gif";
import { chooseFromMenu } from "./fixtures/menu";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

async function exported(page: Page, format: string): Promise<Uint8Array<ArrayBuffer>> {
  const saved = page.waitForEvent("download");
  await page.getByRole("radio", { name: format }).check();
  await page.locator("[data-export]").getByRole("button", { name: "Export" }).click();
  return new Uint8Array(readFileSync(await (await saved).path()));
}

/** Decodes a PNG, and returns its size and the colour of its first pixel. */
const inspectPng = (page: Page, bytes: Uint8Array | undefined): Promise<string> =>
  page.evaluate(
    async (base64) => {
      const image = await createImageBitmap(
        new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))]),
      );
      const context = new OffscreenCanvas(1, 1).getContext("2d");
      context?.drawImage(image, 0, 0);
      return `${image.width}×${image.height} ${context?.getImageData(0, 0, 1, 1).data.join()}`;
    },
    Buffer.from(bytes ?? []).toString("base64"),
  );

/** The text of each shape on each slide of a PowerPoint file: the title, the caption, and then the labels. */
const textsOf = (parts: Readonly<Record<string, Uint8Array>>): string[][] =>
  Object.entries(parts)
    .filter(([name]) => /^ppt\/slides\/slide\d+\.xml$/.test(name))
    .map(([, xml]) =>
      Array.from(strFromU8(xml).matchAll(/<p:txBody>.*?<\/p:txBody>/gs), ([body]) =>
        body.replaceAll(/<[^>]*>/g, "").trim(),
      ),
    );

const sessionState = (page: Page): Promise<unknown> =>
  page.evaluate(async () => [await window.kubarium.link(), document.documentElement.dataset["theme"]]);

test("exports a scale in Loops in all three formats, and leaves the session as it was", async ({ page }) => {
  test.slow();
  await loadPage(page, "/?view=loops&theme=dark&present=1");
  await page.locator(".loops-user .scaler button").last().click();
  for (const caption of [
    "You scaled",
    "The Deployment controller scales",
    "The ReplicaSet controller creates",
    "The scheduler chose",
  ]) {
    await expect(page.locator("[data-caption]").last()).toContainText(caption);
    await page.keyboard.press("ArrowRight");
  }
  await expect(page.locator("[data-caption]").last()).toContainText("The kubelet on");
  await page.keyboard.press("Escape");
  await page.keyboard.press(".");
  const before = await sessionState(page);

  await chooseFromMenu(page, "share", "Export…");
  await page.getByRole("radio", { name: "Light" }).check();
  await expect(page.locator("[data-export] output")).toHaveText("Selected steps: 5 of 5.", {
    timeout: 90_000,
  });
  await page.getByRole("checkbox", { name: /^3\. The ReplicaSet/ }).uncheck();
  await page.getByRole("checkbox", { name: /^2\. The Deployment/ }).uncheck();

  const pictures = unzipSync(await exported(page, "Pictures"));
  expect(Object.keys(pictures)).toEqual([
    "01-You-scaled-web-from-3-to-4-replicas.png",
    expect.stringMatching(/^02-The-scheduler-chose-worker-.*\.png$/),
    expect.stringMatching(/^03-The-kubelet-on-worker-.*\.png$/),
  ]);
  for (const picture of Object.values(pictures))
    expect(await inspectPng(page, picture)).toBe("1920×1080 255,255,255,255");

  const parts = unzipSync(await exported(page, "PowerPoint"));
  const xmlOf = (name: string): string => strFromU8(parts[name] ?? new Uint8Array());
  expect(textsOf(parts)[0]?.[0]).toMatch(/^Step by step: scale web/);
  expect(textsOf(parts).map(([, caption]) => caption)).toEqual([
    "You scaled web from 3 to 4 replicas.",
    expect.stringMatching(/^The scheduler chose .*It writes the binding/),
    expect.stringMatching(/^The kubelet on/),
  ]);
  expect(xmlOf("ppt/presentation.xml")).toContain('<p:sldSz cx="12192000" cy="6858000"');
  expect(xmlOf("ppt/slides/slide1.xml")).toMatch(/descr="Diagram [^"]*You scaled web/);
  const media = Object.keys(parts).filter((name) => /^ppt\/media\/.*\.png$/.test(name));
  // Without their captions, the pictures differ only if each shows its own step.
  expect(new Set(media.map((name) => parts[name]?.length)).size).toBe(3);
  expect(await inspectPng(page, parts[media[0] ?? ""])).toBe("1848×762 255,255,255,255");

  const animation = await exported(page, "Animation");
  expect(decode(animation)).toMatchObject({ width: 1280, height: 720, looped: true });
  const frames = decodeFrames(animation);
  expect(new Set(frames.map(({ data }) => data.reduce((sum, value) => sum + value))).size).toBe(3);
  expect(frames.map(({ delay }) => delay >= 2500)).toEqual([true, true, true]);

  await page.keyboard.press("Escape");
  await expect(page.locator("[data-export], iframe")).toHaveCount(0);
  expect(await sessionState(page)).toEqual(before);
});

test("exports the steps that a clicker shows, of a moment with a question and of a kept tour", async ({
  page,
}) => {
  test.slow();
  await page.goto("/?lecture");
  const bar = page.locator("[data-moment]");
  await bar.waitFor({ state: "attached" });
  await page.evaluate(async () => {
    const { deck } = window.kubarium;
    // Saving as JSON runs each slide's moves, so keep only the first that asks a question.
    const [head = "", ...sections] = (await deck.save({ format: "markdown" })).split(/^(?=## )/m);
    await deck.open(head + sections.find((section) => section.includes("```question")));
    // The page has just written this file.
    const file = JSON.parse(await deck.save()) as { moments: { question?: object; view: object }[] };
    const asking = file.moments.find(({ question }) => question);
    const still = { plays: undefined, question: undefined, text: undefined, stepBody: undefined };
    const tour = { ...asking, ...still, title: "A tour", view: { tour: { stop: 6 } } };
    await deck.open(JSON.stringify({ ...file, moments: [asking, tour] }));
    await deck.show(0);
  });
  await page.locator("[data-deck] > header button").click();
  await page.evaluate(() => window.kubarium.deck.keep("Not part of the presented deck"));
  await bar.getByRole("button", { name: "Export…" }).click();
  await expect(page.locator("[data-export] output")).toContainText("Selected", { timeout: 120_000 });
  const slides = textsOf(unzipSync(await exported(page, "PowerPoint")));
  expect(slides.flat()).toContainEqual(expect.stringMatching(/^✓ [A-D] +\S/));
  expect(slides.filter(([title]) => title === "A tour").length).toBeGreaterThan(1);

  await page.keyboard.press("Escape");
  const shownText = (): Promise<string[]> =>
    page.locator("[data-slide-title], [data-slide-caption] > p, [data-slide-body] p").allTextContents();
  for (const [title, caption] of slides) {
    const expected = `${title}${caption}`.replaceAll("&apos;", "'").replaceAll("&quot;", '"');
    await expect.poll(async () => (await shownText()).join("")).toBe(expected);
    await page.keyboard.press("PageDown");
  }
});

const HANDOUT_DECK = `---
format: 1
kind: deck
title: Self-healing
cluster: { masters: 1, workers: 2 }
---

## Today

- Controllers <b>compare</b>

~~~say
Ask about thermostats.
~~~

## Damaged

~~~session
AAAA
~~~

## A pod is deleted

show: loops
yaml: deployment/web replicas

~~~question
How many pods run afterwards?

- [ ] Two
- [x] Three
~~~

~~~do
delete a pod of web
wait 5 s
~~~

~~~steps
- start
  The Deployment asks for three replicas.
- same show=text
  Count the pods.
- pods-created
- end
  Three pods run again.
  $ kubectl get deployments
  mark: 3/3
~~~

The ReplicaSet replaces it.
`;

test("prints a deck's handout with and without answers, and names a slide that fails", async ({ page }) => {
  await page.goto("/?lecture&handout");
  const dialog = page.locator("[data-export]");
  await expect(dialog.getByRole("radio", { name: "Handout" })).toBeChecked();
  await expect(dialog.locator("output")).toContainText("Rendering slide");
  await expect(page).not.toHaveURL(/handout/);
  await dialog.getByRole("radio", { name: "Open tour" }).check();
  await page.evaluate((text) => window.kubarium.deck.open(text), HANDOUT_DECK);
  await dialog.getByRole("radio", { name: "Deck" }).check();
  await expect(dialog.locator("output")).toHaveText("Selected slides: 2 of 2.");
  await expect(dialog.locator("[data-export-failure]")).toContainText("Slide 2, “Damaged”, is left out.");
  await expect(dialog).not.toContainText("too late");

  const paper = await page.context().newPage();
  await page.bringToFront();
  await paper.setContent(strFromU8(await exported(page, "Handout")));
  await expect(paper.locator("main")).toContainText(
    /Controllers <b>compare<\/b>.*asks for three.*☑ B\. Three.*ReplicaSet controller.*run again.*replaces it.*Damaged/s,
  );
  await expect(paper.locator("main")).not.toContainText("thermostats");
  await expect(paper.locator("span > mark")).toHaveText("3/3");
  await expect(paper.getByRole("img")).toHaveJSProperty("naturalWidth", 1848);
  expect(String(await paper.pdf({ format: "Letter" })).match(/\/Type \/Page\b/g)).toHaveLength(1);
  await dialog.getByRole("checkbox", { name: "Speaker notes" }).check();
  await paper.setContent(strFromU8(await exported(page, "Handout")));
  await expect(paper.locator("aside")).toHaveText("Speaker notes: Ask about thermostats.");
  await expect(dialog.locator("output")).toContainText("Exported as kubarium-Self-healing-handout.html");

  const printed = page.evaluate(
    () =>
      new Promise((resolve) => {
        const replacePrint = ({ target }: Event): void => {
          const frame = target instanceof HTMLIFrameElement && target.contentWindow;
          if (frame)
            frame.print = () => resolve(frame.document.querySelector("section + section")?.textContent);
        };
        document.addEventListener("load", replacePrint, true);
      }),
  );
  await dialog.getByRole("checkbox", { name: "Answers" }).uncheck();
  await dialog.getByRole("button", { name: "Print…" }).click();
  expect(await printed).toMatch(
    /asks for three replicas\..*replicas: 3\s*How many pods run afterwards\?☐ A\. Two☐ B\. Three$/s,
  );
});
