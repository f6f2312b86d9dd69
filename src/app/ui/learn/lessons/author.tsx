/** Tools for lesson authors: the current state of each condition, and ways to share the lesson. */
import { Download, Link } from "lucide-react";
import { useState, type ReactNode } from "react";
import template from "../../../lessons/template.md?raw";
import { runsCommands, type Condition } from "../../../lessons/format/condition";
import { suggestMissingName } from "../../../lessons/judge/read-property";
import { holds, observedValue, withNames, type CheckContext } from "../../../lessons/judge/check-evaluator";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { download, fileName } from "../../core/components/download";
import { HostedPageField } from "../../core/components/hosted-page-field";
import { hostedPage, hostedPageEntered, needsHostedPage, publicLink } from "../../core/settings/hosted-page";
import { useCluster } from "../../core/scene/cluster-store";
import { Goals, type ShownGoal } from "../panel/goals";
import { Notice, Section } from "../panel/parts";
import { lessonLink } from "./links";
import { currentConditionContext, toStep } from "./player";
import type { PlayerState } from "./player-state";
import type { LessonEntry, LessonFileError } from "./lesson-registry";
import { formatCommandProblem, formatConditionValue } from "./value";
import { useClipboardLink } from "./use-clipboard-link";
import { lessonMessages } from "./messages";

/** Downloads a starter lesson. */
export function TemplateButton(): ReactNode {
  return (
    <Button onClick={() => download("lesson.md", template)}>
      <Download size={14} aria-hidden /> {lessonMessages().template}
    </Button>
  );
}

/** Describes a condition's current value. Points out names that match nothing, since they may be typos. */
function currentValueText(condition: Condition, sight: CheckContext): string {
  const { now, nothing, absent } = lessonMessages();
  const { left, right } = condition;
  for (const value of holds(condition, sight) ? [] : [left, right]) {
    if (value.kind !== "read") continue;
    const name = withNames(value.name, sight.names);
    const near = suggestMissingName(value.subjects, name, sight);
    if (near !== undefined) return absent(name, near);
  }
  return (
    formatCommandProblem(condition, sight) ||
    now(formatConditionValue(observedValue(condition, sight), left) || nothing)
  );
}

/** @param isPostponed the condition is not evaluated yet */
const goalOf = (condition: Condition, sight: CheckContext, isPostponed: boolean): ShownGoal => ({
  state: !isPostponed && holds(condition, sight) ? "met" : "missing",
  content: (
    <>
      <code>{withNames(condition.text, sight.names)}</code>
      <small>{isPostponed ? lessonMessages().begins : currentValueText(condition, sight)}</small>
    </>
  ),
});

/** Evaluates the conditions of all steps against the current cluster. */
function Conditions({ shelved, step }: { readonly shelved: LessonEntry; readonly step: number }): ReactNode {
  // Re-evaluate the conditions twice a second during playback.
  useCluster(({ clock, frame }) => (clock.playing ? Math.floor(performance.now() / 500) : frame));
  const sight = currentConditionContext();
  const { place } = lessonMessages();
  const { steps } = shelved.lesson;
  return steps.map(({ title, checks }, i) => (
    <section key={i}>
      <Button
        tone="plain"
        className="-ml-2.5 h-auto min-h-7 text-left whitespace-normal aria-[current]:font-bold"
        aria-current={i === step ? "step" : undefined}
        onClick={() => attempt(title, toStep(i))}
      >
        {place(i + 1, steps.length, title)}
      </Button>
      {sight && (
        // Run commands only for the current step. All steps would need too many.
        <Goals
          goals={checks.map(({ condition }) =>
            goalOf(condition, sight, i !== step && [condition.left, condition.right].some(runsCommands)),
          )}
        />
      )}
    </section>
  ));
}

export function AuthorTools({
  state,
  shelved,
}: {
  readonly state: PlayerState;
  readonly shelved: LessonEntry;
}): ReactNode {
  const [status, setStatus] = useState("");
  const [asksForHost, setAsksForHost] = useState(false);
  const { author, dropAgain, copyLink, copied, tooLong, needsHost, file } = lessonMessages();
  const { id, source = "" } = shelved;
  const [copyOrShow, linkField] = useClipboardLink();
  const copy = async (): Promise<void> => {
    const local = await lessonLink(id, source);
    if (local === undefined) return setStatus(tooLong);
    const link = publicLink(local);
    setAsksForHost(needsHostedPage());
    if (link === undefined) return setStatus(needsHost);
    setStatus((await copyOrShow(link)) ? copied : "");
  };
  return (
    <Section className="gap-y-2.5 border-t border-line pt-3 text-smaller" label={author}>
      <p>{dropAgain}</p>
      <Conditions shelved={shelved} step={state.step} />
      <div className="lesson-actions">
        <Button onClick={() => attempt(copyLink, copy())}>
          <Link size={14} aria-hidden /> {copyLink}
        </Button>
        <Button onClick={() => download(fileName(id, "md"), source)}>
          <Download size={14} aria-hidden /> {file}
        </Button>
        {linkField}
      </div>
      <p role="status">{status}</p>
      {asksForHost && <HostedPageField initial={hostedPage()} onEnter={hostedPageEntered} />}
    </Section>
  );
}

function ErrorList({ errors }: { readonly errors: readonly LessonFileError[] }): ReactNode {
  return (
    <ol className="list-decimal space-y-2.5 pl-[1.4em]">
      {errors.map(({ line, message, row }, i) => (
        <li key={i}>
          {lessonMessages().problem(line)}
          {message}
          {row !== "" && <pre translate="no">{row}</pre>}
        </li>
      ))}
    </ol>
  );
}

/** Lists all errors in a lesson file, so that they can be fixed in one pass. */
export function LessonErrors({ faulty }: { readonly faulty: NonNullable<PlayerState["faulty"]> }): ReactNode {
  const { strange, dropAgain } = lessonMessages();
  return (
    <Notice className="lesson-faults border-bad! text-smaller" role="alert">
      <h3>{strange(faulty.name, faulty.faults.length)}</h3>
      <ErrorList errors={faulty.faults} />
      <p>{dropAgain}</p>
      <TemplateButton />
    </Notice>
  );
}

/** The errors of a stored or linked lesson that plays in spite of them. */
export function PlayableErrors({ errors }: { readonly errors: readonly LessonFileError[] }): ReactNode {
  const { hasErrors, neverMet } = lessonMessages();
  return (
    <Notice className="lesson-faults border-bad! text-smaller" role="status">
      <h3>{hasErrors(errors.length)}</h3>
      <ErrorList errors={errors} />
      <p>{neverMet}</p>
    </Notice>
  );
}
