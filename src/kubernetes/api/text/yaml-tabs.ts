/** Finds the tabs that go-yaml rejects (`scannerc.go`). YAML 1.2 allows more, such as one on an empty line. */
import { CST, Lexer, YAMLParseError } from "yaml";

export const NO_TOKEN = "found character that cannot start any token";
const IN_PLAIN = "found a tab character that violates indentation";
const IN_BLOCK = "found a tab character where an indentation space is expected";

/** Deeper than any realistic indentation. The reader adds it to lines that only go-yaml allows where they are. */
export const DEEP = " ".repeat(200);

const tabError = (at: number, message: string): YAMLParseError =>
  new YAMLParseError([at, at + 1], "TAB_AS_INDENT", message);

/** The offset of the first tab that begins a line of the text before a column. */
function tabBefore(text: string, column: number): number | undefined {
  const found = [...text.matchAll(/\n *\t/g)].find(([start]) => (start.length - 2) % DEEP.length < column);
  return found && found.index + found[0].length - 1;
}

/** The end of the white space that begins at an offset. */
function endOfSpace(text: string, from: number): number {
  let end = from;
  while (/[ \t\r\n]/.test(text.charAt(end))) end++;
  return end;
}

/** The indentation of a block scalar, as its header states it or its first line has it. A tab there counts. */
function blockIndent(header: string, body: string, outer: number): number {
  const stated = /\d/.exec(header)?.[0];
  if (stated !== undefined) return outer + Number(stated);
  const first = body.search(/[^ \r\n]/);
  const column = first - body.lastIndexOf("\n", first) - 1;
  return Math.max(outer + 1, body[first] === "\t" ? column + 1 : column);
}

/** The first such tab, with go-yaml's message. */
export function misplacedTab(text: string): YAMLParseError | undefined {
  if (!text.includes("\t")) return undefined;
  let [at, lineStart, flowDepth] = [0, 0, 0];
  /** The column of the innermost block collection. */
  let indent = -1;
  /** The column of the node that a colon would make a key. Without one, a key may still begin, and no tab may. */
  let key: number | undefined;
  /** The white space up to here belongs to a scalar. */
  let scanned = 0;
  let header: string | undefined;
  let isScalar = false;
  for (const lexeme of new Lexer().lex(text)) {
    const type: string | null = isScalar ? "text" : CST.tokenType(lexeme);
    isScalar = type === "scalar";
    if (isScalar || type === "doc-mode" || type === "flow-error-end") continue;
    const end = at + lexeme.length;
    if (type === "text") {
      scanned = endOfSpace(text, end);
      const from = header === undefined ? at : at - 1;
      const column = header === undefined ? indent + 1 : blockIndent(header, text.slice(at, scanned), indent);
      const tab = tabBefore(text.slice(from, scanned), column);
      if (tab !== undefined) return tabError(from + tab, header === undefined ? IN_PLAIN : IN_BLOCK);
    }
    if (type === "space") {
      if (lexeme.includes("\t") && flowDepth === 0 && key === undefined && at >= scanned)
        return tabError(at + lexeme.indexOf("\t"), NO_TOKEN);
    } else if (type === "newline" || (type === "text" && header !== undefined)) {
      if (flowDepth === 0) key = undefined;
      if (type === "text") header = undefined;
    } else if (flowDepth === 0 && /^(?:seq-item|explicit-key|map-value)-ind$/.test(type ?? ""))
      indent = key ?? at - lineStart;
    else if (type !== "comment" && type !== "byte-order-mark") key ??= at - lineStart;
    if (type === "block-scalar-header") header = lexeme;
    if (type === "flow-map-start" || type === "flow-seq-start") flowDepth++;
    if ((type === "flow-map-end" || type === "flow-seq-end") && flowDepth > 0) flowDepth--;
    if (lexeme.includes("\n")) lineStart = at + lexeme.lastIndexOf("\n") + 1;
    at = end;
  }
  return undefined;
}
