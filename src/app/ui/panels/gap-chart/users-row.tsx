/** Shows when users sent requests and when those failed. */
import type { ReactNode } from "react";
import type { Curve, Outage } from "../../../../scene/gap/types";
import { gapMessages } from "../../../i18n/gap";
import { placeOf, type Scale } from "./scale";

/** Failure percentage. 100 only if every request failed. */
const percentOf = ({ failed, total }: Outage): number =>
  failed === total ? 100 : Math.max(1, Math.min(99, Math.round((100 * failed) / total)));

interface UsersRowProps {
  readonly name: string;
  readonly curve: Curve;
  readonly scale: Scale;
}

export function UsersRow({ name, curve: { asked: requests, outages }, scale }: UsersRowProps): ReactNode {
  const words = gapMessages();
  const { x, widthOf } = scale;
  return (
    <div className="gap-users">
      <span className="gap-name">{name}</span>
      {requests.map((span, i) => (
        <i key={i} style={placeOf(scale, span)} />
      ))}
      {outages.length === 0 && <p>{requests.length > 0 ? words.noneFailed : words.nobody}</p>}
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
          <b key={i} style={placeOf(scale, outage)} title={count} data-outage={side ?? ""}>
            {side && <span>{label}</span>}
          </b>
        );
      })}
    </div>
  );
}
