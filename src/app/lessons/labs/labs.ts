/** Lists the built-in labs by their folders, and loads their files on demand. */
import { assertDefined } from "../../../shared/assert";

export interface BuiltInLab {
  /** Its folder's name without its number. The lecture of the same name leads to it. */
  readonly id: string;
  /** Its place in the course, from 1. */
  readonly number: number;
  readonly title: (language: string) => string;
  readonly loadFile: (language: string) => Promise<string>;
}

const TITLES = import.meta.glob<string>("./*/*.md", { query: "?title", import: "default", eager: true });
const FILES = import.meta.glob<string>("./*/*.md", { query: "?raw", import: "default" });

function labIn(folder: string): BuiltInLab {
  const entryOf = <Entry>(entries: Readonly<Record<string, Entry>>, language: string): Entry =>
    assertDefined(entries[`./${folder}/${language}.md`], `the lab ${folder} has no ${language}.md`);
  return {
    id: folder.replace(/^\d+-/, ""),
    number: Number.parseInt(folder, 10),
    title: (language) => entryOf(TITLES, language),
    loadFile: (language) => entryOf(FILES, language)(),
  };
}

/** In the order of a course. */
export const LABS: readonly BuiltInLab[] = [
  ...new Set(Object.keys(TITLES).map((path) => path.split("/")[1] ?? "")),
]
  .toSorted()
  .map(labIn);

export const findLab = (id: string | null | undefined): BuiltInLab | undefined =>
  LABS.find((lab) => lab.id === id);
