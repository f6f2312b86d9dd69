/** Finds the images that a Markdown text refers to, also in forms that people write but CommonMark lacks. */
import type { ImageTable } from "../contracts/images";
import { hex8, twoHashes } from "../encoding/hash";
import { percentDecode } from "./percent-decode";

interface Span {
  readonly from: number;
  readonly to: number;
}

/** The span is the part after the description: `(address)` or `[label]`. */
interface Found extends Span {
  /** The position of the exclamation mark. */
  readonly start: number;
  readonly address: string;
  /** A Markdown parser reads it as it is written. */
  readonly isStandard: boolean;
}

export interface ImageReference {
  /** From 1. */
  readonly line: number;
  /** As in an `ImageTable`, or the address of a remote image. */
  readonly name: string;
  readonly isRemote: boolean;
  /** The `data:` address for which the name stands. */
  readonly data?: string | undefined;
}

interface Rewritten {
  readonly text: string;
  readonly images: readonly ImageReference[];
}

/** A single slide's text is shorter, and so does not displace the deck's. */
const MIN_CACHED_LENGTH = 100_000;
const LINE_BREAK = /\r\n|[\n\r\u2028]/;
/** As in a deck, also with a word processor's quotes. */
const FENCE = /^[ \t\u00A0]{0,100}["“”„«»]?(`{3,}|~{3,}|[´‘’']{3})["“”„«»]?([^`\r\n]{0,1000})$/gm;
/** Escapes, code and a step's command come first, so that an image within them is skipped. */
const IMAGE =
  /\\.|\n[ \t]+\$ .*|`[^`\r\n]{1,1000}`|!\[((?:[^[\]\\]|\\.|\[[^[\]]{0,100}\]){0,1000})\](?:\[([^[\]]{0,100})\])?/g;
const DEFINITION = /^ {0,3}\[([^[\]\r\n]{1,100})\]:(.+)$/gm;
const TITLE = /\s(?:"[^"]*"|'[^']*'|[“„][^“”„]*[“”])$/;
const DATA = /^data:/i;
/** A single letter is a drive. */
const REMOTE = /^(?!file:)(?:[a-z][a-z\d+.-]+:|\/\/)/i;

/** The text outside fenced blocks. A deck's `steps` block can hold a slide's Markdown, so it counts as text. */
function proseSpans(text: string): readonly Span[] {
  const spans: Span[] = [];
  let [from, open, isCode] = [0, "", false];
  for (const { index, 0: row, 1: typed = "", 2: rest = "" } of text.matchAll(FENCE)) {
    const [ticks, word] = [/^[`~]/.test(typed) ? typed : "```", rest.trim().toLowerCase()];
    if (open !== "" && !(ticks.startsWith(open) && word === "")) continue;
    if (!isCode) spans.push({ from, to: index });
    [from, open, isCode] = [index + row.length, open === "" ? ticks : "", open === "" && word !== "steps"];
  }
  return isCode ? spans : [...spans, { from, to: text.length }];
}

function addressOf(destination: string): string {
  const bare = destination.trim().replace(TITLE, "").trim();
  return bare.startsWith("<") && bare.endsWith(">") ? bare.slice(1, -1) : bare;
}

/** The position of the parenthesis that closes the one at `open`, or else of the line's end. */
function closingOf(text: string, open: number): number {
  const signs = /[()\r\n]/g;
  signs.lastIndex =
    text[open + 1] === "<" ? open + (/^\(<[^<>\r\n]*>/.exec(text.slice(open))?.[0].length ?? 1) : open + 1;
  for (let depth = 1, sign = signs.exec(text); sign; sign = signs.exec(text)) {
    depth += sign[0] === "(" ? 1 : sign[0] === ")" ? -1 : -depth;
    if (depth === 0) return sign.index;
  }
  return text.length;
}

function imagesIn(prose: string, offset: number, definitions: ReadonlyMap<string, string>): Found[] {
  const found: Found[] = [];
  const pattern = new RegExp(IMAGE);
  for (let match = pattern.exec(prose); match; match = pattern.exec(prose)) {
    const [, description, label] = match;
    if (description === undefined) continue;
    const [start, from] = [offset + match.index, match.index + description.length + 3];
    const place = (to: number): Omit<Found, "address" | "isStandard"> => ({
      start,
      from: offset + from,
      to: offset + to,
    });
    if (prose[from] !== "(") {
      const address = definitions.get((label || description).trim().toLowerCase());
      if (address) found.push({ ...place(pattern.lastIndex), address, isStandard: false });
      continue;
    }
    const close = closingOf(prose, from);
    pattern.lastIndex = close;
    const destination = prose.slice(from + 1, close);
    if (prose[close] === ")")
      found.push({
        ...place(close + 1),
        address: addressOf(destination),
        isStandard: !/\s/.test(destination),
      });
  }
  return found;
}

/** A label's definition applies to the whole text, as word processors put all of them at its end. */
function scan(text: string): { readonly images: readonly Found[]; readonly dataRows: readonly Span[] } {
  const spans = text.includes("![") ? proseSpans(text) : [];
  const definitions = new Map<string, string>();
  const dataRows: Span[] = [];
  for (const { from, to } of spans)
    for (const { index, 0: row, 1: label = "", 2: rest = "" } of text.slice(from, to).matchAll(DEFINITION)) {
      const address = addressOf(rest);
      definitions.set(label.trim().toLowerCase(), address);
      if (DATA.test(address)) dataRows.push({ from: from + index, to: from + index + row.length });
    }
  return {
    images: spans.flatMap(({ from, to }) => imagesIn(text.slice(from, to), from, definitions)),
    dataRows,
  };
}

/** A relative path that cannot leave its folder. */
export const plainPath = (path: string): string =>
  path
    .normalize()
    .split(/[/\\]/)
    .filter((part) => !/^\.*$|:$/.test(part))
    .join("/");

/** The name of the file that an address means; undefined for a remote one. */
export const imageName = (address: string): string | undefined =>
  REMOTE.test(address) ? undefined : plainPath(percentDecode(address.replaceAll(/\\([_()[\]*#&!-])/g, "$1")));

/** Each keystroke parses the deck again, and an address can have megabytes. */
const dataNames = new Map<string, string>();

function nameOfData(address: string): string {
  if (dataNames.size > 1000) dataNames.clear();
  const extension = /^data:image\/(jpeg|webp|svg)/i.exec(address)?.[1]?.toLowerCase() ?? "png";
  const name = dataNames.get(address) ?? `image-${twoHashes(address).map(hex8).join("")}.${extension}`;
  dataNames.set(address, name);
  return name;
}

function rewrite(file: string): Rewritten {
  const { images: found, dataRows } = scan(file);
  const images: ImageReference[] = [];
  let [text, end, line] = ["", 0, 1];
  const edits: readonly (Span & Partial<Found>)[] = [...found, ...dataRows];
  for (const { from, to, address, isStandard } of edits.toSorted((a, b) => a.from - b.from)) {
    if (from < end) continue;
    const before = file.slice(end, from);
    line += before.split(LINE_BREAK).length - 1;
    [text, end] = [text + before, to];
    if (address === undefined) continue;
    const data = DATA.test(address) ? address : undefined;
    const name = data === undefined ? imageName(address) : nameOfData(data);
    images.push({ line, name: name ?? address, isRemote: name === undefined, data });
    if (data !== undefined) text += `(${name})`;
    else text += isStandard ? file.slice(from, to) : `(<${address}>)`;
  }
  return { text: text + file.slice(end), images };
}

/** Opening or storing a deck reads its text several times. */
let last: { readonly file: string; readonly result: Rewritten } | undefined;

/** Rewrites each image in a form that any parser reads, with a name in place of a `data:` address. Keeps all lines. */
export function readImages(file: string): Rewritten {
  if (file.length < MIN_CACHED_LENGTH) return rewrite(file);
  if (last?.file !== file) last = { file, result: rewrite(file) };
  return last.result;
}

/** People also write a name with other capitals than its file has. */
export function entryOf(table: ImageTable, name: string): ImageTable[string] | undefined {
  if (Object.hasOwn(table, name)) return table[name];
  return Object.entries(table).find(([other]) => other.toLowerCase() === name.toLowerCase())?.[1];
}

/** The ids of the images that a text shows, by their names in it. */
export const imageIdsIn = (markdown: string, table: ImageTable): Readonly<Record<string, string>> =>
  Object.fromEntries(
    readImages(markdown).images.flatMap(({ name, isRemote }) => {
      const entry = isRemote ? undefined : entryOf(table, name);
      return typeof entry === "string" ? [[name, entry]] : [];
    }),
  );

export interface Figures {
  /** Each figure is a paragraph of its own here. */
  readonly markdown: string;
  /** The addresses of each figure's images. */
  readonly figures: readonly (readonly string[])[];
  /** The texts before, between and after the figures. */
  readonly texts: readonly string[];
}

/** Finds the figures: images that have their lines to themselves, with only blanks between them. */
export function separateFigures(markdown: string, isShown: (address: string) => boolean): Figures {
  const runs: Found[][] = [];
  for (const image of scan(markdown).images.filter(({ address }) => isShown(address))) {
    const last = runs.at(-1);
    if (last && markdown.slice(last.at(-1)?.to, image.start).trim() === "") last.push(image);
    else if (image.start === 0 || markdown[image.start - 1] === "\n") runs.push([image]);
  }
  const figures = runs.filter((run) => /^[ \t]*(?:\n|$)/.test(markdown.slice(run.at(-1)?.to)));
  const texts = [...figures, undefined].map((run, i) =>
    markdown.slice(figures[i - 1]?.at(-1)?.to ?? 0, run?.[0]?.start),
  );
  const rows = figures.map((run) => run.map(({ start, to }) => markdown.slice(start, to)).join(" "));
  return {
    markdown: texts.flatMap((text, i) => [text, ...rows.slice(i, i + 1)]).join("\n\n"),
    figures: figures.map((run) => run.map(({ address }) => address)),
    texts: texts.map((text) => text.trim()),
  };
}
