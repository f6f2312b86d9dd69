import type { SlideImage } from "../../shared/contracts/images";
import type { ClassEntry, ImagePart, RecordingPart } from "./entry";

/** Maximum chunk size in JSON characters. Large messages delay later ones, and transports limit their size. */
const MAX_LENGTH = 256 * 1024;

const partsOf = (text: string): readonly string[] =>
  Array.from({ length: Math.ceil(text.length / MAX_LENGTH) }, (_, index) =>
    text.slice(index * MAX_LENGTH, (index + 1) * MAX_LENGTH),
  );

export const splitImage = ({ url, source: _source, ...image }: SlideImage): readonly ImagePart[] =>
  partsOf(url).map((data, index, { length: count }) => ({ t: "image", image, index, count, data }));

export const splitRecording = (id: string, packed: string): readonly RecordingPart[] =>
  partsOf(packed).map((data, index) => ({ t: "recording", id, index, data }));

/** Splits a long history entry, such as that of an opened file, into chunks. A single item is never split. */
export function splitClassEntry(entry: ClassEntry): readonly ClassEntry[] {
  if (entry.t !== "history" || entry.entries.length < 2) return [entry];
  const pieces: ClassEntry[] = [];
  let begin = 0;
  let length = 0;
  for (const [i, item] of entry.entries.entries()) {
    const itemLength = JSON.stringify(item).length;
    if (i > begin && length + itemLength > MAX_LENGTH) {
      pieces.push({ t: "history", kept: entry.kept + begin, entries: entry.entries.slice(begin, i) });
      begin = i;
      length = 0;
    }
    length += itemLength;
  }
  return [...pieces, { t: "history", kept: entry.kept + begin, entries: entry.entries.slice(begin) }];
}
