import { afterEach, expect, it, vi } from "vitest";
import { encodeSlides, exportFileName } from "./encode";
import type { GifFrame } from "./gif.worker";
import type { Slide } from "./types";

afterEach(() => void vi.unstubAllGlobals());

/** Responds with the frames' delays in place of a GIF. */
class DelayWorker extends EventTarget {
  readonly terminate = vi.fn();

  postMessage(frames: readonly GifFrame[]): void {
    const data = new Blob([JSON.stringify(frames.map(({ delay }) => delay))]);
    this.dispatchEvent(new MessageEvent("message", { data }));
  }
}

const box = { x: 0, y: 0, width: 96, height: 96 };
const empty = { box, paragraphs: [] };

const slideOf = (sentence: string, more = "", choices?: readonly string[]): Slide => ({
  picture: new Blob(),
  caption: { subject: "", sentence, more },
  choices,
  notes: "",
  layout: { background: "ffffff", view: box, title: empty, caption: empty, labels: [] },
});

it("shows each frame of a GIF for its reading time, at least 2.5 s, and the last one longer", async () => {
  vi.stubGlobal("Worker", DelayWorker);
  const words = "x".repeat(100);
  const slides = [
    slideOf("a"),
    slideOf(words),
    slideOf(words, words),
    slideOf(words, "", [words]),
    slideOf("z"),
  ];
  const file = await encodeSlides(slides, "gif", "");
  expect(JSON.parse(await file.text())).toEqual([2500, 4700, 8500, 8538, 4000]);
});

it.each([
  ["pptx", "kubarium-Self-healing.pptx"],
  ["png", "kubarium-Self-healing.zip"],
  ["gif", "kubarium-Self-healing.gif"],
  ["handout", "kubarium-Self-healing-handout.html"],
] as const)("names the file of the format %s", (format, name) =>
  expect(exportFileName("Self healing?", format)).toBe(name),
);
