/** The lines of keys and of errors in any YAML document. They count from 1. */
import { isNode, isSeq } from "yaml";
import { membersOf, rangesIn } from "./source-lines";
import { inspectYaml, resolved } from "./yaml";
import { goYamlError } from "./yaml-problem";

export interface YamlLines {
  /** Undefined if the document is invalid. */
  readonly value: unknown;
  /** The line of the key or list item at a path, or of the last one on the way that exists. */
  lineOf(path: readonly (string | number)[]): number;
}

const startOf = (node: unknown): number | undefined => (isNode(node) ? node.range?.[0] : undefined);

export function yamlLines(text: string): YamlLines {
  const { read, parsed } = inspectYaml(text, true);
  if (!read.ok || parsed === undefined) return { value: undefined, lineOf: () => 1 };
  const { doc } = parsed;
  const rangeAt = rangesIn(parsed.text);
  const maps = new Map<unknown, ReturnType<typeof membersOf>>();
  const member = (node: unknown, key: string | number): readonly [key: unknown, value: unknown] => {
    const list = resolved(node, doc);
    if (typeof key === "number") return isSeq(list) ? [list.items[key], list.items[key]] : [null, null];
    if (!maps.has(node)) maps.set(node, membersOf(node, doc));
    const pair = maps.get(node)?.get(key);
    return [pair?.key, pair?.value];
  };
  return {
    value: read.value,
    lineOf(path) {
      let node: unknown = doc.contents;
      let start = 0;
      for (const key of path) {
        const [name, value] = member(node, key);
        start = startOf(name) ?? start;
        node = value;
      }
      return rangeAt(start).line;
    },
  };
}

/** Where go-yaml stops. For some errors, its message names the line before. */
export function yamlErrorLine(text: string): number {
  const { parsed, refusal } = inspectYaml(text, true);
  const error = goYamlError(parsed?.text ?? text, parsed?.doc.errors ?? []);
  if (error !== undefined) return error.line + 1;
  const start = startOf(refusal?.node) ?? 0;
  return rangesIn(parsed?.text ?? text)(start).line;
}
