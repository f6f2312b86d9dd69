/** The kinds of line that the diagram has, below it. */
import type { ReactNode } from "react";
import type { Row } from "../../../../scene/sequence/types";
import { sequenceMessages } from "../../../i18n/sequence";
import { Arrows } from "../shared/kit/arrow";
import { RowArrow, WrittenDisc } from "./row";

const KINDS = ["request", "watch", "answer", "write"] as const;
/** The width of a sample, and the end of its line (em). */
const SAMPLE = { width: 2.4, end: 2 };

export function Legend({ rows, em }: { readonly rows: readonly Row[]; readonly em: number }): ReactNode {
  const kinds = KINDS.filter((kind) => kind === "request" || rows.some((row) => row.kind === kind));
  return (
    <div className="seq-legend" aria-hidden>
      {kinds.map((kind) => (
        <small key={kind} style={{ paddingLeft: `${SAMPLE.width}em` }}>
          <Arrows em={em}>
            {kind === "write" ? (
              <WrittenDisc x={SAMPLE.end - 0.4} em={em} />
            ) : (
              <RowArrow kind={kind} from={0} to={SAMPLE.end} em={em} />
            )}
          </Arrows>
          {sequenceMessages().legend[kind]}
        </small>
      ))}
    </div>
  );
}
