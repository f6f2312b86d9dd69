import { strToU8, zipSync } from "fflate";
import { expect, it } from "vitest";
import { findDeckFiles } from "./deck-files";
import { readImageHeader } from "./image-header";

const DECK = "---\nkind: deck\n---\n## A\n![](img/a.png)";
const picked = (files: Record<string, BlobPart>) =>
  Object.entries(files).map(([path, content]) => ({ path, file: new File([content], path) }));
const zipOf = (files: Record<string, string>): Uint8Array<ArrayBuffer> =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])), {
    level: 0,
  });

it("finds a deck in a folder or a zip file, with paths from the deck", async () => {
  const files = { "__MACOSX/._t.md": "", "t/README.md": "![](x)", "t/t.md": DECK, "t/img/a.png": "" };
  for (const chosen of [picked(files), picked({ download: zipOf(files) })]) {
    const { file, assets } = (await findDeckFiles(chosen, false)) ?? {};
    expect(file).toEqual({ name: "t.md", content: DECK });
    expect(assets?.map(({ path }) => path)).toEqual(["README.md", "img/a.png"]);
  }
});

it("leaves other files alone, and takes images only for an open panel", async () => {
  const repository = { "r/README.md": "![](a.png)", "r/a.png": "", "r/web.yaml": "kind: Service" };
  const image = picked({ drawing: "<svg/>" });
  for (const chosen of [picked(repository), picked({ "r.zip": zipOf(repository) }), image])
    expect(await findDeckFiles(chosen, false)).toBeUndefined();
  expect((await findDeckFiles(image, true))?.assets).toHaveLength(1);
});

it.each([
  { "r/docs/t.md": DECK, "r/docs/img/a.png": "" },
  { "r/t.md": DECK.replace("img/", "https://example.org/"), "r/a.png": "" },
])("leaves a repository of manifests that also has a deck: %j", async (files) => {
  const repository = { ...files, "r/k8s/web.yaml": "kind: Service" };
  for (const chosen of [picked(repository), picked({ "r.zip": zipOf(repository) })])
    expect(await findDeckFiles(chosen, false)).toBeUndefined();
});

it("reports a damaged zip file", async () => {
  const zip = zipOf({ "t.md": DECK, "a.png": "" }).fill(0x41, 40, 42);
  await expect(findDeckFiles(picked({ "t.zip": zip }), false)).rejects.toThrow("damaged");
});

it.each([
  ["89504e470d0a1a0a0000000d494844520000c35000000002", "png", 50_000, 2],
  ["ffd8ffe10006ffc00000ffffc2001108012c0190", "jpeg", 400, 300],
  ["524946460000000057454250565038580a00000000000000ff0000010000", "webp", 256, 2],
  ["5249464600000000574542505650384c000000002f09400100", "webp", 10, 6],
  ["52494646000000005745425056503820000000000000009d012a0a000600", "webp", 10, 6],
])("reads the size in the header %s", (hex, type, width, height) => {
  expect(readImageHeader(Buffer.from(hex, "hex"))).toEqual({ type: `image/${type}`, width, height });
});

it("recognizes an SVG after its prolog, but not within HTML", () => {
  const prolog = '\uFEFF<?xml version="1.0"?><!-- <a> --><!DOCTYPE svg [<!ENTITY a "b">]>\n';
  expect(readImageHeader(strToU8(`${prolog}<svg>`))).toEqual({ type: "image/svg+xml" });
  expect(readImageHeader(strToU8("<!doctype html><html><svg>"))).toBeUndefined();
});
