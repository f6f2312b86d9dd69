/** Draws a chart's excerpt as values, template and result. Side by side, a template's line stands beside its result. */
import { Fragment, memo, useCallback, type CSSProperties, type ReactNode } from "react";
import type { ChartExcerpt, ChartRow, SourceBox, ValueLine } from "../../../../../scene/chart/types";
import { baseName } from "../../../../../shared/text/path";
import { chartMessages } from "../../../../i18n/chart";
import { styleVars } from "../../../core/components/style-vars";
import { Card } from "../../shared/kit/card";
import { Frame } from "../../shared/kit/frame";
import { MeasuredArrows, type Measurement } from "../../shared/kit/measured-arrows";
import { MONO_WIDTH, withWholeNames } from "../../shared/kit/text";
import { routeArrows } from "./arrows";
import "./chart.css";
import { columnsOf, formsOf, GAP, MARGIN, PADDING } from "./forms";

const Spoken = ({ children }: { readonly children: string }): ReactNode => (
  <span className="sr-only"> {children} </span>
);

const indented = (characters: number): CSSProperties =>
  styleVars({ "--indent": `${characters * MONO_WIDTH}em` });

/** A flag or a path has no space at which it could wrap. */
const breakableAfter = (boundary: RegExp, text: string): ReactNode =>
  text.split(boundary).map((part, at) => (
    <Fragment key={at}>
      {withWholeNames(part)}
      <wbr />
    </Fragment>
  ));

function Value({ path, text, depth = 0, state, target, readIn }: ValueLine): ReactNode {
  const words = chartMessages();
  const note = state === "unused" ? words.unused : readIn && words.readIn(baseName(readIn));
  return (
    <li
      style={indented(2 * depth)}
      data-chart-value={path}
      data-overridden={state === "overridden" || undefined}
      data-unused={state === "unused" || undefined}
      data-failed={state === "failed" || undefined}
    >
      <code>
        <span data-span={state === "marked" ? state : undefined}>{breakableAfter(/(?<==)/, text)}</span>
      </code>
      {(state === "overridden" || state === "failed") && <Spoken>{words.spoken[state]}</Spoken>}
      {target !== undefined && <Spoken>{words.spoken.readAt(target)}</Spoken>}
      {note && <small>{note}</small>}
    </li>
  );
}

function Source({ kind, name, lines, omitted }: SourceBox): ReactNode {
  const words = chartMessages();
  return (
    <Card surface="zone" data-source={kind}>
      <h3>{kind === "file" ? `-f ${name}` : kind === "release" ? words.kept(name) : name}</h3>
      <ul>
        {lines.map((line, at) => (
          <Fragment key={at}>
            {line.parents?.map((parent, index, { length }) => (
              <li key={index} style={indented(2 * ((line.depth ?? 0) - length + index))}>
                <code>{parent}</code>
              </li>
            ))}
            <Value {...line} />
          </Fragment>
        ))}
        {omitted > 0 && <li className="chart-fold">… {kind !== "default" && words.more(omitted)}</li>}
      </ul>
    </Card>
  );
}

interface ColumnProps {
  readonly excerpt: ChartExcerpt;
  readonly side: keyof ChartRow;
}

function Cells({ excerpt: { rows, error, isTruncated }, side }: ColumnProps): ReactNode {
  const words = chartMessages();
  const isTemplate = side === "template";
  return rows.map((row, index) => (
    <div key={index}>
      {row[side].map((item, at) => {
        const style = indented(item.indent);
        if ("folded" in item)
          return (
            <p key={at} className="chart-fold" style={style}>
              … {(isTemplate || !isTruncated) && words.lines(item.folded)}
            </p>
          );
        const hasFailed = isTemplate && item.line === error?.line;
        return (
          <p
            key={at}
            style={style}
            data-template-line={isTemplate ? item.line : undefined}
            data-result-of={isTemplate ? undefined : item.line}
            data-failed={hasFailed || undefined}
          >
            <Spoken>{words.spoken[isTemplate ? "line" : "from"](item.line)}</Spoken>
            <code>
              {item.spans.map(({ text, kind }, position) => (
                <span key={position} data-span={kind}>
                  {withWholeNames(text)}
                </span>
              ))}
            </code>
            {hasFailed && <Spoken>{words.spoken.failed}</Spoken>}
          </p>
        );
      })}
    </div>
  ));
}

function Result({ excerpt }: Pick<ColumnProps, "excerpt">): ReactNode {
  const { rows, error, isTruncated } = excerpt;
  const words = chartMessages();
  const hasLines = rows.some(({ result }) => result.length > 0);
  return (
    <Card surface="zone" data-side="result" isFailing={error && !hasLines}>
      <h3>{error && !hasLines ? words.error : words.result}</h3>
      {hasLines && <Cells excerpt={excerpt} side="result" />}
      {error && <output data-chart-error>{breakableAfter(/(?<=\/)/, error.message)}</output>}
      {!error && !hasLines && <small>{isTruncated ? "…" : words.empty}</small>}
    </Card>
  );
}

export const ChartDrawing = memo(function ChartDrawing({ excerpt }: Pick<ColumnProps, "excerpt">): ReactNode {
  const { chart, release, sources, template, rows, pointed } = excerpt;
  const words = chartMessages();
  const tracks = (form: "wide" | "stacked"): string =>
    columnsOf(excerpt, form)
      .map((width) => `minmax(0, ${width}fr)`)
      .join(" ");
  const route = useCallback((measurement: Measurement) => routeArrows(excerpt, measurement), [excerpt]);
  return (
    <Frame
      className="chart-picture"
      forms={formsOf(excerpt)}
      subject={JSON.stringify(excerpt)}
      role="group"
      aria-label={chart === "" ? words.error : words.label(chart, release)}
      data-chart={chart}
    >
      <div
        className="chart-columns"
        style={styleVars({
          "--columns": tracks("wide"),
          "--stacked-columns": tracks("stacked"),
          "--rows": `${rows.length + 1}`,
          "--padding": `${PADDING}em`,
          "--gap": `${GAP}em`,
          "--margin": `${MARGIN}em`,
        })}
      >
        {sources.length > 0 && (
          <div className="chart-values">
            {sources.map((source, at) => (
              <Source key={at} {...source} />
            ))}
          </div>
        )}
        {template !== undefined && (
          <Card surface="zone" data-side="template" data-reads={pointed.join(" ")}>
            <h3>{template}</h3>
            <Cells excerpt={excerpt} side="template" />
          </Card>
        )}
        <Result excerpt={excerpt} />
      </div>
      <MeasuredArrows route={route} />
    </Frame>
  );
});
