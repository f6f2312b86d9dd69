import type { YAMLError } from "yaml";
import { misplacedTab, NO_TOKEN } from "./yaml-tabs";

/** An error and its source: the scanner counts lines from one, the parser from zero. */
interface GoYamlError {
  readonly of: "scanner" | "parser";
  readonly line: number;
  readonly what: string;
}

/** Translates parser errors to go-yaml's error; undefined if there are none. */
export function goYamlError(text: string, errors: readonly YAMLError[]): GoYamlError | undefined {
  const found = errors.filter(({ code }) => code !== "MULTIPLE_DOCS");
  const [first] = found;
  const tab = misplacedTab(text);
  const line = lineOf(text, tab?.pos[0] ?? 0);
  if (tab !== undefined && (first === undefined || line <= lineOf(text, first.pos[0])))
    return { of: "scanner", line, what: tab.message };
  if (first === undefined) return undefined;
  // Among several errors at one position, prefer the one that names the offending token.
  const same = found.filter(({ pos }) => pos[0] === first.pos[0]);
  return toGoYamlError(text, same.find(({ code }) => SPECIFIC_CODES.has(code)) ?? first);
}

/** The message of `goYamlError`. */
export function yamlProblem(text: string, errors: readonly YAMLError[]): string | undefined {
  const error = goYamlError(text, errors);
  if (error === undefined) return undefined;
  const { of, line, what } = error;
  // go-yaml omits the line number for the first line.
  return line === 0 ? what : `line ${of === "scanner" ? line + 1 : line}: ${what}`;
}

/** go-yaml reads only printable UTF-8. A lone surrogate from U+DC80 stands for a byte that is no character. */
export function characterProblem(text: string): string | undefined {
  const found = /[^\t\n\r -~\u0085\u00A0-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/u.exec(text)?.[0];
  if (found === undefined) return undefined;
  if (!/\p{Surrogate}/u.test(found)) return "control characters are not allowed";
  return `invalid ${found >= "\uDCC0" && found < "\uDCF8" ? "trailing" : "leading"} UTF-8 octet`;
}

const SPECIFIC_CODES: ReadonlySet<string> = new Set([
  "BAD_SCALAR_START",
  "BAD_ALIAS",
  "TAB_AS_INDENT",
  "UNEXPECTED_TOKEN",
]);

function toGoYamlError(text: string, { code, message, pos: [at] }: YAMLError): GoYamlError {
  const here = lineOf(text, at);
  const scanner = (what: string, line = here): GoYamlError => ({ of: "scanner", line, what });
  const parser = (what: string, line = here): GoYamlError => ({ of: "parser", line, what });
  switch (code) {
    case "TAB_AS_INDENT":
    case "BAD_SCALAR_START":
      return scanner(NO_TOKEN);
    case "BAD_ALIAS":
      return scanner("did not find expected alphabetic or numeric character");
    case "BAD_DQ_ESCAPE":
      return scanner(
        /\\[xuU]/.test(message)
          ? "did not find expected hexdecimal number"
          : "found unknown escape character",
      );
    case "BLOCK_IN_FLOW":
      return parser("did not find expected node content");
    case "BLOCK_AS_IMPLICIT_KEY":
      return /sequence/.test(message)
        ? (misplaced(text) ?? parser("did not find expected key"))
        : scanner("mapping values are not allowed in this context", lineOfColon(text, at));
    default:
      break;
  }
  if (/quote/.test(message)) return scanner("found unexpected end of stream", lineOf(text, text.length));
  if (/header/.test(message)) return scanner("did not find expected comment or line break");
  if (/Unexpected flow-.*-end/.test(message)) return parser("did not find expected node content");
  if (message.startsWith("Flow seq"))
    return parser("did not find expected ',' or ']'", lineOfColon(text, at));
  if (/flow/i.test(message)) return parser("did not find expected ',' or '}'", lineOfColon(text, at));
  const place = misplaced(text);
  if (place !== undefined) return place;
  if (code === "BAD_INDENT" || code === "UNEXPECTED_TOKEN") return parser("did not find expected key");
  return scanner("could not find expected ':'", here + 1);
}

function lineOf(text: string, at: number): number {
  return text.slice(0, at).split("\n").length - 1;
}

/** The line of the next mapping colon, or the last line if there is none. */
function lineOfColon(text: string, from: number): number {
  const colon = text.slice(from).search(/:(?:\s|$)/);
  return lineOf(text, colon < 0 ? text.length : from + colon);
}

/** An open block collection and its indentation. */
interface Open {
  readonly column: number;
  readonly isList: boolean;
  /** For a mapping: its last value is a sequence at the same indentation as the keys. */
  holdsItems: boolean;
}

/** Finds the first line whose indentation matches no open collection, and reports it against the nearest one. */
function misplaced(text: string): GoYamlError | undefined {
  const open: Open[] = [];
  /** Lines indented beyond this column belong to a block scalar. */
  let inText = Infinity;
  let awaitsValue = true;
  for (const [line, raw] of text.split("\n").entries()) {
    let column = raw.search(/\S/);
    if (column < 0 || raw[column] === "#" || column > inText) continue;
    inText = Infinity;
    const depth = open.length;
    while ((open.at(-1)?.column ?? -1) > column) open.pop();
    const top = open.at(-1);
    let rest = raw.slice(column);
    const isItem = /^-(?:\s|$)/.test(rest);
    if (top === undefined && depth > 0) return undefined;
    if (top !== undefined) {
      const fits = top.isList ? isItem : !isItem || awaitsValue || top.holdsItems;
      if (top.column < column ? open.length < depth : !fits) {
        const what = top.isList ? "did not find expected '-' indicator" : "did not find expected key";
        return { of: "parser", line, what };
      }
      // A continuation of a multi-line scalar.
      if (top.column < column && !awaitsValue) continue;
      if (top.column === column) top.holdsItems = isItem;
    }
    const begin = (isList: boolean): void => {
      if ((open.at(-1)?.column ?? -1) < column) open.push({ column, isList, holdsItems: false });
    };
    for (let mark = /^-(?:\s+|$)/.exec(rest); mark !== null; mark = /^-(?:\s+|$)/.exec(rest)) {
      begin(true);
      column += mark[0].length;
      rest = rest.slice(mark[0].length);
    }
    if (/^[^\s#'"{[][^#]*?:(?:\s|$)|^(["']).*?\1\s*:(?:\s|$)/.test(rest)) begin(false);
    awaitsValue = /(?:^|:)\s*(?:#.*)?$/.test(rest);
    if (/(?:^|\s)[|>][-+\d]*\s*(?:#.*)?$/.test(rest)) inText = open.at(-1)?.column ?? -1;
  }
  return undefined;
}
