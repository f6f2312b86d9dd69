import { objectsMessages } from "../../../i18n/objects";
import type { TrafficGraph } from "../../../../scene/traffic/types";
import { mermaidText, withinLimits } from "../../../../shared/text/mermaid";
import { detailOf, failureLines, nameOf, rateOf } from "./labels";

const label = (...lines: readonly string[]): string =>
  `"${lines.filter(Boolean).map(mermaidText).join("<br/>")}"`;

/** Exports the displayed graph as a Mermaid flowchart. */
export const trafficMermaid = (view: TrafficGraph): string =>
  withinLimits(view.nodes.length, (count) => {
    const nodes = view.nodes.slice(0, count);
    const omitted = view.omitted + view.nodes.length - count;
    const ids = new Map(nodes.map(({ id }, index) => [id, `n${index}`]));
    const link = (from: string, arrow: string, to: string): string[] =>
      ids.has(from) && ids.has(to) ? [`${ids.get(from)} ${arrow} ${ids.get(to)}`] : [];
    const lines = [
      ...nodes.map((node) => `${ids.get(node.id)}[${label(nameOf(view, node.id), detailOf(node))}]`),
      ...nodes.flatMap(({ id, selects = [] }) => selects.flatMap((to) => link(id, "-.->", to))),
      ...view.edges.flatMap((edge) =>
        link(edge.from, `-->|${label(rateOf(edge), ...failureLines(edge))}|`, edge.to),
      ),
      ...(omitted > 0 ? [`omitted[${label(objectsMessages().omitted(omitted))}]`] : []),
    ];
    return `flowchart LR\n${lines.map((line) => `  ${line}\n`).join("")}`;
  });
