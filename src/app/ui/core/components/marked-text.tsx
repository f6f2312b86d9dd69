/** A line of a command's output, with its highlighted texts. */
import type { ReactNode } from "react";
import { isUnbroken, type TextRun } from "../../../../shared/text/marked-output";

/** The outline takes no room, so that a table's columns stay aligned. */
const MARK =
  "rounded-em-sm bg-(--acting) box-decoration-clone font-bold text-(--ink) outline-[0.08em] outline-(--gold)";

/** Lower than a row, so that the marks of adjacent rows stay apart. */
const UNBROKEN = "inline-block indent-0 leading-[1.08] whitespace-pre";

export const MarkedText = ({ runs }: { readonly runs: readonly TextRun[] }): ReactNode =>
  runs.map(({ text, isMarked }, at) =>
    isMarked ? (
      <mark key={at} className={isUnbroken({ text, isMarked }) ? `${MARK} ${UNBROKEN}` : MARK}>
        {text}
      </mark>
    ) : (
      text
    ),
  );
