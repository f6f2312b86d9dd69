/** Kubernetes' belief about a failed machine, and the countdown to its change. */
import type { ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { HostView } from "../../../../worker/protocol/protocol";
import { styleOf, type Rect } from "../../shared/kit/geometry";
import { MachineStatus } from "../../shared/kit/machine-status";
import { hasOutageInNotice } from "../layout/card-extras";
import { textScaleOf, textSizeOf, type CardPlan } from "../layout/card-plans";
import { HostTimer } from "./host-timer";

/** The minimum widths of a line for the whole sentence, and for the countdown's whole words. */
const WIDTH = { sentence: 215, countdown: 150 };

interface NoticeProps {
  readonly host: HostView;
  readonly plan: CardPlan;
  readonly area: Rect;
}

/** A line that does not fit wraps out of sight, so the more important ones come first. */
export function FailureNotice({ host, plan, area }: NoticeProps): ReactNode {
  const { form, covered, countdown } = plan;
  const word = host.node?.word;
  const lines = Math.floor(area.h / (textSizeOf(form) + 1));
  const hasOutage = hasOutageInNotice(plan);
  const isShared = lines < 2 && !countdown;
  const width = area.w / textScaleOf(form) / (isShared ? 2 : 1);
  const { belief } = text.stage;
  const timer = !countdown && <HostTimer host={host} isBrief={width < WIDTH.countdown} />;
  const isTimerFirst = hasOutage && lines < 3;
  return (
    <div className="failure-notice" style={styleOf(area)} data-one-line={isShared || undefined}>
      {hasOutage && (
        <p>
          <MachineStatus host={host} density="brief" nodeStatus="never" />
        </p>
      )}
      {covered && host.kind === "master" && lines > 2 && <p className="text-mut">{text.stage.allStopped}</p>}
      {isTimerFirst && timer}
      {word && (
        <p data-belief={word}>
          {width < WIDTH.sentence ? belief.brief : word === "Ready" ? belief.still : belief.now} <b>{word}</b>
        </p>
      )}
      {!isTimerFirst && timer}
    </div>
  );
}
