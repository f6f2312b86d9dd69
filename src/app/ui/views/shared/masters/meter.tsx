/** Counts copies, votes or running members against the quorum. */
import { Check, X } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import { insideMessages } from "../../../../i18n/inside";
import type { Meter } from "./model";

export function QuorumMeter({ counts, have, need, total, result }: Meter): ReactNode {
  const words = insideMessages().etcd;
  const isGood = result === "accepted" || result === "elected" || result === "quorum";
  const Sign = isGood ? Check : X;
  return (
    <div className="masters-meter" data-etcd-quorum={counts} data-have={have} data-need={need}>
      <span className="masters-ticks" aria-hidden>
        {Array.from({ length: total }, (_, at) => (
          <Fragment key={at}>
            <i data-ticked={at < have || undefined}>{at < have && <Check size="1.05em" strokeWidth={3} />}</i>
            {at === need - 1 && <hr />}
          </Fragment>
        ))}
      </span>
      <p>
        <span>
          <b>{words.count(have, total)}</b> {words.counted[counts](have)}
        </span>{" "}
        <span>{words.needed(need)}</span>
      </p>
      <b className="masters-result" data-etcd-result={result} data-good={isGood || undefined}>
        {result !== "pending" && <Sign size="1em" strokeWidth={3} aria-hidden />}
        {words.results[result]}
      </b>
    </div>
  );
}
