/** Parses YAML as kubectl and the API server do (go-yaml v2): each document becomes a JSON value. */
import {
  Composer,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  Parser,
  visit,
  type Document,
  type Scalar,
  type YAMLMap,
} from "yaml";
import { assertDefined } from "../../../shared/assert";
import { MAX_DEPTH, MaxDepthError, shallowYamlTokens } from "../../../shared/data/max-depth";
import { isRecord } from "../../../shared/data/record";
import { decodeBytes, fromUtf8 } from "../../../shared/encoding/base64";
import { numberProblem } from "./json";
import { characterProblem, yamlProblem } from "./yaml-problem";
import { DEEP } from "./yaml-tabs";
import { resolvePlain } from "../../../shared/text/yaml-scalar";

export type Read =
  | {
      readonly ok: true;
      readonly value: unknown;
      /** Paths of duplicate fields, such as `spec.containers[0].name`. */
      readonly duplicates: readonly string[];
    }
  | { readonly ok: false; readonly error: string };

/** The reason why a well-formed document has no JSON value. */
export type Refusal = "depth" | "aliasing" | "unknown-alias" | "number" | "key" | "type";

export interface InspectedYaml {
  readonly read: Read;
  /** Missing if the text nests too deeply. */
  readonly parsed: ParsedYaml | undefined;
  readonly refusal?: { readonly reason: Refusal; readonly node: unknown };
}

export interface ParsedYaml {
  readonly doc: Document;
  /** The text that the ranges refer to. It has the original's lines, but some may be indented further. */
  readonly text: string;
}

/** Parses the first document. Errors match go-yaml's, with line numbers relative to the document. */
export const readYaml = (text: string): Read => inspectYaml(text).read;

/**
 * Like `readYaml`, with the syntax tree.
 * @param isRounding integers above 2^53 become floats, as in Helm's values, instead of an error
 */
export function inspectYaml(source: string, isRounding = false): InspectedYaml {
  // Unlike the parser, go-yaml also ends a line at a lone carriage return.
  const text = source.replace(/\r(?!\n)/g, "\n");
  let parsed: ParsedYaml | undefined;
  try {
    parsed = parseYaml(text);
    const problem = characterProblem(text) ?? yamlProblem(parsed.text, parsed.doc.errors);
    if (problem !== undefined) return { read: { ok: false, error: `yaml: ${problem}` }, parsed };
    const duplicates = new Set<string>();
    const reading = { ...parsed, duplicates, isRounding, read: 0, aliased: 0, aliases: 0 };
    const value = valueOf(parsed.doc.contents, reading, "", 0);
    return { read: { ok: true, value, duplicates: [...duplicates] }, parsed };
  } catch (e) {
    if (!(e instanceof Unreadable || e instanceof MaxDepthError)) throw e;
    const refusal = e instanceof Unreadable ? e.refusal : ({ reason: "depth", node: undefined } as const);
    return { read: { ok: false, error: `yaml: ${e.message}` }, parsed, refusal };
  }
}

const SETTINGS = {
  schema: "failsafe",
  uniqueKeys: false,
  merge: false,
  resolveKnownTags: false,
  strict: true,
  logLevel: "silent",
} as const;

function firstDocument(text: string): Document {
  const tokens = shallowYamlTokens(new Lexer().lex(text), new Parser());
  const [first] = new Composer(SETTINGS).compose(tokens, true, text.length);
  const doc = assertDefined(first);
  // go-yaml needs no space before a comment that follows a quote or a bracket.
  doc.errors = doc.errors.filter(
    ({ code, pos: [at] }) =>
      code !== "MISSING_CHAR" || !/^["'[\]{},|>+\d-]#/.test(text.slice(at - 1, at + 1)),
  );
  return doc;
}

/** Each under-indented value that is repaired costs a reparse, so beyond this many the error is reported. */
const MAX_REINDENTS = 100;
const UNDER_INDENTED = /^Missing closing (["'])quote|^Flow .* sufficiently indented and end with a ([}\]])/;
const QUOTED_OR_BRACKET = /"(?:\\.|[^"\\])*"|'[^']*'|[{}[\]]/gs;

/** go-yaml allows quoted and flow values to continue at any indentation, so re-indent such lines for the parser. */
function parseYaml(text: string): ParsedYaml {
  const first = { doc: firstDocument(text), text };
  let { doc } = first;
  let moved = text;
  for (let round = 0; doc.errors.length > 0; round++) {
    const [error] = doc.errors;
    const [, quote, bracket] = UNDER_INDENTED.exec(error?.message ?? "") ?? [];
    const from = moved.lastIndexOf("\n", error?.pos[0]);
    const end =
      quote === undefined ? (bracket && endOfBrackets(moved, from)) || -1 : moved.indexOf(quote, from);
    const inner = moved.slice(from, end);
    if (from < 0 || end < 0 || round === MAX_REINDENTS || inner.startsWith(`\n${DEEP}`)) return first;
    moved = moved.slice(0, from) + inner.replaceAll("\n", `\n${DEEP}`) + moved.slice(end);
    doc = firstDocument(moved);
  }
  return { doc, text: moved };
}

/** Finds the end of the bracket that is open at `from`. */
function endOfBrackets(text: string, from: number): number | undefined {
  let depth = 1;
  for (const { 0: found, index } of text.slice(from).matchAll(QUOTED_OR_BRACKET)) {
    if (/^[{[]/.test(found)) depth++;
    else if (/^[}\]]/.test(found) && --depth === 0) return from + index;
  }
  return undefined;
}

/** Thrown for input that the parser accepts, but go-yaml or JSON does not. */
class Unreadable extends Error {
  readonly refusal: NonNullable<InspectedYaml["refusal"]>;

  constructor(message: string, reason: Refusal, node: unknown) {
    super(message);
    this.refusal = { reason, node };
  }
}

const aliasTargets = new WeakMap<Document, ReadonlyMap<unknown, unknown>>();

/** The node that an alias refers to, or the node itself. The parser's `resolve` searches the document each time. */
export function resolved(node: unknown, doc: Document): unknown {
  if (!isAlias(node)) return node;
  const known = aliasTargets.get(doc);
  if (known !== undefined) return known.get(node);
  const anchors = new Map<string, unknown>();
  const targets = new Map<unknown, unknown>();
  visit(doc, {
    Node: (_key, each) => {
      if (isAlias(each)) targets.set(each, anchors.get(each.source));
      else if (each.anchor !== undefined) anchors.set(each.anchor, each);
    },
  });
  aliasTargets.set(doc, targets);
  return targets.get(node);
}

/** The state of a document being decoded. */
interface Reading extends ParsedYaml {
  readonly duplicates: Set<string>;
  readonly isRounding: boolean;
  /** The number of nodes decoded, in total and through aliases. */
  read: number;
  aliased: number;
  /** The current alias nesting depth. */
  aliases: number;
}

/** Detects excessive aliasing like go-yaml (`decode.go`): the allowed ratio shrinks as the document grows. */
function isBomb({ read, aliased }: Reading): boolean {
  if (aliased <= 100 || read <= 1000) return false;
  const share = read <= 400_000 ? 0.99 : Math.max(0.1, 0.99 - (0.89 * (read - 400_000)) / 3_600_000);
  return aliased / read > share;
}

function valueOf(node: unknown, reading: Reading, path: string, depth: number): unknown {
  reading.read++;
  if (reading.aliases > 0) reading.aliased++;
  if (isBomb(reading)) throw new Unreadable("document contains excessive aliasing", "aliasing", node);
  // Aliases can add depth that the parser does not see.
  if (depth >= MAX_DEPTH && (isSeq(node) || isMap(node))) throw new MaxDepthError();
  if (isAlias(node)) {
    const target = resolved(node, reading.doc);
    if (target === undefined)
      throw new Unreadable(`unknown anchor '${node.source}' referenced`, "unknown-alias", node);
    reading.aliases++;
    const value = valueOf(target, reading, path, depth + 1);
    reading.aliases--;
    return value;
  }
  if (isScalar(node)) return scalarValue(node, reading.isRounding ? undefined : path);
  if (isSeq(node)) return node.items.map((item, i) => valueOf(item, reading, `${path}[${i}]`, depth + 1));
  return isMap(node) ? mapOf(node, reading, path, depth) : null;
}

/** The type that go-yaml finds for a plain scalar. */
function typeOf(text: string): string {
  const value = resolvePlain(text);
  if (typeof value === "number") return /^[-+]?(?:0x.*|[^.e]*)$/i.test(text) ? "int" : "float";
  return value === null ? "null" : typeof value === "boolean" ? "bool" : "str";
}

/** @param path the field, if its number must be exact */
export function scalarValue(node: Scalar, path?: string): unknown {
  const text = (node.source ?? node.value ?? "") as string;
  const tag = /^tag:yaml\.org,2002:(binary|bool|float|int|null)$/.exec(node.tag ?? "")?.[1];
  if (tag === undefined && (node.type !== "PLAIN" || node.tag !== undefined)) return node.value ?? "";
  if (tag === "binary") {
    const bytes = decodeBytes(text.replaceAll("\n", ""));
    if (bytes === undefined)
      throw new Unreadable("!!binary value contains invalid base64 data", "type", node);
    // JSON replaces bytes that are not UTF-8.
    return fromUtf8(bytes) ?? bytes.map((byte) => String.fromCharCode(byte < 0x80 ? byte : 0xff_fd)).join("");
  }
  const type = tag && typeOf(text);
  if (type !== tag && (tag !== "float" || type !== "int"))
    throw new Unreadable(`cannot decode !!${type} \`${text}\` as a !!${tag}`, "type", node);
  const value = resolvePlain(text);
  if (typeof value !== "number") return value;
  if (!Number.isFinite(value)) throw new Unreadable(`json: unsupported value: ${text}`, "number", node);
  const problem =
    path === undefined || Number.isSafeInteger(value)
      ? undefined
      : numberProblem(text.replaceAll("_", ""), path);
  if (problem !== undefined) throw new Unreadable(problem, "number", node);
  return value;
}

function mapOf(node: YAMLMap, reading: Reading, path: string, depth: number): unknown {
  const made = new Map<string, unknown>();
  const own = new Set<string>();
  for (const { key, value } of node.items) {
    if (isMergeKey(key)) {
      // A merge overrides the keys above it. In a list, the first map wins.
      for (const from of isSeq(value) ? value.items.toReversed() : [value]) {
        const content = valueOf(from, reading, path, depth + 1);
        if (!isRecord(content))
          throw new Unreadable("map merge requires map or sequence of maps as the value", "type", key);
        for (const [k, v] of Object.entries(content)) made.set(k, v);
      }
      continue;
    }
    if (node.flow === true && isScalar(key) && key.type === "PLAIN" && isBroken(key, reading.text)) {
      throw new Unreadable("did not find expected ',' or '}'", "key", key);
    }
    const name = keyText(valueOf(key, reading, path, depth + 1), key, reading.text);
    const at = path === "" ? name : `${path}.${name}`;
    if (own.has(name)) reading.duplicates.add(at);
    own.add(name);
    made.set(name, valueOf(value, reading, at, depth + 1));
  }
  return Object.fromEntries(made);
}

/** Whether a key spans several lines, which is invalid. */
function isBroken({ range }: Scalar, text: string): boolean {
  return range !== null && range !== undefined && text.slice(range[0], range[1]).includes("\n");
}

export function isMergeKey(key: unknown): boolean {
  return isScalar(key) && key.type === "PLAIN" && key.value === "<<";
}

/** Converts a number or boolean key to a string, as JSON requires. */
function keyText(key: unknown, node: unknown, text: string): string {
  if (key === null && isScalar(node) && node.source === "") {
    const line = text.slice(0, node.range?.[0]).split("\n").length - 1;
    throw new Unreadable(`${line === 0 ? "" : `line ${line}: `}did not find expected key`, "key", node);
  }
  if (key === null) throw new Unreadable("unsupported map key of type: %!s(<nil>), key: <nil>", "type", node);
  if (typeof key === "object") throw new Unreadable(`invalid map key: ${goSyntax(key)}`, "key", node);
  return String(key as string | number | boolean);
}

/** Formats an invalid key like Go's `%#v`. Unrendered template braces are the usual cause. */
function goSyntax(value: unknown): string {
  if (value === null) return "interface {}(nil)";
  if (typeof value !== "object") return JSON.stringify(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(", ")}}`;
  const members = Object.entries(value).map(([key, member]) => `${JSON.stringify(key)}:${goSyntax(member)}`);
  return `map[interface {}]interface {}{${members.join(", ")}}`;
}

export const DOCUMENT_SEPARATOR = /^---(?:[ \t].*)?(?:\r?\n|$)/gm;

/** Splits a YAML stream at `---` lines. */
export function splitDocuments(text: string): string[] {
  return text.split(DOCUMENT_SEPARATOR);
}
