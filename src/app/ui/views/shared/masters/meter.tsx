/** Counts copies, votes or running members against the quorum. */
import { Check, X } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { Meter } from "./model";

export function QuorumMeter({ counts, have, need, total, result }: Meter): ReactNode {
  const words = text.masters;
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
          <b>{words.count(have, total)}</b>{" "}
          <span className="masters-counted">{words.counted[counts](have)}</span>
        </span>{" "}
        <span className="masters-needed">{words.needed(need)}</span>
      </p>
      <b className="masters-result" data-etcd-result={result} data-good={isGood || undefined}>
        {result !== "pending" && <Sign size="1em" strokeWidth={3} aria-hidden />}
        {words.results[result]}
      </b>
    </div>
  );
}
