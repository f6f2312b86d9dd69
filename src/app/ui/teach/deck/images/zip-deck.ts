/** Writes a deck with its images as a zip file. */
import { Zip, ZipPassThrough } from "fflate";
import type { DeckContent } from "../attachments";
import { bytesOfAddress } from "./data-address";
import { fileOf, usedImages } from "./deck-images";

/** Each image has the path by which the text names it. Images are compressed already. */
export async function zipDeck(fileName: string, deck: Pick<DeckContent, "text" | "images">): Promise<Blob> {
  const parts: Blob[] = [];
  const zip = new Zip((error, data) => {
    if (error) throw error;
    parts.push(new Blob([new Uint8Array(data)]));
  });
  const add = (name: string, bytes: Uint8Array): void => {
    // Some unzip programs ignore the mark of UTF-8 unless the entry comes from Unix, which needs a mode.
    const entry = Object.assign(new ZipPassThrough(name), { os: 3, attrs: 0o100644 << 16 });
    zip.add(entry);
    entry.push(bytes, true);
  };
  add(fileName, new TextEncoder().encode(deck.text));
  // Many file systems ignore capitals, so one file serves all spellings of its name.
  const files = Map.groupBy(usedImages(deck), ({ name, image }) => `${image.id} ${name.toLowerCase()}`);
  for (const [first] of files.values())
    if (first && first.data === undefined) add(first.name, await bytesOfAddress(fileOf(first.image)));
  zip.end();
  return new Blob(parts, { type: "application/zip" });
}
