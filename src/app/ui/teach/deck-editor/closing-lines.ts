/** Enter keeps a manifest's indentation, with which a closing fence or a here-document's `EOF` would close nothing. */
import { EditorState, type Extension } from "@codemirror/state";
import { blocksOf } from "../deck/edits";

const HERE_DOCUMENT = /^\s*\$ .*<<-?\s*["']?(\w+)/;
const FENCE = /^\s*(?:`{3}|~{3})/;
const BARE_FENCE = /^ {0,3}(?:`{3,}|~{3,})\s*$/;

const indentOf = (row: string): string => row.slice(0, row.length - row.trimStart().length);

/** The row that opens the block or here-document that the row `at` closes. */
function openingOf(rows: readonly string[], at: number): string | undefined {
  const block = blocksOf(rows).find(({ open, close }) => open < at && at <= close);
  if (!block) return undefined;
  if (block.close === at) {
    // In a block that is closed already, an indented fence is content.
    const next = rows.find((row, i) => i > at && FENCE.test(row) && indentOf(row).length < 4);
    return BARE_FENCE.test(next ?? "") ? undefined : rows[block.open];
  }
  const word = rows[at]?.trim();
  const last = rows.slice(block.open, at).findLast((row) => row.trim() === word || HERE_DOCUMENT.test(row));
  return HERE_DOCUMENT.exec(last ?? "")?.[1] === word ? last : undefined;
}

/** Gives a closing line the indentation of its opening, as it is typed. */
export const closingLines: Extension = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.isUserEvent("input")) return transaction;
  const { newDoc, newSelection } = transaction;
  const { from, number, text } = newDoc.lineAt(newSelection.main.head);
  const opening = /^\s+\S+$/.test(text) ? openingOf(newDoc.toJSON(), number - 1) : undefined;
  if (opening === undefined || indentOf(text).length <= indentOf(opening).length) return transaction;
  const changes = { from, to: from + indentOf(text).length, insert: indentOf(opening) };
  return [transaction, { changes, sequential: true }];
});
