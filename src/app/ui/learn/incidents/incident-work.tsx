/** The student's part of a numbered incident. */
import { FastForward } from "lucide-react";
import { useState, type ReactNode } from "react";
import { incidentMessages } from "../../../i18n/incidents";
import type { IncidentStart } from "../../../incidents/results";
import { withNames } from "../../../lessons/judge/check-evaluator";
import { attempt } from "../../core/actions/requests";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { intoView } from "../../core/hooks/into-view";
import { incidentRecordOf } from "../../core/incidents/incident-progress";
import { SECOND } from "../../core/moves/moves";
import { play, runToTime } from "../../core/playback/controls";
import { useCluster } from "../../core/scene/cluster-store";
import { trackWork } from "../../core/scheduling/pending-work";
import { LabText } from "../labs/lab-text";
import { MainButton, Notice, QuietButton } from "../panel/parts";
import { Verdict } from "./parts/cause-form";
import { confirmButton } from "./parts/confirm-button";
import { WorkPanel } from "./parts/work-panel";
import { lessonMessages } from "../lessons/messages";
import { checkMyRepair, nameCause, showDebrief, showHint } from "./incident-actions";
import { useIncident, type OpenIncident } from "./incident-store";
import { StartingCommands } from "./starting-commands";
import { useHelp } from "./use-help";

const SKIPPED_SECONDS = 60;

/** Replaces the transport bar, which is hidden along with the stage. */
function TimeButton(): ReactNode {
  const words = incidentMessages();
  const isPlaying = useCluster(({ clock }) => clock.playing);
  const isIdle = useIncident((state) => state.isIdle);
  const [isSkipping, setSkipping] = useState(false);
  const skip = async (): Promise<void> => {
    setSkipping(true);
    await runToTime(useCluster.getState().clock.time + SKIPPED_SECONDS * SECOND)
      .then(play)
      .finally(() => setSkipping(false));
  };
  const isPaused = !isPlaying && !isSkipping;
  const label = isPaused ? words.resume : lessonMessages().letPass(SKIPPED_SECONDS);
  return (
    <>
      <Button
        aria-disabled={isSkipping}
        onClick={() => isSkipping || attempt(label, isPaused ? play() : skip())}
      >
        {!isPaused && <FastForward size={14} aria-hidden />} {label}
      </Button>
      {isPaused && <small className="w-full">{isIdle ? words.idle : words.paused}</small>}
    </>
  );
}

function CheckButton(): ReactNode {
  const { check } = incidentMessages().repair;
  const isRunning = useIncident(({ repair }) => repair?.state === "running");
  return (
    <MainButton
      data-action="check-repair"
      aria-disabled={isRunning}
      onClick={() => attempt(check, trackWork(checkMyRepair()))}
    >
      {check}
    </MainButton>
  );
}

function RepairCheck({ count }: { readonly count: number }): ReactNode {
  const words = incidentMessages().repair;
  const repair = useIncident((state) => state.repair);
  const isNamed = useIncident((state) => state.isNamed);
  const state = repair?.state;
  return (
    <>
      <div className="flex flex-wrap gap-2 text-smaller">
        <TimeButton />
      </div>
      <div role="status" className="empty:absolute">
        {repair && (
          <div key={state} data-repair={state} className="scroll-mb-2" ref={intoView}>
            {state === "running" ? (
              words.running
            ) : (
              <Verdict isGood={state === "passed"}>{words[state ?? "failed"]}</Verdict>
            )}
            {repair.state === "failed"
              ? repair.message
              : state === "passed" && !isNamed && words.nameCause(count)}
          </div>
        )}
      </div>
    </>
  );
}

export function IncidentWork({
  open,
  start,
}: {
  readonly open: OpenIncident;
  readonly start: IncidentStart;
}): ReactNode {
  const words = incidentMessages();
  const isRepaired = useIncident((state) => state.repair?.state === "passed");
  const { isTooLarge, causes, isNamed } = useIncident();
  const count = open.incident.parts.length;
  const hintsShown = useHelp(open).hints;
  // The first paragraph describes the application, and the rest may be long.
  const [aim = "", ...rules] = withNames(open.incident.goal, start.names).split(/\n\s*\n/);
  const label = isRepaired ? words.showDebrief : words.giveUp;
  const end = (): void => {
    const isFirst = incidentRecordOf(open)?.gaveUp === undefined;
    const consequence = isFirst ? words.confirm[isRepaired ? "showDebrief" : "giveUp"] : undefined;
    confirmButton(words.named(open.number), label, consequence, () =>
      attempt(label, trackWork(showDebrief())),
    );
  };
  const giveUp = (
    <QuietButton data-action="give-up" onClick={ignoreDoubleClick(end)}>
      {label}
    </QuietButton>
  );
  return (
    <WorkPanel
      context={<LabText text={aim} />}
      hintsShown={hintsShown}
      giveUp={giveUp}
      main={<CheckButton />}
      Text={LabText}
      opening={<StartingCommands open={open} />}
      isRepaired={isRepaired}
      cause={{ objects: start.objects, since: start.time, named: causes, count, isNamed, onName: nameCause }}
      hints={open.incident.hints.map((hint) => withNames(hint, start.names))}
      onHint={showHint}
      stageNote={words.countsAsHint}
    >
      {rules.length > 0 && (
        <details className="text-smaller">
          <summary className="cursor-pointer text-mut">{words.repair.requirements}</summary>
          <LabText text={rules.join("\n\n")} />
        </details>
      )}
      {isTooLarge && <Notice role="alert">{words.tooLarge}</Notice>}
      <RepairCheck count={count} />
    </WorkPanel>
  );
}
