/** The lines below a card's name, broken for its width. Both the layout and the card use the result. */
import type { Card } from "../../../../scene/objects/types";
import { objectsMessages } from "../../../i18n/objects";
import { widthOf } from "../shared/kit/text";
import { aroundCount, linesOf, refusalTexts } from "./card-text";
import { CARD_INSET, EM } from "./chip-rows";
import { tableLinesOf } from "./table-lines";

export interface CardLine {
  readonly kind?: "count" | "code" | "refusal" | undefined;
  readonly start?: string;
  readonly strong?: string;
  readonly end?: string;
}

const MAX_WRAPPED_LINES = 5;
const MAX_ADDRESSES = 4;

/** @param width the card's outer width */
export const fits = (text: string, width: number): boolean => widthOf(text) * EM <= width - CARD_INSET;

/** A claim has its summary in its first line, so that it is as high as its pod. */
export const isLow = ({ role, missing, linkReason }: Card): boolean =>
  role === "claim" && !missing && !linkReason;

function wrapped(text: string, width: number, kind?: "refusal"): CardLine[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && (fits(longer, width) || lines.length === MAX_WRAPPED_LINES))
      lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.map((start) => ({ kind, start }));
}

function summaryLines(card: Card, width: number): CardLine[] {
  const { summary, missing, role } = card;
  if (missing || role === "subject" || role === "binding")
    return [
      // A generated name is often wider than its estimate.
      ...linesOf(card).flatMap((text) => wrapped(text, role === "subject" ? width - EM : width)),
      ...refusalTexts(card).flatMap((text) => wrapped(text, width, "refusal")),
    ];
  if (summary?.key === "table" && summary.rows.length > 0) {
    const { lines, omitted } = tableLinesOf(summary.rows, width);
    return [
      ...lines.map(({ head, rest, isIndented }): CardLine => {
        return { kind: "code", start: isIndented ? " " : "", strong: head, end: rest };
      }),
      ...(omitted > 0 ? [{ start: objectsMessages().more(omitted) }] : []),
      ...refusalTexts(card).flatMap((text) => wrapped(text, width, "refusal")),
    ];
  }
  if (!summary || !("want" in summary)) return isLow(card) ? [] : linesOf(card).map((start) => ({ start }));
  const [start, end] = aroundCount(summary);
  const count = { kind: "count", start, strong: String(summary.want) } as const;
  const image = { start: summary.image.replaceAll(/\s+/g, " ") };
  if (summary.key === "replicas") return [image, count];
  if (fits(start + count.strong + end, width)) return [{ ...count, end }];
  return end ? [count, { start: end.trim() }] : [image, { ...count, start: "replicas: " }];
}

/** The addresses of an EndpointSlice follow its count of ready endpoints, which also covers those left out. */
function withAddresses(lines: readonly CardLine[], { addresses = [], role }: Card): CardLine[] {
  const shown =
    addresses.length > MAX_ADDRESSES ? [...addresses.slice(0, MAX_ADDRESSES - 1), "…"] : addresses;
  return lines.toSpliced(role === "slice" ? 1 : 0, 0, ...shown.map((strong) => ({ strong })));
}

/** "Terminating" is too long to follow the kind. */
export const cardLinesOf = (card: Card, width: number): readonly CardLine[] => [
  ...(card.note === "ending" ? [{ start: objectsMessages().notes.ending }] : []),
  ...withAddresses(summaryLines(card, width), card),
  ...(card.linkReason ? wrapped(card.linkReason, width, "refusal") : []),
];
