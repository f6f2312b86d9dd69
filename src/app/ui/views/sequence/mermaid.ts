/** A sequence as the text of a Mermaid diagram. */
import type { Row, RowKind, SequenceView } from "../../../../scene/sequence/types";
import { mermaidText, withinLimits } from "../../../../shared/text/mermaid";
import { sequenceMessages } from "../../../i18n/sequence";
import { fullName, rowText } from "./labels";

const ARROWS: Readonly<Partial<Record<RowKind, string>>> = {
  write: "->>",
  request: "->>",
  answer: "-->>",
  watch: "--)",
};

export function toMermaid({ lanes, rows, isCut }: Pick<SequenceView, "lanes" | "rows" | "isCut">): string {
  const words = sequenceMessages();
  const ids = new Map(lanes.map(({ id }, at) => [id, `p${at}`]));
  // A Mermaid note needs at least one participant.
  const names = lanes.length > 0 ? lanes.map(fullName) : [words.you];
  const note = (text: string): string =>
    `Note over p0${names.length > 1 ? `,p${names.length - 1}` : ""}: ${mermaidText(text)}`;
  const lineOf = (row: Row): string => {
    const arrow = row.isLost ? "-x" : ARROWS[row.kind];
    return arrow
      ? `${ids.get(row.from)}${arrow}${ids.get(row.to)}: ${mermaidText(rowText(row))}`
      : note(rowText(row));
  };
  const all = rows.map(lineOf);
  return withinLimits(all.length, (count) => {
    const lines = [
      ...names.map((name, at) => `participant p${at} as ${mermaidText(name)}`),
      ...all.slice(0, count),
      ...(isCut || count < all.length ? [note(words.cut(count))] : []),
    ];
    return `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join("")}`;
  });
}
