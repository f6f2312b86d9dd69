/** An open incident, written or numbered: the users' responses, the cause, the repair and the help. */
import { clsx } from "clsx";
import { Check } from "lucide-react";
import type { ComponentType, ReactNode } from "react";
import { incidentMessages } from "../../../../i18n/incidents";
import { clockText } from "../../../../i18n/text";
import { Button, ignoreDoubleClick } from "../../../core/components/button";
import { revealAndKeepInView } from "../../../core/hooks/into-view";
import { useIsOpen } from "../../../core/navigation/navigation";
import { useCluster } from "../../../core/scene/cluster-store";
import { PanelFoot } from "../../panel/panel";
import { Notice, QuietButton } from "../../panel/parts";
import { hideStage } from "./use-incident-view";
import type { CauseQuestion } from "./cause-form";
import { CauseSection } from "./cause-section";
import { UserResponses } from "./user-responses";

/** Renders Markdown. */
export type TextComponent = ComponentType<{ readonly text: string }>;

/** As in 03:12. */
export const durationText = (duration: number): string =>
  clockText(Math.max(0, duration)).replace(/[.,]\d+$/, "");

export function IncidentClock({ since }: { readonly since: number }): ReactNode {
  const time = useCluster(({ clock }) => durationText(clock.time - since));
  return (
    <span translate="no" className="mono" role="timer" aria-label={incidentMessages().clock}>
      {time}
    </span>
  );
}

interface StepProps {
  readonly part: "cause" | "repair";
  readonly title: ReactNode;
  readonly isDone: boolean;
  /** Escape in the terminal leads here. */
  readonly isCurrent?: boolean;
  readonly children: ReactNode;
}

/** A numbered part of the work. A tick replaces its number. */
const WorkStep = ({ part, title, isDone, isCurrent, children }: StepProps): ReactNode => (
  <section className="grid grid-cols-1 gap-1.5">
    <h3 className="flex items-center gap-[0.5em]" tabIndex={-1} data-panel-focus={isCurrent || undefined}>
      <span
        className={clsx(
          "grid size-[1.6em] flex-none place-items-center rounded-full border-2 leading-none",
          isDone ? "border-good text-good" : "border-line2",
        )}
      >
        {isDone ? (
          <Check size="1em" role="img" aria-label={incidentMessages().cause.done} />
        ) : part === "cause" ? (
          1
        ) : (
          2
        )}
      </span>
      {title}
    </h3>
    <div className="grid grid-cols-1 gap-1.5 pl-[2.1em]">{children}</div>
  </section>
);

function CauseStep(question: CauseQuestion): ReactNode {
  const words = incidentMessages().cause;
  const { named, count, isNamed } = question;
  const title = (
    <>
      {count > 1 ? words.titleOfMany : words.title}
      {count > 1 && (
        <small className="font-normal">{words.progress(isNamed ? count : named.length, count)}</small>
      )}
    </>
  );
  return (
    <WorkStep part="cause" title={title} isDone={isNamed}>
      <CauseSection {...question} />
    </WorkStep>
  );
}

/** @param note describes **Show the cluster** */
function Tools({ note }: { readonly note: string | undefined }): ReactNode {
  const words = incidentMessages();
  const isStageHidden = useIsOpen("terminal");
  return (
    <div className="flex items-center justify-between gap-2">
      <small>{words.tools}</small>
      <div className="grid flex-none justify-items-center">
        <Button
          className="text-smaller"
          data-action="show-cluster"
          aria-description={isStageHidden ? note : undefined}
          onClick={() => hideStage(!isStageHidden)}
        >
          {isStageHidden ? words.showStage : words.hideStage}
        </Button>
        {isStageHidden && note && <small aria-hidden>{note}</small>}
      </div>
    </div>
  );
}

interface Props {
  readonly Text: TextComponent;
  /** Describes the application. */
  readonly context?: ReactNode;
  /** Follows the description, as a way to begin. */
  readonly opening?: ReactNode;
  readonly isRepaired?: boolean;
  /** Undefined if the incident does not ask for its cause. */
  readonly cause: CauseQuestion | undefined;
  readonly hints: readonly string[];
  readonly hintsShown: number;
  readonly onHint: () => void;
  readonly stageNote?: string;
  /** The quiet button that ends the incident. */
  readonly giveUp: ReactNode;
  readonly main: ReactNode;
  /** The requirements of a repair, and its check. */
  readonly children: ReactNode;
}

export function WorkPanel(props: Props): ReactNode {
  const { Text, context, cause, hints, hintsShown, onHint, stageNote, giveUp, main, children } = props;
  const words = incidentMessages();
  const hasMore = hintsShown < hints.length;
  const { opening, isRepaired = false } = props;
  return (
    <>
      <PanelFoot>
        {hints.length > 0 && (
          <QuietButton
            className="tabular-nums"
            data-action="hint"
            aria-disabled={!hasMore}
            onClick={ignoreDoubleClick(() => hasMore && onHint())}
          >
            {words.hint(Math.min(hintsShown + 1, hints.length), hints.length)}
          </QuietButton>
        )}
        {giveUp}
        {main}
      </PanelFoot>
      <UserResponses />
      <div className="text-smaller empty:hidden">
        {context}
        {cause && cause.count > 1 && <p className="font-semibold">{words.cause.several}</p>}
      </div>
      {opening}
      {cause ? (
        <>
          <CauseStep {...cause} />
          <WorkStep part="repair" title={words.repair.title} isDone={isRepaired} isCurrent={cause.isNamed}>
            {children}
          </WorkStep>
        </>
      ) : (
        children
      )}
      <Tools note={stageNote} />
      <div className="grid grid-cols-1 gap-2 empty:absolute" aria-live="polite">
        {hints.slice(0, hintsShown).map((hint, index) => (
          <Notice key={hint} ref={revealAndKeepInView} data-hint={index + 1}>
            <Text text={hint} />
          </Notice>
        ))}
      </div>
    </>
  );
}
