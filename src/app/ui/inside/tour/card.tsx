/** The card of a stop: the input and output of its component. */
import { Fragment } from "react";
import type { ReactNode } from "react";
import { insideMessages } from "../../../i18n/inside";
import { withShortNames } from "../../../i18n/short-names";
import { text } from "../../../i18n/text";
import { firstPart } from "../../../../shared/text/path";
import { openInside } from "../../actions/inside-actions";
import { Button } from "../../components/button";
import { useCluster } from "../../store/cluster-store";
import { entityMark } from "../../store/entity-mark";
import { AnchoredCard } from "./anchored-card";
import type { Stop } from "./stops";
import type { Row } from "./summaries";

/** Larger counts are shown as a number only. */
const MAX_SQUARES = 8;

function Squares({ want, have }: NonNullable<Row["count"]>): ReactNode {
  const kindOf = (at: number): string => {
    if (have === undefined) return "wanted";
    return at >= have ? "missing" : at >= want ? "extra" : "present";
  };
  return Array.from({ length: Math.max(want, have ?? 0) }, (_, at) => (
    <i key={at} data-square={kindOf(at)} />
  ));
}

export function Card({ stop }: { readonly stop: Stop }): ReactNode {
  const { title, rows, place, state, path, about } = stop;
  const short = withShortNames(useCluster(({ config }) => config));
  const actorId = path[0] ?? about[0] ?? "";
  const hasSquares = rows.every(({ count }) => Math.max(count?.want ?? 0, count?.have ?? 0) <= MAX_SQUARES);
  return (
    <AnchoredCard
      title={title}
      icon={place?.component ?? "kubectl"}
      state={state}
      anchor={entityMark("process", actorId)}
      fallback={entityMark("host", firstPart(actorId))}
    >
      {place && (
        <Button data-look-inside onClick={() => openInside(place)}>
          {text.menu.lookInside}
        </Button>
      )}
      <dl>
        {rows.map(({ label, value, count }) => (
          <Fragment key={label}>
            <dt>{insideMessages().tour.rows[label]}</dt>
            <dd>
              {count && hasSquares && <Squares {...count} />}
              {short(value)}
            </dd>
          </Fragment>
        ))}
      </dl>
    </AnchoredCard>
  );
}
