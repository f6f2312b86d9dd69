/** Counts copies, votes or running members against the quorum. */
import { Check, X } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { Meter } from "./model";

/** @param isBrief says only how many are needed while all members respond */
export function QuorumMeter(props: Meter & { readonly isBrief?: boolean }): ReactNode {
  const { counts, have, need, total, result, isBrief } = props;
  const words = text.masters;
  const isGood = result === "accepted" || result === "elected" || result === "quorum";
  const Sign = isGood ? Check : X;
  return (
    <div className="masters-meter" data-etcd-quorum={counts} data-have={have} data-need={need}>
      <span className="masters-ticks" aria-hidden>
        {Array.from({ length: total }, (_, at) => (
          <Fragment key={at}>
            <i data-ticked={at < have || undefined}>{at < have && <Check size="1.05em" strokeWidth={3} />}</i>
            {at === need - 1 && !isBrief && <hr />}
          </Fragment>
        ))}
      </span>
      {isBrief ? (
        <p>
          {counts === "members" && have === total ? (
            words.brief.needed(need, total)
          ) : (
            <>
              <b>
                {counts === "replicas"
                  ? text.tokens.replicated(have, total)
                  : words.brief[counts === "members" ? "up" : "votes"](have, total)}
              </b>
              {result !== "elected" && counts !== "replicas" && `, ${words.brief.needs(need)}`}
            </>
          )}
        </p>
      ) : (
        <p>
          <span>
            <b>{words.count(have, total)}</b> {words.counted[counts](have)}
          </span>{" "}
          <span>{words.needed(need)}</span>
        </p>
      )}
      <b className="masters-result" data-etcd-result={result} data-good={isGood || undefined}>
        {result !== "pending" && <Sign size="1em" strokeWidth={3} aria-hidden />}
        {words.results[result]}
      </b>
    </div>
  );
}
