/** Extracts JSON or YAML documents from a file's text, skipping other output between them. */
import { MAX_DEPTH } from "../../../shared/data/max-depth";
import { endOfString, readJson } from "../../../shared/data/read-json";
import { inspectJson } from "../../../kubernetes/api/text/json";
import { readYaml } from "../../../kubernetes/api/text/yaml";
import { readPlainYaml, UnsupportedYaml } from "./plain-yaml";
import { UnreadableError } from "./problem";

/** `managedFields` make up half of a dump, and a twin does not need them. */
const SKIPPED_KEYS: ReadonlySet<string> = new Set(["managedFields"]);
/** The unquoted redaction markers that some tools write. */
const HIDDEN_IN_JSON = /([:[,]\s*)(\*{3}[^*"\n]*\*{3})(?=\s*[,\]}])/g;
const HIDDEN_IN_YAML = /^([^"'\n]*?[:-] +)(\*{3}[^"\n]*)$/gm;
/** Warnings and errors of kubectl and its plugins that were saved with the output. */
const KUBECTL_NOISE = /^(?:(?:Warning|Unable to connect|Error from server|[WEI]\d{4} )\S*[: ]|```).*$/gm;

/** Receives each parse error. Parsing continues with the rest. */
type OnParseError = (error: UnreadableError) => void;

/** Yields the documents in a text. `isWanted` filters by declared kind before parsing. */
export function* documentsOf(
  input: string,
  isWanted: (kind: string) => boolean,
  onError: OnParseError,
): Generator<unknown> {
  let text = input.includes("\r") ? input.replaceAll(/\r\n?/g, "\n") : input;
  text = withoutLogs(text);
  let first = /\S/.exec(text)?.index;
  if (first !== undefined && /[WEIU`]/.test(text[first] ?? "")) {
    text = text.replace(KUBECTL_NOISE, "");
    first = /\S/.exec(text)?.index;
  }
  if (first === undefined) return;
  if (text[first] === "{" || text[first] === "[") yield* jsonIn(text, first, onError);
  else yield* yamlIn(text.includes("***") ? text.replace(HIDDEN_IN_YAML, '$1"$2"') : text, isWanted, onError);
}

/** Removes pod logs, which may look like anything. `cluster-info dump` marks their start and end. */
function withoutLogs(text: string): string {
  const START = "==== START logs ";
  const END = "==== END logs ";
  const parts: string[] = [];
  let kept = 0;
  for (let from = text.indexOf(START); from >= 0; from = text.indexOf(START, kept)) {
    parts.push(text.slice(kept, from));
    const end = text.indexOf(END, from);
    const line = end < 0 ? -1 : text.indexOf("\n", end);
    if (line < 0) return parts.join("");
    // Keep blank lines so that errors have the right line numbers.
    parts.push("\n".repeat(countNewlines(text, from, line)));
    kept = line;
  }
  return kept === 0 ? text : parts.join("") + text.slice(kept);
}

function countNewlines(text: string, from: number, to: number): number {
  let lines = 0;
  for (let at = text.indexOf("\n", from); at >= 0 && at < to; at = text.indexOf("\n", at + 1)) lines++;
  return lines;
}

const lineAt = (text: string, at: number): number => countNewlines(text, 0, at) + 1;

function* jsonIn(text: string, first: number, onError: OnParseError): Generator<unknown> {
  const next = /^[ \t]*[{[]/gm;
  for (let from = first; ;) {
    const end = endOfValue(text, from);
    const value = text.slice(from, end);
    const read = readJson(value) ?? readJson(value.replace(HIDDEN_IN_JSON, '$1"$2"'));
    if (read === undefined) {
      const { problem = "invalid", offset = 0 } = inspectJson(value);
      onError(new UnreadableError(`invalid JSON: ${problem}`, lineAt(text, from + offset)));
      yield readJson(upToLastItem(value));
    } else yield read;
    next.lastIndex = end;
    const found = next.exec(text);
    if (found === null) return;
    from = next.lastIndex - 1;
  }
}

/** The end of the object or array that starts at `from`, or the text's end if it is unterminated. */
function endOfValue(text: string, from: number): number {
  const marks = /["{}[\]]/g;
  marks.lastIndex = from;
  let depth = 0;
  for (let mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    if (mark[0] === '"') {
      const end = endOfString(text, mark.index);
      if (end < 0) break;
      marks.lastIndex = end;
    } else if (mark[0] === "{" || mark[0] === "[") depth++;
    else if (--depth === 0) return mark.index + 1;
  }
  return text.length;
}

/** Closes a truncated list after its last complete item. */
function upToLastItem(text: string): string {
  const marks = /["{}[\]]/g;
  const open: string[] = [];
  let end = 0;
  let around: readonly string[] = [];
  for (let mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    if (open.length > MAX_DEPTH) break;
    const [sign] = mark;
    if (sign === '"') {
      const next = endOfString(text, mark.index);
      if (next < 0) break;
      marks.lastIndex = next;
    } else if (sign === "{" || sign === "[") open.push(sign === "{" ? "}" : "]");
    else {
      open.pop();
      if (open.at(-1) !== "]" || (around.length > 0 && open.length > around.length)) continue;
      end = mark.index + 1;
      around = [...open];
    }
  }
  return text.slice(0, end) + around.toReversed().join("");
}

/** A document starts at `---`, or where a top-level key repeats, as in concatenated lists. */
function* yamlIn(
  text: string,
  isWanted: (kind: string) => boolean,
  onError: OnParseError,
): Generator<unknown> {
  const marks = /^(?:---(?=\s|$).*|([A-Za-z]\w*):.*)/gm;
  let keys = new Set<string>();
  let begin = 0;
  let kind = "";
  for (let mark = marks.exec(text); ; mark = marks.exec(text)) {
    const key = mark?.[1];
    if (mark === null || key === undefined || keys.has(key)) {
      const end = mark?.index ?? text.length;
      const from = begin;
      if (isWanted(kind)) yield yamlParts(text.slice(from, end), () => lineAt(text, from) - 1, onError);
      if (mark === null) return;
      begin = key === undefined ? marks.lastIndex : end;
      keys = new Set();
      kind = "";
    }
    if (key === undefined) continue;
    keys.add(key);
    if (key === "kind") kind = mark[0].slice(5).trim().replaceAll(/["']/g, "");
  }
}

/** Broken items to skip per document. With more, it is not a list of objects. */
const MAX_BROKEN_ITEMS = 8;

function yamlParts(text: string, linesBefore: () => number, onError: OnParseError): unknown {
  let left = text;
  for (let broken = 0; ; broken++) {
    try {
      return yamlDocument(left, linesBefore);
    } catch (e) {
      if (!(e instanceof UnreadableError)) throw e;
      onError(e);
      const rest = broken < MAX_BROKEN_ITEMS ? withoutItem(left, (e.line ?? 1) - linesBefore()) : undefined;
      if (rest === undefined) return undefined;
      left = rest;
    }
  }
}

/** Blanks the lines of the list item that contains `line`. */
function withoutItem(text: string, line: number): string | undefined {
  const lines = text.split("\n");
  const mark = /^ {0,2}- /.exec(lines.find((one) => /^ {0,2}- /.test(one)) ?? "")?.[0];
  if (mark === undefined) return undefined;
  let from = Math.min(line, lines.length) - 1;
  while (from >= 0 && lines[from]?.startsWith(mark) !== true) from--;
  if (from < 0) return undefined;
  let to = from + 1;
  while (to < lines.length && /^(?:\s|$)/.test(lines[to] ?? "") && lines[to]?.startsWith(mark) !== true) to++;
  return [...lines.slice(0, from), ...lines.slice(from, to).map(() => ""), ...lines.slice(to)].join("\n");
}

function yamlDocument(text: string, linesBefore: () => number): unknown {
  const lines = text.split("\n");
  if (lines.at(-1) === "") lines.pop();
  const parseItem = (from: number, to: number): unknown => {
    const item = lines.slice(from, to);
    item[0] = (item[0] ?? "").replace("-", " ");
    return parseFullYaml(item.join("\n"), () => linesBefore() + from);
  };
  try {
    return readPlainYaml(lines, SKIPPED_KEYS, parseItem);
  } catch (e) {
    if (e instanceof UnsupportedYaml || e instanceof UnreadableError) return parseFullYaml(text, linesBefore);
    throw e;
  }
}

function parseFullYaml(text: string, linesBefore: () => number): unknown {
  const read = readYaml(text);
  if (read.ok) return read.value;
  const line = Number(/\bline (\d+):/.exec(read.error)?.[1] ?? 1);
  // The twin stores this message, so it must not quote a value.
  const what = read.error
    .replace(/^yaml: (?:line \d+: )?/, "")
    .replace(/^(invalid map key|unknown anchor).*/s, "$1");
  throw new UnreadableError(`invalid YAML: ${what}`, linesBefore() + line);
}
