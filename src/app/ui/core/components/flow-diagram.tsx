/**
 * Draws a `flow` block: a box for each line, with arrows between them. Its styles are inline, since a slide, an article
 * and a handout share no style sheet.
 */
import type { CSSProperties, ReactNode } from "react";

/** `> NAME: DETAIL`, where `>` marks the current stage, and only the name is required. */
const STAGE = /^(?<mark>> +)?(?<name>.*?)(?:: +(?<detail>.*))?$/;

const LIST: CSSProperties = { padding: 0, listStyle: "none", lineHeight: 1.25, breakInside: "avoid" };
const ARROW: CSSProperties = {
  display: "block",
  width: 0,
  margin: "0.14em 0 0.14em 2em",
  border: "0.4em solid transparent",
  borderTopColor: "var(--mut, #555)",
  borderBottomWidth: 0,
  forcedColorAdjust: "none",
};
const BOX: CSSProperties = {
  display: "flex",
  flexWrap: "wrap",
  alignItems: "baseline",
  columnGap: "0.8em",
  padding: "0.26em 0.7em",
  border: "0.07em solid var(--line2, #999)",
  borderRadius: "0.4em",
  background: "var(--card, none)",
};
const CURRENT: CSSProperties = {
  ...BOX,
  border: "0.14em solid var(--gold, #111)",
  background: "var(--acting, #eee)",
};
const LATER: CSSProperties = {
  ...BOX,
  border: "0.07em dashed var(--line2, #999)",
  background: "none",
  color: "var(--mut, #555)",
};
const NAME: CSSProperties = { flex: "1 1 13em", fontWeight: 680 };
const DETAIL: CSSProperties = { flex: "1.2 1 19em", fontSize: "max(var(--min-font, 0px), 0.84em)" };

interface Props {
  readonly text: string;
  /** Renders inline Markdown. */
  readonly render: (part: string) => ReactNode;
}

export function FlowDiagram({ text, render }: Props): ReactNode {
  const lines = text.split("\n").flatMap((line) => line.trim() || []);
  const stages = lines.map((line): Partial<Record<string, string>> => STAGE.exec(line)?.groups ?? {});
  const current = stages.findIndex(({ mark }) => mark !== undefined);
  return (
    <ol style={LIST} data-flow>
      {stages.map(({ name = "", detail }, at) => (
        <li key={at} style={{ margin: 0 }} aria-current={at === current ? "step" : undefined}>
          {at > 0 && <span style={ARROW} />}
          <span style={at === current ? CURRENT : current >= 0 && at > current ? LATER : BOX}>
            <span style={NAME}>{render(name)}</span> {detail && <span style={DETAIL}>{render(detail)}</span>}
          </span>
        </li>
      ))}
    </ol>
  );
}
