/** Splits a lesson or a deck into sections by heading, and each section into prose and fenced blocks. */
import { nearest } from "./nearest";
import { MAX_FENCE_LENGTH, rowsOf } from "./normalize";
import type { ProblemCollector } from "./problem";

export interface Part {
  /** The word after the opening fence; "" for text between blocks. */
  readonly block: string;
  /** The rest of the opening line, for a type of block that takes a name. */
  readonly name?: string;
  readonly text: string;
  /** The first line of the text. */
  readonly line: number;
}

export interface Section {
  readonly title: string;
  readonly line: number;
  /** The text before the first heading. */
  readonly isUntitled?: true;
  readonly parts: Part[];
}

const HEADING = /^ {0,3}(?:#{1,2}[ \t]+|##(?=[^#\s]))(?<title>.*)$/;
const FENCE = /^ {0,3}(?<ticks>`{3,}|~{3,})[ \t]*(?<word>[^`]*)$/;

/** The only tag that the prose keeps, since it changes how the block is drawn. */
const DIAGRAM_LANGUAGE = "flow";

/** Language tags allowed on display-only code blocks. */
const DISPLAY_LANGUAGES: ReadonlySet<string> = new Set([
  "",
  "text",
  "txt",
  DIAGRAM_LANGUAGE,
  "yaml",
  "yml",
  "json",
  "sh",
  "bash",
  "shell",
  "console",
  "dockerfile",
  "ini",
  "toml",
  ...[
    "plaintext",
    "output",
    "diff",
    "md",
    "markdown",
    "html",
    "xml",
    "css",
    "sql",
    "http",
    "hcl",
    "nginx",
    "powershell",
  ],
  ...[
    "go",
    "js",
    "javascript",
    "ts",
    "typescript",
    "py",
    "python",
    "java",
    "c",
    "cpp",
    "csharp",
    "rust",
    "ruby",
    "php",
  ],
]);

/** A fenced block. */
interface Fenced {
  readonly ticks: string;
  readonly word: string;
  readonly name: string | undefined;
  readonly line: number;
  readonly rows: string[];
}

/** The line of a fence that would close the block, if it were not indented. */
function indentedFenceOf({ ticks, line, rows }: Fenced): number | undefined {
  const index = rows.findIndex((row) => row.trimStart().startsWith(ticks));
  return rows[index]?.trim() === ticks ? line + 1 + index : undefined;
}

class Outline {
  readonly sections: Section[] = [];
  readonly #blocks: readonly string[];
  readonly #namedBlocks: readonly string[];
  readonly #findings: ProblemCollector;
  #fenced: Fenced | undefined;
  #prose: { readonly line: number; readonly rows: string[] } | undefined;

  constructor(blocks: readonly string[], findings: ProblemCollector, namedBlocks: readonly string[]) {
    this.#blocks = blocks;
    this.#namedBlocks = namedBlocks;
    this.#findings = findings;
  }

  read(row: string, line: number): void {
    const { ticks, word = "" } = FENCE.exec(row.length > MAX_FENCE_LENGTH ? "" : row)?.groups ?? {};
    const firstWord = word.split(/\s/, 1)[0]?.toLowerCase() ?? "";
    const name = this.#namedBlocks.includes(firstWord) ? word.slice(firstWord.length).trim() : undefined;
    const tag = name === undefined ? word.trim().toLowerCase() : firstWord;
    const fenced = this.#fenced;
    if (fenced !== undefined) {
      if (ticks?.startsWith(fenced.ticks) && tag === "") this.#close();
      else if (ticks !== undefined && fenced.ticks.length <= ticks.length && this.#blocks.includes(tag)) {
        // Another lesson block starts here, so the current one lacks its closing fence.
        this.end();
        this.#fenced = { ticks, word: tag, name, line, rows: [] };
      } else fenced.rows.push(row);
      return;
    }
    const title = HEADING.exec(row)?.groups?.["title"];
    if (ticks !== undefined) this.#open({ ticks, word: tag, name, line, rows: [] });
    else if (title === undefined) this.#appendProse(row, line);
    else {
      this.#endProse();
      this.sections.push({ title: title.replace(/\s#+\s*$/, "").trim(), line, parts: [] });
    }
  }

  /** Ends the text, or an unclosed block. */
  end(): void {
    if (this.#fenced !== undefined) {
      const { line, word: block } = this.#fenced;
      const indented = indentedFenceOf(this.#fenced);
      if (indented === undefined) this.#findings.add(line, "open-block", { block });
      else this.#findings.add(indented, "indented-fence", { block });
      this.#close();
    }
    this.#endProse();
  }

  #open(fenced: Fenced): void {
    const { word, line } = fenced;
    const isKnown = this.#blocks.includes(word);
    if (isKnown) this.#endProse();
    else if (!DISPLAY_LANGUAGES.has(word)) {
      const known = this.#blocks.join(", ");
      this.#findings.add(line, "unknown-block", { block: word, near: nearest(word, this.#blocks), known });
    }
    this.#fenced = fenced;
  }

  #close(): void {
    if (this.#fenced === undefined) return;
    const { ticks, word, name, line, rows } = this.#fenced;
    this.#fenced = undefined;
    if (this.#blocks.includes(word))
      this.#add({ block: word, ...(name !== undefined && { name }), text: rows.join("\n"), line: line + 1 });
    else
      for (const [i, row] of [word === DIAGRAM_LANGUAGE ? ticks + word : ticks, ...rows, ticks].entries())
        this.#appendProse(row, line + i);
  }

  #appendProse(row: string, line: number): void {
    if (this.#prose !== undefined) this.#prose.rows.push(row);
    else if (row.trim() !== "") this.#prose = { line, rows: [row] };
  }

  #endProse(): void {
    const prose = this.#prose;
    this.#prose = undefined;
    if (prose !== undefined)
      this.#add({ block: "", text: prose.rows.join("\n").trimEnd(), line: prose.line });
  }

  #add(part: Part): void {
    if (this.sections.length === 0)
      this.sections.push({ title: "", line: part.line, isUntitled: true, parts: [] });
    this.sections.at(-1)?.parts.push(part);
  }
}

/**
 * @param first the line number of the first row
 * @param blocks the known block types; other blocks are display-only code
 * @param namedBlocks those of them that are followed by a name
 */
export function readOutline(
  rows: readonly string[],
  first: number,
  blocks: readonly string[],
  findings: ProblemCollector,
  namedBlocks: readonly string[] = [],
): readonly Section[] {
  const outline = new Outline(blocks, findings, namedBlocks);
  for (const [i, row] of rows.entries()) outline.read(row, first + i);
  outline.end();
  return outline.sections;
}

/** A file with a blank line in place of each of these blocks of its outline. */
export function withoutBlocks(file: string, blocks: readonly Part[]): string {
  const kept: (string | undefined)[] = [...rowsOf(file)];
  for (const { text, line } of blocks) {
    const hasNoRows = text === "" && kept[line - 1] !== "";
    const end = line - 1 + (hasNoRows ? 0 : text.split("\n").length);
    // A block without its closing fence ends at the opening fence of the next one.
    const isClosed = !/\w/.test(kept[end] ?? "");
    kept.fill(undefined, line - 1, isClosed ? end + 1 : end);
    kept[line - 2] = "";
  }
  return kept.filter((row) => row !== undefined).join("\n");
}

/** @param block "" for prose */
export const partsOf = (parts: readonly Part[], block: string): readonly Part[] =>
  parts.filter((part) => part.block === block);

/** A missing block is an empty one. */
export function singlePart(parts: readonly Part[], block: string, findings: ProblemCollector): Part {
  const [part = { block, text: "", line: 1 }, second] = partsOf(parts, block);
  if (second) findings.add(second.line - 1, "block-twice", { block });
  return part;
}

/** The rows that are not blank, each with its line. */
export const filledRows = ({ text, line }: Part): readonly Pick<Part, "text" | "line">[] =>
  text.split("\n").flatMap((row, i) => (row.trim() === "" ? [] : { text: row, line: line + i }));
