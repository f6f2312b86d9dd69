/** Shows when users sent requests and when those failed. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import type { Curve, Outage } from "../../../../scene/gap/types";
import { gapMessages } from "../../../i18n/gap";
import { placeOf, type Scale } from "./scale";
import { RowName } from "./row-name";

/** Failure percentage. 100 only if every request failed. */
const percentOf = ({ failed, total }: Outage): number =>
  failed === total ? 100 : Math.max(1, Math.min(99, Math.round((100 * failed) / total)));

const SPAN = "absolute h-full min-w-0.75";

interface UsersRowProps {
  readonly name: string;
  readonly curve: Curve;
  readonly scale: Scale;
}

export function UsersRow({ name, curve: { asked: requests, outages }, scale }: UsersRowProps): ReactNode {
  const words = gapMessages();
  const { x, widthOf } = scale;
  return (
    <div className="mt-[0.25em] h-[1.3em] flex-none">
      <RowName>{name}</RowName>
      {requests.map((span, i) => (
        <i key={i} className={clsx(SPAN, "bg-(--available)")} style={placeOf(scale, span)} />
      ))}
      {outages.length === 0 && (
        <p className="relative text-center">{requests.length > 0 ? words.noneFailed : words.nobody}</p>
      )}
      {outages.map((outage, i) => {
        const count = words.failedOf(outage.failed, outage.total);
        const label = outage.total < 10 ? count : words.failed(percentOf(outage));
        const spaces = {
          inside: x(outage.to) - x(outage.from),
          after: x(outages[i + 1]?.from ?? Infinity) - x(outage.to),
          before: i === 0 ? x(outage.from) : 0,
        };
        const side = Object.entries(spaces).find(([, space]) => space > widthOf(`${label}  `))?.[0];
        return (
          <b
            key={i}
            className={clsx(SPAN, "bg-bad text-center font-semibold text-bg2")}
            style={placeOf(scale, outage)}
            title={count}
            data-outage={side ?? ""}
          >
            {side && (
              <span
                className={clsx(
                  side !== "inside" && "absolute mx-[0.5em] text-bad",
                  side === "after" && "left-full",
                  side === "before" && "right-full",
                )}
              >
                {label}
              </span>
            )}
          </b>
        );
      })}
    </div>
  );
}
