/** The card of a stop: the input and output of its component. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { insideMessages } from "../../../i18n/inside";
import { withShortNames } from "../../../i18n/short-names";
import { text } from "../../../i18n/text";
import { openInside } from "../../core/actions/inside-actions";
import { Button } from "../../core/components/button";
import { useCluster } from "../../core/scene/cluster-store";
import { InlineIcon } from "../../core/components/component-icon";
import { CARD } from "./tour-frame";
import type { Stop } from "./stops";
import type { Row } from "./summaries";

/** Larger counts are shown as a number only. */
const MAX_SQUARES = 8;

const SQUARES = {
  wanted: "border-ink",
  present: "border-good bg-ready/25",
  missing: "border-dashed border-gold",
  extra: "border-bad bg-[linear-gradient(135deg,#0000_45%,var(--bad-text)_0_55%,#0000_0)]",
};

function Squares({ want, have }: NonNullable<Row["count"]>): ReactNode {
  return Array.from({ length: Math.max(want, have ?? 0) }, (_, at) => {
    const kind = have === undefined ? "wanted" : at >= have ? "missing" : at >= want ? "extra" : "present";
    return (
      <i
        key={at}
        className={clsx(
          "mr-[0.25em] inline-block size-[1em] rounded-em-sm border-2 align-[-0.15em]",
          SQUARES[kind],
        )}
      />
    );
  });
}

/** A step without a round keeps this height, so that the map stays in place. Beside a panel, the map needs it. */
const PLACE = "in-data-panels:hidden mx-4 mt-1 h-[3em] text-smaller [grid-area:below] stacked:h-auto";

export function Card({ stop }: { readonly stop: Stop | undefined }): ReactNode {
  const short = withShortNames(useCluster(({ config }) => config));
  if (!stop) return <div className={PLACE} />;
  const { title, rows, place, state } = stop;
  const hasSquares = rows.every(({ count }) => Math.max(count?.want ?? 0, count?.have ?? 0) <= MAX_SQUARES);
  return (
    <div
      role="group"
      aria-label={title}
      data-state={state}
      className={clsx(
        CARD,
        PLACE,
        "flex items-center justify-between gap-x-[1.4em] px-[0.7em] contain-inline-size stacked:flex-wrap stacked:py-1",
      )}
    >
      <h3 className="flex-none font-bold stacked:flex-1">
        <InlineIcon name={place?.component ?? "kubectl"} />
        {title}
      </h3>
      <dl className="flex min-w-0 flex-1 gap-x-[1.4em] stacked:order-1 stacked:basis-full stacked:flex-col">
        {rows.map(({ label, value, count }) => (
          <div key={label} className="flex min-w-0 items-center gap-[0.5em]">
            <dt className="flex-none">{insideMessages().tour.rows[label]}</dt>
            <dd
              className="line-clamp-2 font-semibold wrap-anywhere stacked:line-clamp-4 stacked:whitespace-pre-line"
              title={short(value)}
            >
              {count && hasSquares && <Squares {...count} />}
              {short(value)}
            </dd>
          </div>
        ))}
      </dl>
      {place && (
        <Button data-look-inside onClick={() => openInside(place)}>
          {text.menu.lookInside}
        </Button>
      )}
    </div>
  );
}
