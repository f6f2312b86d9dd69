/** The source lines of the objects in a manifest and of their fields, from the YAML parser's ranges. */
import { isMap, isNode, isScalar, isSeq, LineCounter } from "yaml";
import { isRecord } from "../../../shared/data/record";
import { endOfJson, itemsOf, valuesIn } from "./manifest";
import { parseYaml } from "./yaml";

export interface SourceObject {
  readonly object: Record<string, unknown>;
  /** The text of the document that contains the object, with its comments. */
  readonly document: string;
  /** One-based. */
  readonly line: number;
  /** The first line for each path. Paths have no list indices: `spec.ports.targetPort`. */
  readonly fields: ReadonlyMap<string, number>;
}

/** Splits YAML documents and streams of JSON values without dropping a character. */
function* documentsIn(text: string): Generator<string> {
  for (let rest of text.split(/(?<=^---(?:[ \t].*)?\r?\n)|^(?=---\s)/m)) {
    for (let count = /^\s*\{/.test(rest) ? valuesIn(rest).length : 1; count > 1; count--) {
      const end = endOfJson(rest);
      yield rest.slice(0, end);
      rest = rest.slice(end);
    }
    yield rest;
  }
}

/** The nodes of the objects that `itemsOf` returns. */
function itemNodes(node: unknown): readonly unknown[] {
  const items = isMap(node) && String(node.get("kind")).endsWith("List") ? node.get("items") : undefined;
  return isSeq(items) ? items.items.flatMap(itemNodes) : [node];
}

function* keysIn(node: unknown, prefix: string): Generator<readonly [path: string, key: unknown]> {
  if (isSeq(node)) for (const item of node.items) yield* keysIn(item, prefix);
  if (!isMap(node)) return;
  for (const { key, value } of node.items) {
    if (!isScalar(key)) continue;
    const path = prefix + String(key.value);
    yield [path, key];
    yield* keysIn(value, `${path}.`);
  }
}

function objectsOfDocument(document: string, linesBefore: number): readonly SourceObject[] {
  const [read] = valuesIn(document);
  if (!read?.ok || !isRecord(read.value)) return [];
  const { doc, text } = parseYaml(document);
  const counter = new LineCounter();
  counter.addNewLine(0);
  for (const { index } of text.matchAll(/\n/g)) counter.addNewLine(index + 1);
  const lineOf = (node: unknown): number =>
    linesBefore + counter.linePos(isNode(node) ? (node.range?.[0] ?? 0) : 0).line;
  const nodes = itemNodes(doc.contents);
  return itemsOf(read.value).map((object, i) => ({
    object,
    document,
    line: lineOf(nodes[i]),
    fields: new Map([...keysIn(nodes[i], "")].toReversed().map(([path, key]) => [path, lineOf(key)])),
  }));
}

/** Skips documents that cannot be parsed. */
export function* sourceObjects(text: string): Generator<SourceObject> {
  let linesBefore = 0;
  for (const document of documentsIn(text)) {
    yield* objectsOfDocument(document, linesBefore);
    linesBefore += document.split("\n").length - 1;
  }
}
