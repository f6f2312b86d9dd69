/** Steps through the run of the setup, which the stage shows below. */
import { useEffect, useMemo, useState, type ReactNode } from "react";
import { incidentMessages } from "../../../i18n/incidents";
import type { IncidentStart } from "../../../incidents/results";
import type { Incident } from "../../../lessons/format/incident";
import { withNames } from "../../../lessons/judge/check-evaluator";
import { useCluster } from "../../core/scene/cluster-store";
import { lookAtStep, mainCaptions, StepButtons, stepText, type DebriefStep } from "./parts/debrief-steps";

/** With fewer main captions, the minor ones are steps too. */
const MIN_STEPS = 4;

function causeText({ parts }: Incident, index: number, { names }: IncidentStart): string {
  const words = incidentMessages().debrief;
  const title = withNames(parts[index]?.title ?? "", names);
  return parts.length > 1 ? words.numbered(index + 1, title) : `${words.cause}: ${title}`;
}

/** The captions omit the setup's own actions, so each cause has a step, which precedes its effects. */
function stepsOf(incident: Incident, start: IncidentStart): readonly DebriefStep[] {
  const { injected, time, causeMoves } = start;
  const { story } = useCluster.getState();
  const main = mainCaptions(story, injected.time);
  const captions = main.length >= MIN_STEPS ? main : mainCaptions(story, injected.time, 1);
  const events = [
    ...causeMoves.map(({ from, to }, index) => ({
      from,
      at: to,
      content: () => causeText(incident, index, start),
    })),
    ...captions.map((step) => ({ ...step, from: step.at })),
  ];
  return [
    { at: injected.time - 1, content: () => incidentMessages().debrief.before },
    ...events.toSorted((a, b) => a.from - b.from),
    { at: time, content: () => incidentMessages().debrief.reported },
  ];
}

interface Props {
  readonly incident: Incident;
  readonly start: IncidentStart;
  /** It begins at the report, where the cause is in the picture, and not before the change. */
  readonly beginsAtReport: boolean;
}

export function DebriefReplay({ incident, start, beginsAtReport }: Props): ReactNode {
  const steps = useMemo(() => stepsOf(incident, start), [incident, start]);
  const [index, setIndex] = useState(beginsAtReport ? steps.length - 1 : 0);
  const step = steps[index];
  useEffect(() => step && lookAtStep(step), [step]);
  return (
    <div className="flex items-center gap-1">
      <p className="min-w-0 flex-1 leading-tight">
        <small className="block">{incidentMessages().debrief.past}</small>
        <strong className="block wrap-anywhere" role="status" data-replay-step={index + 1}>
          {step && stepText(step)}
        </strong>
      </p>
      <StepButtons index={index} count={steps.length} onShow={setIndex} />
    </div>
  );
}
