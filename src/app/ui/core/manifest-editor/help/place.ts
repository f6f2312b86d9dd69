/** Finds the mapping or list in which the cursor is, by indentation. */
import type { EditorState, Text, TransactionSpec } from "@codemirror/state";
import { textIn } from "../../../../../shared/data/record";
import { documentsOf, type YamlDocument } from "./documents";
import { isContinued, parentAt, type OutlineNode } from "./outline";
import { readLine, type YamlLine } from "./yaml-line";

const byText = new WeakMap<Text, readonly YamlDocument[]>();
let latest: WeakRef<readonly YamlDocument[]> | undefined;

export function documentsIn({ doc }: EditorState): readonly YamlDocument[] {
  const documents = byText.get(doc) ?? documentsOf(doc.toString(), latest?.deref());
  byText.set(doc, documents);
  latest = new WeakRef(documents);
  return documents;
}

export interface Place {
  readonly document: YamlDocument;
  /** The offset of the line in the whole text. */
  readonly lineStart: number;
  /** The line up to the cursor. */
  readonly before: YamlLine;
  readonly line: YamlLine;
  /** The node that contains the line's key or word. */
  readonly parent: OutlineNode;
  /** The line's key, if it has one. */
  readonly keyNode: OutlineNode | undefined;
}

/** Undefined on a line that separates documents, or that continues a scalar or a flow collection. */
export function placeAt(state: EditorState, pos: number): Place | undefined {
  const { from: lineStart, text } = state.doc.lineAt(pos);
  const document = documentsIn(state).findLast(({ from }) => from <= pos);
  if (document === undefined || /^(?:---|\.\.\.)(?:\s|$)/.test(text)) return undefined;
  const { root, nodes } = document.read();
  const offset = Math.max(0, lineStart - document.from);
  const [before, line] = [readLine(text.slice(0, pos - lineStart)), readLine(text)];
  const last = nodes.findLast((node) => node.offset < offset) ?? root;
  const indent = text.trim() === "" ? before.indent : line.indent;
  if (isContinued(last) && indent > last.column) return undefined;
  const own = nodes.findLast((node) => node.offset === offset);
  const keyNode = own?.key === undefined ? undefined : own;
  const parent = keyNode?.parent ?? own ?? parentAt(last, indent, false);
  return { document, lineStart, before, line, parent, keyNode };
}

/** True on an unindented line of a document that has no key yet. */
export const isInEmptyDocument = ({ document, before }: Place): boolean =>
  document.read().nodes.length === 0 && before.indent === 0 && !before.hasComment;

/** True on an unindented line below the last field of an object. */
export function isAfterObject({ document, before, lineStart }: Place): boolean {
  const { root, nodes } = document.read();
  const isBelow = document.from + (nodes.at(-1)?.offset ?? 0) < lineStart;
  return isBelow && before.indent === 0 && textIn(root.data, "kind") !== "";
}

/** Moves the cursor to an empty document at the end of the text, which is added if there is none. */
export function appendDocument(state: EditorState): TransactionSpec {
  const { doc } = state;
  const hasContent = /^\s*[^\s#]/m.test(documentsIn(state).at(-1)?.text ?? "");
  const insert = (doc.line(doc.lines).length > 0 ? "\n" : "") + (hasContent ? "---\n" : "");
  return {
    changes: { from: doc.length, insert },
    selection: { anchor: doc.length + insert.length },
    scrollIntoView: true,
  };
}
