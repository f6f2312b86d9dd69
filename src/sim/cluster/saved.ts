/** The text in which a session is kept: README.md says what is in it. */
import { Late } from "../../shared/late";
import type { Checkpoint, ClusterConfig, History, HistoryEntry } from "./commands";
import { ENGINE, HISTORY_VERSION } from "./engine";
import { twinText } from "./twin/twins";
import type { readSession } from "./read-session";

/** One course that a session took: what was done, and the time it has reached. */
export interface SavedLine {
  /** "" = as it is called by itself. */
  readonly name: string;
  readonly time: number;
  /** Build of the simulation that lived it; "" when that is not known. */
  readonly engine: string;
  readonly entries: readonly HistoryEntry[];
  readonly checkpoints: readonly Checkpoint[];
}

/** A session as it is kept: all its lines, of which one is the current. */
export interface SavedSession {
  readonly config: ClusterConfig;
  readonly lines: readonly SavedLine[];
  readonly current: number;
}

const FORMAT = "kubarium session";
/** The newest version; `readSession` reads older ones, too. Version 1 knew no machines that differ. */
export const VERSION = 2;

/**
 * A line in the text. `engine`: if it is not the session's; `like`: of which earlier line, and how many of its entries
 * come first.
 */
export interface WrittenLine {
  readonly name: string;
  readonly time: number;
  readonly engine?: string;
  readonly like?: readonly [line: number, entries: number];
  readonly checkpoints: readonly Checkpoint[];
  readonly entries: readonly HistoryEntry[];
}

/** Reads such a text. */
export const sessionReader = new Late<typeof readSession>("what reads saved sessions");

/** The text of a session: one line an entry, what lines have in common written once. */
export function writeSession({ config, lines, current }: SavedSession): string {
  const engine = lines[current]?.engine ?? "";
  const texts = new Map<HistoryEntry, string>();
  const written: (readonly string[])[] = [];
  const parts = lines.map((line) => {
    const entries = line.entries.map((entry) => textOf(entry, texts));
    const [like, shared] = mostAlike(entries, written);
    written.push(entries);
    const head = {
      name: line.name,
      time: line.time,
      ...(line.engine === engine ? {} : { engine: line.engine }),
      ...(shared > 0 ? { like: [like, shared] } : {}),
      checkpoints: line.checkpoints.map(({ at, hash, seen }) => ({
        at,
        hash,
        ...(seen === undefined ? {} : { seen }),
      })),
    };
    return `${JSON.stringify(head).slice(0, -1)},"entries":${listOf(entries.slice(shared))}}`;
  });
  const head = JSON.stringify({ format: FORMAT, version: VERSION, engine, config, current });
  // Where this character stands itself, a program has put it in place of one that it could not read.
  const twin = config.twin === undefined ? undefined : twinText(config.twin);
  const carried = twin === undefined ? "" : `,"twin":${twin}`;
  return `${head.slice(0, -1)}${carried},"lines":${listOf(parts)}}\n`.replaceAll("\uFFFD", "\\ufffd");
}

function textOf(entry: HistoryEntry, texts: Map<HistoryEntry, string>): string {
  let text = texts.get(entry);
  if (text === undefined) texts.set(entry, (text = JSON.stringify({ at: entry.at, command: entry.command })));
  return text;
}

/** The line that has most entries in common with these from the start on, the first of several; and how many. */
function mostAlike(entries: readonly string[], lines: readonly (readonly string[])[]): [number, number] {
  let best: [number, number] = [0, 0];
  for (const [i, line] of lines.entries()) {
    let shared = 0;
    while (shared < entries.length && entries[shared] === line[shared]) shared++;
    if (shared > best[1]) best = [i, shared];
  }
  return best;
}

function listOf(items: readonly string[]): string {
  return items.length === 0 ? "[]" : `[\n${items.join(",\n")}\n]`;
}

/** The history of one of its lines; the current one unless said otherwise. */
export function historyOf(session: SavedSession, line = session.current): History {
  const { config, lines } = session;
  const { engine = "", entries = [], checkpoints = [] } = lines[line] ?? {};
  return { version: HISTORY_VERSION, config, engine, entries, checkpoints };
}

/** A session of one line. */
export function sessionOf(history: History, time: number): SavedSession {
  const { config, engine, entries, checkpoints } = history;
  return { config, current: 0, lines: [{ name: "", time, engine, entries, checkpoints }] };
}

/** Another build lived this history, and left nothing by which to tell whether it goes the same way here. */
export const isUncomparable = ({ engine, checkpoints }: History): boolean =>
  engine !== ENGINE && checkpoints.every(({ seen }) => seen === undefined);
