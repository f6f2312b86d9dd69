/** Recognizes variable assignments among a command's words. */
import type { Assignment, Word } from "./script";

const text = (plain: string): Word => (plain === "" ? [] : [{ kind: "text", text: plain, quoted: false }]);

/**
 * Parses `NAME=value`, `NAME+=value` or `NAME[…]=value`, where the name and operator must be literal. Returns an empty
 * list for other words.
 * @param list the elements of `NAME=(…)`. If any has an explicit index, each becomes a separate assignment.
 */
export function assignmentsOf(word: Word, list: readonly Word[] | undefined): readonly Assignment[] {
  const whole = assignmentOf(word);
  if (whole === undefined || list === undefined) return whole === undefined ? [] : [whole];
  const placed = list.map(([first, ...rest]) =>
    first?.kind === "text" && first.text.startsWith("[")
      ? assignmentOf([{ ...first, text: whole.name + first.text }, ...rest])
      : undefined,
  );
  if (placed.every((one) => one === undefined)) return [{ ...whole, list }];
  return [
    { ...whole, list: [] },
    ...list.map((one, i) => placed[i] ?? { ...whole, append: true, list: [one] }),
  ];
}

function assignmentOf([first, ...rest]: Word): Assignment | undefined {
  if (first?.kind !== "text" || first.quoted) return undefined;
  const whole = /^([A-Za-z_]\w*)(?:\[([^\]]*)\])?(\+?)=/.exec(first.text);
  if (whole !== null) {
    const [head, name = "", index, plus] = whole;
    const value = [...text(first.text.slice(head.length)), ...rest];
    return { name, append: plus === "+", value, ...(index === undefined ? {} : { index: text(index) }) };
  }
  // The subscript may contain expansions.
  const [, name, begun = ""] = /^([A-Za-z_]\w*)\[([^\]]*)$/.exec(first.text) ?? [];
  const close = rest.findIndex((p) => p.kind === "text" && /^[^\]]*\]\+?=/.test(p.text));
  const last = rest[close];
  if (name === undefined || last?.kind !== "text") return undefined;
  const [head = "", before = "", plus] = /^([^\]]*)\](\+?)=/.exec(last.text) ?? [];
  return {
    name,
    index: [...text(begun), ...rest.slice(0, close), ...text(before)],
    append: plus === "+",
    value: [...text(last.text.slice(head.length)), ...rest.slice(close + 1)],
  };
}
