/** The list in a block: answers, or checks. */

export interface Item {
  readonly text: string;
  readonly line: number;
  /** Between `[x]` or `[ ]`; undefined without such a box. */
  readonly ticked: boolean | undefined;
}

const ITEM = /^ {0,3}(?:[-*+]|\d{1,3}[.)])[ \t]+(?<rest>.*)$/;
const BOX = /^(?:\[[ \t]*(?<tick>[xX✓]?)[ \t]*\]|(?<sign>[☐☑☒✅]))[ \t]*(?<rest>.*)$/;

function itemOf(rest: string, line: number): Item & { rows: string[] } {
  const box = BOX.exec(rest)?.groups;
  const ticked = box && ((box["tick"] ?? "").trim() !== "" || /^[☑☒✅]$/.test(box["sign"] ?? ""));
  return { text: "", line, ticked, rows: [box?.["rest"] ?? rest] };
}

/** The hints of an incident, in the order in which they are given: each item of a list is one. */
export function hintsIn(text: string): readonly string[] {
  const { before, items } = readList(text, 0);
  return [before, ...items.map((item) => item.text)].filter((hint) => hint !== "");
}

/** @returns the items with their lines, and what stands before them */
export function readList(text: string, first: number): { before: string; items: readonly Item[] } {
  const before: string[] = [];
  const items: ReturnType<typeof itemOf>[] = [];
  for (const [i, row] of text.split("\n").entries()) {
    const rest = ITEM.exec(row)?.groups?.["rest"];
    if (rest !== undefined) items.push(itemOf(rest, first + i));
    // What belongs to an item may be indented under it.
    else (items.at(-1)?.rows ?? before).push(row.replace(/^ {1,4}/, ""));
  }
  return {
    before: before.join("\n").trim(),
    items: items.map(({ rows, line, ticked }) => ({ text: rows.join("\n").trim(), line, ticked })),
  };
}
