/** One tier: its Services, its workload's frame with the pods, what they use, and the labels of their calls. */
import { ShieldCheck } from "lucide-react";
import { memo, type ReactNode } from "react";
import { applicationMessages } from "../../../i18n/application";
import { objectsMessages } from "../../../i18n/objects";
import { text } from "../../../i18n/text";
import { baseName } from "../../../../shared/text/path";
import { Card as Box, Value } from "../shared/kit/card";
import type { Rect } from "../shared/kit/geometry";
import { Pod, Version, VersionShape } from "../shared/kit/pod";
import { fitting, widthOf } from "../shared/kit/text";
import { useIsOnSlide } from "../shared/on-slide";
import { Heading, Notes, placeAt, PlacedCard, useIsSelected, type Surroundings } from "./cards";
import type { Card, Link, Tier } from "./drawing";
import { follow } from "./follow";
import { callText, failureOf } from "./labels";
import { RolloutLimits } from "./rollout-limits";
import { PADDING, titleWidth } from "./sizes";
import { NextRun, Remarks } from "./workload-lines";

type TierProps = Surroundings & { readonly tier: Tier };

function Workload({ tier, card, layout, descriptions }: TierProps & { readonly card: Card }): ReactNode {
  const [frame, own, isSelected] = [
    layout.boxes.get(card.key),
    layout.workloads.get(card.key),
    useIsSelected(card),
  ];
  if (frame === undefined || own === undefined) return null;
  const count = fitting(card.lines, frame.w - 2 * PADDING.x - titleWidth(card) - 0.4);
  return (
    <>
      <Box
        className="application-card"
        style={placeAt(frame)}
        surface="zone"
        data-card={card.change === "gone" ? undefined : card.id}
        data-role="workload"
        isInactive={card.isMissing}
        isSelected={isSelected}
        change={card.change}
      >
        <header>
          <Heading
            card={card}
            width={frame.w - 2 * PADDING.x - widthOf(count)}
            description={descriptions.get(card.key)}
          />
          <small>
            <Value isChanged={card.changedLines?.includes(count) === true}>{count}</Value>
          </small>
        </header>
        <footer style={{ top: `calc(${own.footer.y}em - 2px)`, width: `${own.footer.w}em` }}>
          {tier.hiddenPods > 0 && (
            <p className="application-line">{objectsMessages().more(tier.hiddenPods)}</p>
          )}
          {tier.rollout && <RolloutLimits rollout={tier.rollout} width={own.footer.w} />}
          {card.responding !== undefined && (
            <p className="application-note whitespace-nowrap" data-responding={card.responding}>
              {text.ledger.responding(card.responding)}
            </p>
          )}
          {card.nextRunAt !== undefined && <NextRun at={card.nextRunAt} />}
          <Remarks card={card} />
          <Notes notes={card.notes} />
        </footer>
      </Box>
      {tier.pods.map((drawn) => {
        const box = layout.boxes.get(drawn?.pod.uid ?? "");
        if (drawn === undefined || box === undefined) return null;
        const { pod, version, isIsolated, isGone = false } = drawn;
        const badge = (version ?? isIsolated) && (
          <span className="application-version">
            {isIsolated && <ShieldCheck size="1em" className="flex-none" aria-hidden />}
            {version && <VersionShape version={version} />}
            {version && <Version version={version.label} isCurrent={pod.revision !== "old"} />}
          </span>
        );
        return (
          <Pod
            key={pod.uid}
            style={placeAt(box)}
            level={own.level}
            size={own.level === "card" ? box : undefined}
            isApartFromNode
            detail={
              isIsolated &&
              !version &&
              pod.revision && <b className="revision">{text.revisions.short[pod.revision]}</b>
            }
            {...(isIsolated && { "data-isolated": true, "aria-description": applicationMessages().isolated })}
            {...(card.change === "new" && { "data-change": undefined })}
            pod={pod}
            badge={badge}
            isGone={isGone}
          />
        );
      })}
    </>
  );
}

function CallLabel({
  link,
  box,
  from,
}: {
  readonly link: Link;
  readonly box: Rect;
  readonly from: string;
}): ReactNode {
  const { call } = link;
  // On a slide, the rate would distract from the failure.
  const isOnSlide = useIsOnSlide();
  if (call === undefined) return null;
  const to = baseName(link.to);
  return (
    <div className="application-label" style={placeAt(box)}>
      <button
        type="button"
        className="application-call"
        data-call={`${call.from} ${call.to}`}
        data-state={call.state}
        title={applicationMessages().follow(from, to)}
        onClick={() => follow(call)}
      >
        <span className="sr-only">{from} </span>
        {`→ ${to}: ${(isOnSlide && failureOf(call)) || callText(call)}`}
      </button>
      <Notes notes={link.notes} />
    </div>
  );
}

/** Memoized, so that each batch of a large picture renders only its own tiers. */
export const PlacedTier = memo(function PlacedTier({ tier, ...shared }: TierProps): ReactNode {
  const { workload, fronts, used } = tier;
  const card = (one: Card): ReactNode => <PlacedCard key={one.key} card={one} {...shared} />;
  return (
    <>
      {fronts.map(card)}
      {workload && <Workload tier={tier} card={workload} {...shared} />}
      {used.map(card)}
      {[...shared.layout.labels].map(
        ([link, box]) =>
          link.from === tier.key && (
            <CallLabel key={link.to} link={link} box={box} from={workload?.name ?? ""} />
          ),
      )}
    </>
  );
});
