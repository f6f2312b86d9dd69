/** The panel of a numbered incident's debrief. `debrief-tabs.tsx` is beside it. */
import type { ReactNode } from "react";
import type { UserResponses } from "../../../../shared/contracts/incidents";
import { courseMessages } from "../../../i18n/course";
import { incidentMessages } from "../../../i18n/incidents";
import type { IncidentStart } from "../../../incidents/results";
import type { IncidentPart } from "../../../lessons/format/incident";
import { withNames } from "../../../lessons/judge/check-evaluator";
import { hintCountOf } from "../../../lessons/results/incident-record";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { CodeBlock } from "../../core/components/markdown";
import type { LoadedCatalog } from "../../core/incidents/catalog-source";
import { incidentRecordOf } from "../../core/incidents/incident-progress";
import { requestLesson } from "../../core/navigation/lesson-request";
import { trackWork } from "../../core/scheduling/pending-work";
import { useProgress } from "../../core/progress/progress-store";
import { LabText } from "../labs/lab-text";
import { findLesson } from "../lessons/lesson-registry";
import { solvedCount } from "../units/course-progress";
import { NextPartButton } from "../units/next-part-button";
import { openPart } from "../units/open-part";
import { PanelFoot } from "../panel/panel";
import { MainButton, QuietButton, Section } from "../panel/parts";
import { toHomework } from "../panel/way-back";
import { objectLabel } from "./parts/cause-choices";
import { confirmButton } from "./parts/confirm-button";
import { DebriefFacts } from "./parts/debrief-head";
import { ResponsesCard } from "./parts/user-responses";
import { furtherEdits } from "./changes";
import { codeOf } from "./debrief-model";
import { tryAgain } from "./incident-actions";
import { chosenTopic, openNewIncident } from "./incident-list";
import { useIncident } from "./incident-store";
import { useHelp } from "./use-help";
import { useIncidentPlace } from "./use-incident-place";
import { useReview, type DebriefProps } from "./use-review";

interface Props extends DebriefProps {
  readonly loaded: LoadedCatalog;
}

/** Earlier errors are those of the test, which restarts the application. */
const sinceLastError = ({ site, errors }: UserResponses): UserResponses => ({
  site,
  errors: errors.slice(errors.findLastIndex((error) => error !== "") + 1),
});

const MAX_EDITS = 6;

function FurtherEdits({ open, start, debrief: { review, chains } }: DebriefProps): ReactNode {
  const words = incidentMessages().debrief;
  const ofSolution = chains?.[0]?.edits;
  const edits =
    review?.edits && ofSolution ? furtherEdits(review.edits, ofSolution, open.incident, start) : [];
  if (edits.length === 0) return null;
  return (
    <Section label={words.alsoChanged}>
      <ul className="wrap-anywhere">
        {edits.slice(0, MAX_EDITS).map(({ id, effect }) => (
          <li key={id}>
            <code translate="no">{objectLabel(id)}</code>: {words.effects[effect]}
          </li>
        ))}
        {edits.length > MAX_EDITS && <li>{words.moreEdits(edits.length - MAX_EDITS)}</li>}
      </ul>
      <small>{words.editsAreFree}</small>
    </Section>
  );
}

function Explanation({
  part,
  start,
}: {
  readonly part: IncidentPart;
  readonly start: IncidentStart;
}): ReactNode {
  const words = incidentMessages().debrief;
  const lesson = findLesson(part.lesson);
  return (
    <>
      <Section label={words.why}>
        <LabText text={withNames(part.why, start.names)} />
      </Section>
      {part.next && (
        <Section label={words.nextTime}>
          <LabText text={withNames(part.next, start.names)} />
        </Section>
      )}
      {lesson && (
        <Button
          className="h-auto min-h-7 justify-self-start text-left text-smaller whitespace-normal"
          onClick={() => requestLesson({ id: lesson.id, step: 0 })}
        >
          {words.lesson(lesson.lesson.title)}
        </Button>
      )}
    </>
  );
}

interface ButtonProps extends Pick<Props, "loaded" | "open"> {
  readonly hasCommands: boolean;
}

/** The main button leads on in the homework or the course. Nothing is locked, so the body has the other ways. */
function Buttons({ loaded, open, hasCommands }: ButtonProps): ReactNode {
  const words = incidentMessages().debrief;
  const { incident } = open;
  const { unit, isHomework } = useIncidentPlace(open);
  const count = useProgress((progress) => (unit ? solvedCount(unit, progress) : 0));
  const part = unit && ({ unit, kind: "incidents" } as const);
  const isUnitDone = unit !== undefined && count >= unit.levels.length;
  const homework = toHomework();
  const openNext = (): void => {
    if (part) openPart(part);
    else if (!openNewIncident(loaded, { level: incident.level, topic: chosenTopic() }))
      openNewIncident(loaded, {});
  };
  const again = (): void => {
    const { named, confirm } = incidentMessages();
    // A run that has passed stays stored.
    const consequence = hasCommands && !incidentRecordOf(open)?.passed ? confirm.again : undefined;
    confirmButton(named(open.number), words.again, consequence, () =>
      attempt(words.again, trackWork(tryAgain())),
    );
  };
  const next = { "data-action": "new-incident", onClick: openNext, children: words.nextIncident };
  return (
    <>
      {unit && <p>{courseMessages().incidentsSolved(count, unit.levels.length, unit.number)}</p>}
      <div className="flex flex-wrap gap-2 text-smaller empty:hidden">
        {(isHomework || isUnitDone) && <Button {...next} />}
        {part && (isHomework || !isUnitDone) && <NextPartButton after={part} tone="normal" />}
      </div>
      <PanelFoot>
        <QuietButton data-action="try-again" onClick={again}>
          {words.again}
        </QuietButton>
        {isHomework ? (
          <MainButton onClick={homework.onClick}>{homework.label}</MainButton>
        ) : part && isUnitDone ? (
          <NextPartButton after={part} />
        ) : (
          <MainButton {...next} />
        )}
      </PanelFoot>
    </>
  );
}

export function IncidentDebrief(props: Props): ReactNode {
  const words = incidentMessages().debrief;
  const { loaded, open, start, debrief } = props;
  const { title, parts, solution } = open.incident;
  const { isSolved, responses, run } = debrief;
  const record = useProgress((state) => incidentRecordOf(open, state));
  const isNamed = useIncident((state) => state.isNamed);
  const { lines } = useReview(props);
  const help = useHelp(open);
  return (
    <>
      <div className="grid grid-cols-1 gap-[inherit]" data-debrief>
        {isSolved && responses && <ResponsesCard {...sinceLastError(responses)} />}
        <DebriefFacts
          title={parts.length > 1 ? words.causes(parts.length) : withNames(title, start.names)}
          naming={!isNamed ? "never" : record?.answer?.score.field ? "first" : "later"}
          causeCount={parts.length}
          commandCount={lines.length}
          hintCount={hintCountOf(help)}
          duration={run.time - start.time}
          isRepeated={isSolved && record?.gaveUp === true}
        />
        {isSolved && <span hidden data-repair="passed" />}
        {isSolved && <FurtherEdits {...props} />}
        {!isSolved && (
          <Section label={words.solution}>
            <CodeBlock
              code={codeOf(
                solution.map(({ move }) => move),
                start,
              )}
            />
          </Section>
        )}
        {parts.map((part, index) => (
          <div key={part.id} className="grid grid-cols-1 gap-[inherit]">
            {parts.length > 1 && (
              <h3 className="border-t border-line pt-[0.7em]">
                {words.numbered(index + 1, withNames(part.title, start.names))}
              </h3>
            )}
            <Explanation part={part} start={start} />
          </div>
        ))}
      </div>
      <Buttons loaded={loaded} open={open} hasCommands={lines.length > 0} />
    </>
  );
}
