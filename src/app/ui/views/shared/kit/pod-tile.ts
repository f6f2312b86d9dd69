/** Chooses what a pod shows in a tile of a known size, and in which rows. Sizes are in em. */
import type { CSSProperties } from "react";
import type { PodView } from "../../../../../scene/model/pods";
import { text } from "../../../../i18n/text";
import { nextBackoff, retryText } from "./backoff";
import type { Size } from "./geometry";
import { namespacePrefix } from "./pod-namespaces";
import { isFilled, lookOf, podWordings } from "./pod-state";
import { widthOf } from "./text";

/** A letter of a name, a row, the tile's border and padding across and down, and the gap between two parts. */
export const TILE = { letter: 0.54, row: 1.05, across: 0.4, down: 0.2, gap: 0.25 };
/** The size of the tag in a tall tile. */
const LARGE = 1.4;
const [ICON, COUNTDOWN] = [0.85, 2.2];
/** An optional part leaves this much of its row free. */
const SLACK = 0.4;
/** A name is cut to no fewer letters than this, and a tag to no fewer than that. */
const MIN_LETTERS = { name: 5, tag: 6 };

type Kind = "icon" | "sign" | "tag" | "name" | "count" | "restarts" | "revision" | "word" | "retry";
export type TilePart = readonly [kind: Kind, text: string];

/** The first arrangement whose rows fit is taken. Empty rows do not count. */
const ARRANGEMENTS: readonly (readonly (readonly Kind[])[])[] = [
  [["icon", "sign", "tag", "count", "revision", "restarts"], ["name"], ["word"], ["retry"]],
  [["icon", "sign", "tag", "name", "count", "revision", "restarts"], ["word"], ["retry"]],
  [["icon", "sign", "tag", "name", "count", "revision", "restarts", "retry"], ["word"]],
  [["icon", "sign", "tag", "name", "count", "revision", "word", "restarts", "retry"]],
];

/** The random suffix that the API server appends to a generated name. */
const HASH = /-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** Truncates the random suffix first, unless it is to be kept. A trailing ordinal always stays. */
export function truncatePodName(name: string, letters: number, keepsSuffix = false): string {
  if (name.length <= letters) return name;
  const suffix = keepsSuffix ? HASH.exec(name)?.[0].slice(1) : undefined;
  if (suffix) return letters < 9 ? suffix : `${name.slice(0, letters - 1 - suffix.length)}…${suffix}`;
  const words = name.replace(HASH, "");
  if (words.length <= letters) return letters - words.length > 2 ? `${name.slice(0, letters - 1)}…` : words;
  const [end = ""] = /-\d{1,3}$/.exec(words) ?? [];
  return `${words.slice(0, Math.max(1, letters - 1 - end.length))}…${end}`;
}

const countIn = (words: string, letters: RegExp): number => words.match(letters)?.length ?? 0;

/** A single word has too few letters for `widthOf`'s averages. */
export const wordWidth = (words: string): number =>
  widthOf(words) +
  0.025 * words.length +
  0.27 * (countIn(words, /[mwMW@…]/g) - countIn(words, /[fijlrtI.:/]/g));

/** A word for a state is drawn this much narrower at most, before a shorter one replaces it. */
const MIN_CONDENSED = 0.85;

export function condensing(word: string, { w }: Size): CSSProperties | undefined {
  const [whole, width] = [wordWidth(word), w - TILE.across];
  return whole > width
    ? { scale: `${width / whole} 1`, marginInline: `${(width - whole) / 2}em` }
    : undefined;
}

const restartsWidth = (count: string): number => 1.1 + 0.62 * count.length;

/** The width of a tile that has the pod's state whole, and its back-off beside its restart count. */
export function stateWidth(pod: PodView, truth: boolean): number {
  const backoff = nextBackoff(pod, truth);
  const retry = backoff ? wordWidth(retryText(backoff)) + COUNTDOWN + TILE.gap + restartsWidth("0") : 0;
  return Math.max(wordWidth(podWordings(pod, truth)[0] ?? ""), retry) + TILE.across;
}

export interface TileOptions {
  readonly truth: boolean;
  /** The letter of the pod's workload, or "". */
  readonly sign: string;
  /** A square has neither a name nor a word. */
  readonly isSquare?: boolean;
  /** The workload needs no naming, so the end of a long name is kept. */
  readonly keepsSuffix?: boolean;
  readonly showsNamespace?: boolean;
}

export interface Tile {
  readonly rows: readonly (readonly TilePart[])[];
  readonly isTagLarge: boolean;
}

function nameIn(pod: PodView, letters: number, { keepsSuffix, showsNamespace }: TileOptions): string {
  // The namespace may replace a name's random suffix, and the end of a long name.
  const kept = Math.min(pod.shortName.replace(HASH, "").length, 10);
  const prefix = showsNamespace ? namespacePrefix(pod.namespace, letters - kept) : "";
  return prefix + truncatePodName(pod.shortName, letters - prefix.length, keepsSuffix && !prefix);
}

function tagIn(tag: string, width: number): string {
  let cut = tag;
  for (let end = tag.length - 2; end > 0 && wordWidth(cut) > width + 0.01; end--)
    cut = `${tag.slice(0, end)}…`;
  return cut;
}

type Candidate = readonly [kind: Kind, text: string, width: number];

/** The parts that the pod has, from the most important on, each with the least width that it needs. */
function candidatesOf(pod: PodView, width: number, lines: number, options: TileOptions): Candidate[] {
  const { truth, sign, isSquare } = options;
  const { shortName, readyContainers: count, restarts } = pod;
  const tag = pod.version?.label ?? pod.tag ?? "";
  const [look, isReady] = [lookOf(pod, truth), isFilled(pod, truth)];
  // In a single line, only an error's word comes before the name.
  const isWorded = !isReady && !isSquare && (lines > 1 || look === "crash");
  const word =
    (isWorded && podWordings(pod, truth).find((one) => wordWidth(one) * MIN_CONDENSED <= width)) || "";
  const backoff = isSquare ? undefined : nextBackoff(pod, truth);
  const retry = backoff ? retryText(backoff) : "";
  const ready = count && look !== "believed" && !isSquare ? `${count.ready}/${count.total}` : "";
  const revision =
    pod.revision && !pod.isRevisionInVersion && !isSquare ? text.revisions.short[pod.revision] : "";
  const letters = Math.min(shortName.length, lines > 1 ? MIN_LETTERS.name : width / TILE.letter);
  const leastTag = isSquare || tag.length <= MIN_LETTERS.tag ? tag : `${tag.slice(0, MIN_LETTERS.tag - 1)}…`;
  const isIconFirst = !isReady && !word;
  const icon: Candidate = ["icon", isSquare && isReady ? "" : look, ICON + (isIconFirst ? 0 : SLACK)];
  const all: Candidate[] = [
    ["word", word, Math.min(width, wordWidth(word))],
    ...(isIconFirst ? [icon] : []),
    ["restarts", restarts > 0 ? `${restarts}` : "", restartsWidth(`${restarts}`)],
    ["retry", retry, wordWidth(retry) + COUNTDOWN],
    ["sign", sign, 1.1],
    ["name", isSquare ? "" : shortName, letters * TILE.letter],
    ["tag", tag, wordWidth(leastTag)],
    ["count", ready, wordWidth(ready)],
    ["revision", revision, wordWidth(revision) + SLACK],
    ...(isIconFirst || sign ? [] : [icon]),
  ];
  return all.filter(([, words]) => words !== "");
}

/** Takes the parts that fit into a row. The name and the tag grow into what is left when their turn comes. */
function fitRow(pod: PodView, parts: readonly Candidate[], width: number, options: TileOptions): Candidate[] {
  let left = width + TILE.gap;
  // A name leaves room for a short tag, and in a row of its own a margin.
  const hasTag = parts.some(([kind]) => kind === "tag");
  const kept = hasTag ? wordWidth("1.0") + TILE.gap : parts.length === 1 ? SLACK : 0;
  return parts.flatMap(([kind, words, least]): Candidate[] => {
    const free = left - TILE.gap;
    if ((kind === "name" ? Math.min(least, MIN_LETTERS.name * TILE.letter) : least) > free + 0.01) return [];
    let part: Candidate = [kind, words, least];
    if (kind === "tag") part = [kind, tagIn(words, free), wordWidth(tagIn(words, free))];
    if (kind === "name") {
      const forName = Math.min(free, Math.max(least, free - kept));
      const name = nameIn(pod, Math.floor(forName / TILE.letter + 0.01), options);
      part = [kind, name, name.length * TILE.letter];
    }
    left = free - part[2];
    return [part];
  });
}

export function tileOf(pod: PodView, { w, h }: Size, options: TileOptions): Tile {
  const [width, height] = [w - TILE.across, h - TILE.down + 0.01];
  const lines = Math.max(1, Math.floor(height / TILE.row));
  const candidates = candidatesOf(pod, width, lines, options);
  const fit = (kinds: readonly Kind[]): Candidate[] =>
    fitRow(
      pod,
      candidates.filter(([kind]) => kinds.includes(kind)),
      width,
      options,
    ).sort(([a], [b]) => kinds.indexOf(a) - kinds.indexOf(b));
  let rows: Candidate[][] = [];
  for (const arrangement of ARRANGEMENTS) {
    rows = arrangement.map(fit).filter((row) => row.length > 0);
    if (rows.length <= lines) break;
  }
  const [first = [], ...others] = rows;
  const fitsLarge = (row: readonly Candidate[]): boolean =>
    (rows.length + LARGE - 1) * TILE.row <= height &&
    row.every(([kind]) => kind !== "name") &&
    row.reduce((sum, [kind, , least]) => sum + least * (kind === "tag" ? LARGE : 1) + TILE.gap, 0) <= width;
  // A ready pod's icon gives way to a large tag, unless it is the shape of a version.
  const lean =
    isFilled(pod, options.truth) && !pod.version ? first.filter(([kind]) => kind !== "icon") : first;
  const large = [first, lean].find(fitsLarge);
  return {
    rows: [large ?? first, ...others].map((row) => row.map(([kind, words]) => [kind, words])),
    isTagLarge: large !== undefined,
  };
}
