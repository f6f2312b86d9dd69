/** The one record of a student's work in IndexedDB. An article writes it too, so this module needs no React. */
import { createStore, get, update, type UseStore } from "idb-keyval";
import { unlessThrown } from "../../../../shared/unless-thrown";
import { readJson } from "../../../../shared/data/read-json";
import { at, isRecord, listIn } from "../../../../shared/data/record";
import { isFigure } from "../navigation/address";
import { loadPreference, savePreference } from "../settings/preferences";
import { requestPersistence } from "../settings/persistent-storage";
import { storageFaultOf, type StorageFault } from "../settings/storage-fault";
import { movesToEnd, overlay, withChanges, type Entry, type Merged } from "./entries";

const FORMAT = 1;
const RECORD_KEY = "progress";
const STASH_KEY = "unsaved-progress";

/** A write to the record. */
export interface Changes {
  /** Deletes the record first. */
  readonly clears: boolean;
  readonly entries: readonly Entry[];
}

export const NO_CHANGES: Changes = { clears: false, entries: [] };

const isEmpty = ({ clears, entries }: Changes): boolean => !clears && entries.length === 0;

/** An entry has the whole value that its tab knew, so the latest for each key is enough. */
export function joinChanges(earlier: Changes, later: Changes): Changes {
  if (later.clears) return later;
  const entries = new Map(earlier.entries.map((entry) => [entry[0], entry]));
  for (const entry of later.entries) {
    if (movesToEnd(entry[1])) entries.delete(entry[0]);
    entries.set(entry[0], entry);
  }
  return { clears: earlier.clears, entries: [...entries.values()] };
}

/** Some browsers prompt for persistent storage, which a visit alone does not justify. */
const isWork = ([key]: Entry): boolean => /^(?:lesson|done|lab|incident|read)\//.test(key);

const isEntry = (value: unknown): value is Entry => Array.isArray(value) && typeof value[0] === "string";

/** Reads the record, or a stash. @returns undefined for a later format */
function parse(value: unknown): Changes | undefined {
  if (Number(at(value, "format")) > FORMAT) return undefined;
  return { clears: at(value, "clears") === true, entries: listIn(at(value, "entries")).filter(isEntry) };
}

const parseStash = (text: string | null): Changes => parse(readJson(text ?? "null")) ?? NO_CHANGES;

/** An unloading page cannot wait for IndexedDB, so its changes pass to the next write through `localStorage`. */
export function stashChanges(changes: Changes): void {
  if (isEmpty(changes)) return;
  const before = changes.clears ? NO_CHANGES : parseStash(loadPreference(STASH_KEY));
  // Another tab's entry may have other steps or verdicts.
  const { entries } = withChanges(new Map(before.entries), changes.entries);
  const stash = { format: FORMAT, clears: before.clears || changes.clears, entries: [...entries] };
  savePreference(STASH_KEY, JSON.stringify(stash), FORMAT);
}

interface Outcome extends Merged {
  readonly record: object;
  readonly isChanged: boolean;
}

function apply(found: unknown, legacy: readonly Entry[], writes: readonly Changes[]): Outcome {
  const cleared = writes.findLastIndex(({ clears }) => clears);
  const before = cleared < 0 && isRecord(found) && parse(found) ? found : {};
  const mark = before["imported"];
  const isImported = mark === true || (isRecord(mark) && Object.keys(mark).length > 0);
  const imports = !isImported && legacy.length > 0;
  const known = parse(before)?.entries ?? [];
  // The record has the later work.
  const stored = imports ? overlay(overlay(new Map(), legacy), known) : new Map(known);
  const written = writes.slice(Math.max(0, cleared)).flatMap(({ entries }) => entries);
  const { entries, refused } = withChanges(stored, written);
  const record = { ...before, format: FORMAT, entries: [...entries], ...(imports && { imported: true }) };
  return { entries, refused, record, isChanged: imports || !writes.every(isEmpty) };
}

/** Tells the other tabs that the record has changed. */
export const otherTabs = isFigure ? undefined : unlessThrown(() => new BroadcastChannel("kubarium.progress"));

let store: UseStore | undefined;
/** The record as it was last read, which stands in while the database fails. */
let lastRead: unknown;

class LaterFormatError extends Error {}

export interface Saved extends Merged {
  readonly fault: StorageFault | undefined;
}

/** The work that this page knows of without the database. */
export const knownEntries = (legacy: readonly Entry[]): Merged =>
  apply(lastRead, legacy, [parseStash(loadPreference(STASH_KEY))]);

/**
 * Reads the record, and merges these changes, a stash and, once, the older keys into it in one transaction.
 * @returns on a fault, the entries without `changes`
 */
export async function syncDatabase(changes: Changes, legacy: readonly Entry[] = []): Promise<Saved> {
  const stashed = loadPreference(STASH_KEY);
  const stash = parseStash(stashed);
  const outcomeOf = (found: unknown): Outcome => {
    if (!parse((lastRead = found))) throw new LaterFormatError();
    return apply(found, legacy, [stash, changes]);
  };
  try {
    if (isFigure) throw new Error("a figure has no storage");
    store ??= createStore("kubarium-progress", "progress");
    let outcome = outcomeOf(await get<unknown>(RECORD_KEY, store));
    if (outcome.isChanged) {
      await update<unknown>(RECORD_KEY, (found) => (outcome = outcomeOf(found)).record, store);
      lastRead = outcome.record;
      if (!isEmpty(stash) && loadPreference(STASH_KEY) === stashed) savePreference(STASH_KEY, "null", FORMAT);
      otherTabs?.postMessage("changed");
      if (changes.entries.some(isWork)) void requestPersistence();
    }
    return { entries: outcome.entries, refused: outcome.refused, fault: undefined };
  } catch (error) {
    const fault = error instanceof LaterFormatError ? "other-version" : storageFaultOf(error);
    // A failed connection never recovers.
    if (fault === "unavailable") store = undefined;
    return { entries: knownEntries(legacy).entries, refused: [], fault };
  }
}
