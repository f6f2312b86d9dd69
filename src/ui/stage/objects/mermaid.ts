import type { ObjectsView } from "../../../scene/objects/types";
import { mermaidText } from "../../../shared/mermaid";
import { objectsWords } from "../../i18n/objects";
import { cardText, edgeText } from "./card-text";

/** What is drawn, as a flowchart. */
export function objectsMermaid({
  cards,
  edges,
  omitted,
}: Pick<ObjectsView, "cards" | "edges" | "omitted">): string {
  const ids = new Map(cards.map(({ id }, at) => [id, `n${at}`]));
  const lines = [
    ...cards.map((card) => {
      const label = cardText(card).map(mermaidText).join("<br/>");
      return `${ids.get(card.id)}["${label}"]${card.missing ? ":::missing" : ""}`;
    }),
    ...edges.map((edge) => {
      const arrow = edge.type === "owns" ? "-->" : `-.->|"${mermaidText(edgeText(edge))}"|`;
      return `${ids.get(edge.from)} ${arrow} ${ids.get(edge.to)}`;
    }),
    ...(omitted > 0 ? [`omitted["${mermaidText(objectsWords().omitted(omitted))}"]`] : []),
    "classDef missing fill:none,stroke:red,stroke-dasharray:5 5",
  ];
  return `flowchart LR\n${lines.map((line) => `  ${line}\n`).join("")}`;
}
