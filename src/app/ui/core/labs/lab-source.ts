/** Loads a built-in lab, or a teacher's own that this browser has opened before. */
import { readJson } from "../../../../shared/data/read-json";
import { isRecord, listIn } from "../../../../shared/data/record";
import { hex8, twoHashes } from "../../../../shared/encoding/hash";
import type { Lab } from "../../../lessons/format/lab";
import type { Problem } from "../../../lessons/format/problem";
import { isLabFile, readLab } from "../../../lessons/format/read-lab";
import { findLab } from "../../../lessons/labs/labs";
import { useLanguage } from "../actions/language";
import { carriedContent } from "../navigation/page-source";
import { loadPreference, savePreference } from "../settings/preferences";

export interface LabFile {
  readonly name: string;
  readonly source: string;
}

export interface LoadedLab {
  /**
   * Names the lab in an address, in progress and for its folder. A built-in lab has its id. A teacher's has
   * `own-` and a hash of its title, so a corrected version keeps the students' files.
   */
  readonly key: string;
  readonly lab: Lab;
  /** Only a teacher's own lab has it. */
  readonly file?: LabFile;
}

const STORAGE_KEY = "own-labs";
const MAX_KEPT = 12;
/** `localStorage` is small, and also holds the progress. */
const MAX_KEPT_CHARS = 600_000;

interface KeptFile extends LabFile {
  readonly key: string;
  /** The hash of the carried file in whose place this one was opened. Only compared, so it is not validated. */
  readonly replaces?: unknown;
}

/** Also serves a page that can store nothing. */
const opened = new Map<string, LoadedLab>();

const hashOf = (text: string): string => twoHashes(text).map(hex8).join("");

export const isOwnLabKey = (key: string): boolean => /^own-[\da-f]{16}$/.test(key);

/** @returns the file's errors if it has any */
export function readOwnLab(file: LabFile): LoadedLab | { readonly problems: readonly Problem[] } {
  const read = readLab(file.source);
  return read.ok ? { key: `own-${hashOf(read.lab.title)}`, lab: read.lab, file } : read;
}

const isKeptFile = (value: unknown): value is KeptFile =>
  isRecord(value) && ["key", "name", "source"].every((member) => typeof value[member] === "string");

/** The newest first. */
const storedEntries = (): readonly unknown[] => listIn(readJson(loadPreference(STORAGE_KEY) ?? "[]"));

const keptFiles = (): readonly KeptFile[] => storedEntries().filter(isKeptFile);

/** Stores it as the newest, and drops the oldest files beyond the limits. What this version cannot read stays. */
function storeFile(file: KeptFile): void {
  let count = 1;
  let length = file.source.length;
  const others = storedEntries().filter((entry) => {
    if (!isKeptFile(entry)) return true;
    if (entry.key === file.key) return entry.source !== file.source && !readLab(entry.source).ok;
    length += entry.source.length;
    return (++count <= MAX_KEPT && length <= MAX_KEPT_CHARS) || !readLab(entry.source).ok;
  });
  const before = keptFiles().find(({ key }) => key === file.key);
  savePreference(STORAGE_KEY, JSON.stringify([{ ...before, ...file }, ...others]));
}

/** Afterwards, `loadLab` finds the lab by its key, also after a reload. */
export function keepOwnLab(loaded: LoadedLab): void {
  const { key, file } = loaded;
  if (!file) return;
  opened.set(key, loaded);
  const carried = carriedLabs().findLast((one) => one.key === key)?.file;
  storeFile({ key, ...file, ...(carried && { replaces: hashOf(carried.source) }) });
}

const validLabs = (files: readonly LabFile[]): readonly LoadedLab[] =>
  files.map(({ name, source }) => readOwnLab({ name, source })).filter((read) => "lab" in read);

const parsedCarried = new WeakMap<object, readonly LoadedLab[]>();

/** The labs in this copy of `kubarium.html`. Storing one could replace a version with solutions. */
export function carriedLabs(): readonly LoadedLab[] {
  const files = carriedContent()?.carried?.files ?? {};
  const labs =
    parsedCarried.get(files) ??
    validLabs(Object.entries(files).flatMap(([name, source]) => (isLabFile(source) ? { name, source } : [])));
  parsedCarried.set(files, labs);
  return labs;
}

/** The carried labs, each in the version that `loadLab` gives. A stored file wins only over the one it has replaced. */
export const currentCarriedLabs = (): readonly LoadedLab[] =>
  carriedLabs().map((carried) => {
    const hash = carried.file && hashOf(carried.file.source);
    const corrections = keptFiles().filter(({ key, replaces }) => key === carried.key && replaces === hash);
    return opened.get(carried.key) ?? validLabs(corrections)[0] ?? carried;
  });

/** All labs that are not built in, each in the version that `loadLab` gives. */
export const ownLabs = (): readonly LoadedLab[] => [
  ...new Map(
    [...validLabs(keptFiles()), ...currentCarriedLabs(), ...opened.values()].map((one) => [one.key, one]),
  ).values(),
];

/** A built-in lab is in the page's language. @returns undefined for an unknown key */
export async function loadLab(key: string): Promise<LoadedLab | undefined> {
  const builtIn = findLab(key);
  if (builtIn) {
    const read = readLab(await builtIn.loadFile(useLanguage.getState().language));
    return read.ok ? { key, lab: read.lab } : undefined;
  }
  const kept = keptFiles().find((file) => file.key === key);
  if (kept) storeFile(kept);
  const known = opened.get(key) ?? currentCarriedLabs().findLast((one) => one.key === key);
  if (known) return known;
  const read = kept && readOwnLab({ name: kept.name, source: kept.source });
  return read && "lab" in read ? read : undefined;
}
