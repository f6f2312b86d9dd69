/** Images in a deck: from a drop or a paste to the projector, the files and a class. */
// Covers: app/ui/teach/deck, app/ui/teach/deck-editor, app/ui/teach/export, app/ui/views/slide, app/class
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { strFromU8, unzipSync } from "fflate";
import { startClassServer } from "./fixtures/class-server";
import { newDevice } from "./fixtures/device";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

const DECK = `---
kind: deck
title: Pictures
---

## Diagram

![Two boxes](./img/My Diagram.svg)

## Photo

![A photo](photo.jpg)
![Absent](none.png)
`;
const SVG = `<svg xmlns="http://www.w3.org/2000/svg" width="200" height="100"><script>document.title="ran"</script>
<image href="/linked.png" width="9" height="9"/>
<rect x="20" y="20" width="160" height="60" fill="none" stroke="#000"/></svg>`;

/** Drops or pastes files. `photo` is a JPEG of 4000 × 2000 px that stands upright by its EXIF data. */
function deliver(page: Page, type: "drop" | "paste", files: Readonly<Record<string, string>>): Promise<void> {
  return page.evaluate(
    async ([event, entries]) => {
      const canvas = new OffscreenCanvas(4000, 2000);
      canvas.getContext("2d")?.fillRect(0, 0, 9, 9);
      const jpeg = await canvas.convertToBlob({ type: "image/jpeg" });
      const bytesOf = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], (byte) => parseInt(byte, 16));
      const exif = bytesOf("ffd8ffe100224578696600004d4d002a00000008000101120003000000010006000000000000");
      const parts: Record<string, BlobPart[]> = {
        photo: [exif, jpeg.slice(2)],
        bomb: [bytesOf("89504e470d0a1a0a0000000d494844520000c3500000c3500100000000")],
      };
      const data = new DataTransfer();
      for (const [name, text] of entries) data.items.add(new File(parts[text] ?? [text], name));
      const sent = new Event(event, { bubbles: true, cancelable: true });
      Object.assign(sent, { dataTransfer: data, clipboardData: data });
      document.querySelector(event === "drop" ? "body" : ".cm-content")?.dispatchEvent(sent);
    },
    [type, Object.entries(files)] as const,
  );
}

async function dropDeck(page: Page, address: string): Promise<void> {
  await loadPage(page, address);
  await deliver(page, "drop", { "talk.md": DECK, "my diagram.svg": SVG, "photo.jpg": "photo" });
  await expect(page.locator("[data-deck-problems]")).toHaveText(
    /^Line 13: \(slide 2\) The image “none.png” is missing/,
  );
}

async function download(page: Page): Promise<Buffer> {
  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download", exact: true }).click();
  return readFileSync(await (await saved).path());
}

test("keeps dropped and pasted images through a reload, a zip file and a script", async ({ page }) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await dropDeck(page, "/");
  await page.getByRole("button", { name: "Copy to your decks" }).click();
  await page.locator('[data-deck="own"] [data-deck-moment="1"] button').first().click();
  const photo = page.getByRole("img", { name: "A photo" });
  await expect(photo).toHaveJSProperty("naturalWidth", 960);
  await expect(photo).toHaveJSProperty("naturalHeight", 1920);
  await expect(page.locator("[data-slide-body]")).toContainText("Absent");
  await deliver(page, "paste", { "bomb.png": "bomb", "New one.svg": SVG });
  await expect(page.locator("[data-toast]")).toContainText("50000 × 50000 pixels");
  await expect(page.getByRole("img", { name: "New one" })).toHaveAttribute("src", /^data:image\/png/);
  await page.evaluate(() => window.kubarium.deck.list());

  await page.reload();
  await page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.deck.open(await window.kubarium.deck.save());
  });
  await expect(page.locator("[data-deck-moment] img")).toHaveCount(2);
  const zip = await download(page);
  const files = unzipSync(zip);
  expect(Object.keys(files).slice(1)).toEqual(["img/My Diagram.svg", "New-one.svg", "photo.jpg"]);
  expect(strFromU8(files["New-one.svg"] ?? new Uint8Array())).toBe(SVG);
  await page
    .locator("[data-deck] input[type=file]")
    .setInputFiles({ name: "a.zip", mimeType: "", buffer: zip });
  await expect(page.locator("[data-deck] option:checked")).toHaveText(/\.md$/);
  expect(unzipSync(await download(page))).toEqual(files);
  expect(requests.filter((url) => /linked|none\.png/.test(url))).toEqual([]);
});

test("sends each image once to a device, also to one that joins late", async ({ page, browser }) => {
  const server = await startClassServer();
  const student = await newDevice(browser);
  try {
    const parts: string[] = [];
    student.on("websocket", (socket) =>
      socket.on("framereceived", ({ payload }) => payload.includes("base64") && parts.push(String(payload))),
    );
    await dropDeck(page, server.teacher);
    await page.getByRole("button", { name: "Present the deck" }).click();
    await page.locator('[data-slide-position="1.1"]').waitFor({ state: "attached" });
    await student.goto(server.address);
    for (const [name, key] of [
      ["Two boxes", "PageDown"],
      ["A photo", "PageUp"],
      ["Two boxes", "Shift"],
    ] as const) {
      await expect(student.getByRole("img", { name })).toBeVisible();
      await page.keyboard.press(key);
    }
    expect(parts).toHaveLength(2);
  } finally {
    await student.context().close();
    await server.stop();
  }
});
