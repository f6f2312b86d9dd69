/** The rules of an Ingress or route. A weighted backend has a bar with its actual share of the requests. */
import type { ReactNode } from "react";
import { applicationMessages } from "../../../i18n/application";
import { Name, widthOf } from "../shared/kit/text";
import type { Card, Drawing } from "./drawing";
import { follow } from "./follow";
import { callText, rateOf, ruleTarget } from "./labels";
import { ruleHeight, ruleWidth } from "./sizes";
import { sharesOf, type Share } from "./split";

interface ShareBarProps {
  readonly share: Share | undefined;
  readonly percent: number;
}

/** The mark is at the share that the weight asks for. */
function ShareBar({ share, percent }: ShareBarProps): ReactNode {
  const words = applicationMessages();
  return (
    <span className="flex items-center gap-[0.5em]" data-share={share && `${share.count}/${share.total}`}>
      <span className="relative h-[0.8em] flex-1 rounded-em-sm bg-line forced-color-adjust-none">
        <i
          className="block h-full rounded-em-sm bg-ready"
          style={{ width: `${share ? (100 * share.count) / share.total : 0}%` }}
        />
        <i
          className="absolute -inset-y-[0.15em] w-[2px] bg-ink"
          style={{ left: `calc(${percent}% - 1px)` }}
        />
      </span>
      <b className="min-w-[6.4em] text-right tabular-nums">
        {share ? words.share(share.count, share.total) : `${percent}%`}
      </b>
    </span>
  );
}

interface RulesProps {
  readonly card: Card;
  readonly drawing: Drawing;
  readonly width: number;
}

export function Rules({ card, drawing, width }: RulesProps): ReactNode {
  const words = applicationMessages();
  const shares = card.rules && sharesOf(card, drawing.links);
  return card.rules?.map((rule, index) => {
    const { call, state } = drawing.links.find((link) => link.from === card.key && link.rule === index) ?? {};
    const rate = call?.total && !rule.split ? rateOf(call) : "";
    const text = `${rule.match} ${ruleTarget(rule)}`;
    return (
      <button
        key={`${index} ${text}`}
        type="button"
        className="application-rule"
        style={{ height: `${ruleHeight(rule)}em` }}
        data-call={rule.to && `${card.id} ${rule.to}`}
        data-state={state}
        title={[words.followRule(text), call && callText(call)].filter(Boolean).join("\n")}
        onClick={() => follow(rule)}
      >
        <span className="flex min-w-0 items-center gap-[0.4em]">
          <code>{rule.match}</code>{" "}
          <small className={ruleWidth(rule) + widthOf(rate) + 0.5 > width ? "sr-only" : undefined}>
            {rate}
          </small>{" "}
          <Name name={ruleTarget({ to: rule.to })} />
          {rule.split && (
            <b className="min-w-[5.2em] text-right" data-weight={rule.split.weight}>
              {` ${words.weight(rule.split.weight)} `}
            </b>
          )}
        </span>
        {rule.split && <ShareBar share={shares?.[index]} percent={rule.percent ?? 0} />}
      </button>
    );
  });
}
