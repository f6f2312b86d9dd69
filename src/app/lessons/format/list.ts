/** Parses the Markdown list in a block, such as answers or checks. */

export interface Item {
  readonly text: string;
  readonly line: number;
  /** True for `[x]`, false for `[ ]`, undefined without a checkbox. */
  readonly ticked: boolean | undefined;
}

const ITEM = /^ {0,3}(?:[-*+]|\d{1,3}[.)])[ \t]+(?<rest>.*)$/;
const BOX = /^(?:\[[ \t]*(?<tick>[xX✓]?)[ \t]*\]|(?<sign>[☐☑☒✅]))[ \t]*(?<rest>.*)$/;
const FENCE = /^(?<indent> *)(?<ticks>`{3,}(?!`)(?=[^`]*$)|~{3,})/;

function itemOf(rest: string, line: number): Item & { rows: string[] } {
  const box = BOX.exec(rest)?.groups;
  const ticked = box && ((box["tick"] ?? "").trim() !== "" || /^[☑☒✅]$/.test(box["sign"] ?? ""));
  return { text: "", line, ticked, rows: [box?.["rest"] ?? rest] };
}

/** Splits an incident's hints, one per list item, in display order. */
export function hintsIn(text: string): readonly string[] {
  const { before, items } = readList(text, 0);
  return [before, ...items.map((item) => item.text)].filter((hint) => hint !== "");
}

/** @returns the items with their line numbers, and the text before them */
export function readList(text: string, first: number): { before: string; items: readonly Item[] } {
  const before: string[] = [];
  const items: ReturnType<typeof itemOf>[] = [];
  let fence: { readonly indent: number; readonly ticks: string } | undefined;
  for (const [i, row] of text.split("\n").entries()) {
    const rows = items.at(-1)?.rows ?? before;
    const rest = ITEM.exec(row)?.groups?.["rest"];
    const { indent = "", ticks } = FENCE.exec(row)?.groups ?? {};
    if (fence) {
      // Code loses only its fence's indentation, and its dashes start no item.
      rows.push(row.slice(Math.min(fence.indent, row.length - row.trimStart().length)));
      if (ticks?.startsWith(fence.ticks) && row.trim() === ticks) fence = undefined;
    } else if (ticks !== undefined) {
      fence = { indent: indent.length, ticks };
      rows.push(row.trimStart());
    } else if (rest === undefined) {
      // Continuation lines may be indented.
      rows.push(row.replace(/^ {1,4}/, ""));
    } else items.push(itemOf(rest, first + i));
  }
  return {
    before: before.join("\n").trim(),
    items: items.map(({ rows, line, ticked }) => ({ text: rows.join("\n").trim(), line, ticked })),
  };
}
