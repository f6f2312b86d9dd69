/** A command of a step's evidence, with its output. */
import { Fragment, type ReactNode } from "react";
import { absentMarks, excerptOf, hasMark, markLines } from "../../../../../shared/text/marked-output";
import { moveMessages } from "../../../../i18n/moves";
import { slideMessages } from "../../../../i18n/slide";
import { isTable, narrowTable, withoutPadding } from "../../../core/components/command-output";
import { MarkedText } from "../../../core/components/marked-text";
import { lessonMessages } from "../messages";
import { fitting } from "./fitting";
import type { CommandOutput } from "./show-evidence";

/** Longer output keeps only its marked lines. */
const MAX_WHOLE_LINES = 8;
/** The column scrolls sideways for a table up to this width. A wider one with marks wraps, so that they are in view. */
const MAX_MARKED_TABLE = 48;

export function CommandEvidence({ line, printed, marks }: CommandOutput): ReactNode {
  const text = narrowTable(printed);
  const texts = marks.map((mark) => mark.text);
  const lines = markLines(text, texts);
  const isMarked = lines.some(hasMark);
  const rows = isMarked && lines.length > MAX_WHOLE_LINES ? excerptOf(lines, 1) : lines;
  const shown = rows.flatMap((row) => (typeof row === "number" ? [] : row.text));
  const keepsColumns = isTable(shown) && !(isMarked && shown.some(({ length }) => length > MAX_MARKED_TABLE));
  const absent = absentMarks(text, texts);
  return (
    <figure className="lesson-evidence" data-command={line}>
      <figcaption>$ {line}</figcaption>
      <pre translate="no" tabIndex={0} data-table={keepsColumns || undefined} style={fitting(shown)}>
        {text === "" ? (
          lessonMessages().evidence.noOutput
        ) : isMarked ? (
          rows.map((row, at) => (
            <Fragment key={at}>
              {typeof row === "number" ? (
                slideMessages().omittedLines(row)
              ) : (
                <span className="text-(--ink)">
                  <MarkedText runs={keepsColumns ? row.runs : row.runs.map(withoutPadding)} />
                </span>
              )}
              {"\n"}
            </Fragment>
          ))
        ) : (
          <b>{text}</b>
        )}
      </pre>
      {marks
        .filter((mark) => absent.includes(mark.text))
        .map((mark) => (
          <p key={mark.line} className="text-smallest text-(--bad-text)">
            {moveMessages().atLine(mark.line, moveMessages().notInOutput(mark.text))}
          </p>
        ))}
    </figure>
  );
}
