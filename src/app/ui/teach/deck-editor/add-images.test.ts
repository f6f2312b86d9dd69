import { expect, it, vi } from "vitest";
import type { SlideImage } from "../../../../shared/contracts/images";
import { listedDeck } from "../deck/deck-list";
import { loadDeck } from "../deck/deck-store";
import { imageWarning, usedImages } from "../deck/images/deck-images";
import { addPastedDeck } from "../deck/own-decks";
import { addImages } from "./add-images";

vi.hoisted(() => {
  vi.stubGlobal(
    "BroadcastChannel",
    class {
      postMessage = vi.fn();
    },
  );
  vi.stubGlobal("addEventListener", vi.fn());
});
// Node has no canvas, so each file counts as a PNG, with its text as the id.
vi.mock("../deck/images/read-image", () => ({
  async readImage(file: Blob): Promise<SlideImage> {
    const id = await file.text();
    return { id, url: `data:image/png;base64,${btoa(id)}`, width: 1, height: 1 };
  },
}));

const dropImage = (path: string, id: string): Promise<void> =>
  addImages([{ path, read: async () => new Blob([id]) }]);

function warnings(): unknown[] {
  const { imageReferences, images } = listedDeck();
  return imageReferences.map((reference) => imageWarning(reference, images));
}

it("supplies a missing image without a new line, writes a line for another, and warns of a remote one", async () => {
  const text = "---\ntitle: Talk\n---\n\n## A\n\n![a](https://example.org/a.png)\n\n![b](img/B.png)\n";
  const remote = expect.stringContaining("not loaded from the web");
  await loadDeck();
  await addPastedDeck(text);
  expect(warnings()).toEqual([remote, expect.stringContaining("“img/B.png” is missing")]);
  await dropImage("b.png", "bb");
  await expect.poll(warnings).toEqual([remote, undefined]);
  expect(listedDeck().text).toBe(text);
  await dropImage("Two boxes.png", "cc");
  await expect.poll(() => listedDeck().text).toContain("\n\n![Two boxes](Two-boxes.png)");
  expect(usedImages(listedDeck()).map(({ image }) => image.id)).toEqual(["bb", "cc"]);
});
