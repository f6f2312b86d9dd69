/** The source lines of the objects in a manifest and of their fields, from the YAML parser's ranges. */
import { isMap, isNode, isScalar, isSeq, LineCounter, type Document, type Pair } from "yaml";
import type { SourceRange } from "../../../shared/contracts/manifests";
import { isRecord } from "../../../shared/data/record";
import { itemsOf } from "./manifest";
import { sourceDocuments, type SourceDocument } from "./source-documents";
import { isMergeKey, resolved, scalarValue } from "./yaml";

export interface SourceObject {
  readonly object: Record<string, unknown>;
  /** The text of the document that contains the object, with its comments. */
  readonly document: string;
  /** One-based. */
  readonly line: number;
  /** The line of each path, such as `spec.ports[1].port`. Without its list indices, a path has its first line. */
  readonly fields: ReadonlyMap<string, number>;
}

/** Converts offsets to a range, which is cut at the end of its first line. */
export type RangeAt = (from: number, to?: number) => SourceRange;

/** Lines end with LF, CRLF or CR. A byte order mark counts as a column, as it does in the editor. */
export function rangesIn(text: string): RangeAt {
  const counter = new LineCounter();
  const ends: number[] = [];
  counter.addNewLine(0);
  for (const { 0: ending, index } of text.matchAll(/\r\n?|\n/g)) {
    ends.push(index);
    counter.addNewLine(index + ending.length);
  }
  return (from, to = Infinity) => {
    const { line, col } = counter.linePos(from);
    const start = from - (col - 1);
    const end = ends[line - 1] ?? text.length;
    return { line, column: Math.min(from, end) - start, endColumn: Math.min(to, end) - start };
  };
}

/** Converts the offsets of a document's syntax tree to ranges in its file. */
export function nodeRanges({ text, start, parsed }: SourceDocument, inFile: RangeAt): RangeAt {
  if (parsed === undefined || parsed.text.length === text.length)
    return (from, to = Infinity) => inFile(start + from, start + to);
  // Lines were indented for the parser, which keeps each position's distance from the end of its line.
  const inParsed = rangesIn(parsed.text);
  const ends = [...text.matchAll(/\r\n?|\n|$/g)].map(({ index }) => index);
  return (from, to = Infinity) => {
    const { line, column, endColumn } = inParsed(from);
    const offset = start + (ends[line - 1] ?? text.length) - (endColumn - column);
    return inFile(offset, offset + to - from);
  };
}

/** The entries of a mapping that take effect, by name: merged ones too, and the last of duplicates. */
export function membersOf(node: unknown, doc: Document): ReadonlyMap<string, Pair> {
  const members = new Map<string, Pair>();
  const map = resolved(node, doc);
  for (const pair of isMap(map) ? map.items : []) {
    const key = resolved(pair.key, doc);
    if (isMergeKey(pair.key)) {
      const merged = resolved(pair.value, doc);
      for (const from of isSeq(merged) ? merged.items.toReversed() : [merged])
        for (const [name, member] of membersOf(from, doc)) members.set(name, member);
    } else if (isScalar(key)) members.set(String(scalarValue(key)), pair);
  }
  return members;
}

/** The nodes of the objects that `itemsOf` returns. */
export function itemNodes(node: unknown, doc: Document): readonly unknown[] {
  const members = membersOf(node, doc);
  const [kind, items] = ["kind", "items"].map((name) => resolved(members.get(name)?.value, doc));
  const isList = isScalar(kind) && String(kind.value).endsWith("List") && isSeq(items);
  return isList ? items.items.flatMap((item) => itemNodes(item, doc)) : [node];
}

export const withoutIndices = (path: string): string => path.replaceAll(/\[\d+\]/g, "");

function* keysIn(node: unknown, parent: string): Generator<readonly [path: string, key: unknown]> {
  for (const [index, item] of isSeq(node) ? node.items.entries() : []) {
    yield [`${parent}[${index}]`, item];
    yield* keysIn(item, `${parent}[${index}]`);
  }
  if (!isMap(node)) return;
  for (const { key, value } of node.items) {
    if (!isScalar(key)) continue;
    const path = (parent && `${parent}.`) + String(key.value);
    yield [path, key];
    yield [withoutIndices(path), key];
    yield* keysIn(value, path);
  }
}

function objectsOfDocument(document: SourceDocument, inFile: RangeAt): readonly SourceObject[] {
  const { read, parsed, text } = document;
  if (!read.ok || !isRecord(read.value) || parsed === undefined) return [];
  const rangeAt = nodeRanges(document, inFile);
  const lineOf = (node: unknown): number => rangeAt(isNode(node) ? (node.range?.[0] ?? 0) : 0).line;
  const nodes = itemNodes(parsed.doc.contents, parsed.doc);
  return itemsOf(read.value).map((object, i) => ({
    object,
    document: text,
    line: lineOf(nodes[i]),
    fields: new Map([...keysIn(nodes[i], "")].toReversed().map(([path, key]) => [path, lineOf(key)])),
  }));
}

/** Skips documents that cannot be parsed. */
export function* sourceObjects(text: string): Generator<SourceObject> {
  const inFile = rangesIn(text);
  for (const document of sourceDocuments(text)) yield* objectsOfDocument(document, inFile);
}
