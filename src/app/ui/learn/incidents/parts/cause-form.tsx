/** The form that names a cause: a list to search, and the details of the chosen entry. */
import { Check, ChevronLeft, X } from "lucide-react";
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import type { FormEvent, KeyboardEvent, ReactNode } from "react";
import type { Cause, IncidentObject } from "../../../../../shared/contracts/incidents";
import type { KindSchema } from "../../../../../shared/contracts/manifest-help";
import { incidentMessages } from "../../../../i18n/incidents";
import { Button } from "../../../core/components/button";
import { useMedia } from "../../../core/hooks/use-media";
import { useWorkFlags } from "../../../core/hooks/use-work-flags";
import { setDock } from "../../../core/navigation/navigation";
import { currentLists, useCluster } from "../../../core/scene/cluster-store";
import { sendToWorker } from "../../../core/session/worker-connection";
import { MainButton } from "../../panel/parts";
import { causeOf, draftOf, isObjectId, MISSING_OBJECT, objectLabel } from "./cause-choices";
import type { CauseDraft, DraftProps } from "./cause-choices";
import { machinesOf } from "./cause-components";
import { ObjectLines } from "./cause-lines";
import { CauseList } from "./cause-list";
import { MachineParts } from "./cause-machine";
import { MissingObject } from "./cause-missing-object";
import { lookedAt, type OptionSource } from "./cause-options";
import type { CauseVerdict } from "./cause-verdict";
import "./cause-form.css";

export interface CauseQuestion {
  /** As they were when the incident began. */
  readonly objects: readonly IncidentObject[];
  /** That virtual time. */
  readonly since: number;
  /** The right answers so far. */
  readonly named: readonly Cause[];
  /** The number of causes. */
  readonly count: number;
  readonly isNamed: boolean;
  readonly onName: (answer: Cause) => CauseVerdict;
}

/** The result of an answer or a check. The icon repeats the color. */
export const Verdict = ({
  isGood,
  children,
}: {
  readonly isGood: boolean;
  readonly children: ReactNode;
}): ReactNode => (
  <span className={`flex gap-1.5 font-semibold ${isGood ? "text-good" : "text-bad"}`}>
    {isGood ? (
      <Check className="mt-1 size-[1em] flex-none" aria-hidden />
    ) : (
      <X className="mt-1 size-[1em] flex-none" aria-hidden />
    )}
    {children}
  </span>
);

type Source = OptionSource & { readonly kinds: readonly KindSchema[] };

function useSource({ objects, since }: CauseQuestion): Source {
  const events = useCluster(({ clock }) => clock.kubectlEvents);
  const [kinds, setKinds] = useState<readonly KindSchema[]>([]);
  useEffect(() => {
    // Without the schemas, the form only lacks its suggestions.
    sendToWorker({ t: "built-in-schemas" }).then(
      (schemas) => setKinds(schemas.kinds),
      () => undefined,
    );
  }, []);
  return useMemo(() => {
    const { masters, workers } = currentLists();
    const seen = lookedAt(events ?? [], since, objects);
    return { objects, kinds, seen, machines: machinesOf(masters, workers) };
  }, [objects, since, events, kinds]);
}

function Details({ source, ...props }: DraftProps & { readonly source: Source }): ReactNode {
  const { subject } = props.draft;
  if (subject === "")
    return (
      <p className="cause-details grid place-items-center p-6 text-center text-mut">
        {incidentMessages().cause.intro}
      </p>
    );
  if (subject === MISSING_OBJECT) return <MissingObject objects={source.objects} {...props} />;
  if (!isObjectId(subject)) return <MachineParts machines={source.machines} {...props} />;
  return <ObjectLines key={subject} objects={source.objects} kinds={source.kinds} {...props} />;
}

interface FootProps extends DraftProps {
  readonly verdict: CauseVerdict | undefined;
  readonly question: CauseQuestion;
  readonly isShown: boolean;
}

/** The main button appears only with a complete answer. Until then, a sentence asks for the rest. */
function Foot({ draft, onChange, verdict, question: { named, count }, isShown }: FootProps): ReactNode {
  const words = incidentMessages().cause;
  const answer = causeOf(draft);
  const isLine = isObjectId(draft.subject) && !draft.lacksField;
  const status = (): ReactNode => {
    if (verdict === "right") return <Verdict isGood>{words.oneMore(named.length, count)}</Verdict>;
    if (verdict) return <Verdict isGood={verdict === "repeated"}>{words.verdicts[verdict]}</Verdict>;
    if (typeof answer !== "string") return words.firstCounts;
    return answer !== "object" && (draft.lacksField ? words.clickParent : words.incomplete[answer]);
  };
  return (
    <div className="flex flex-none flex-wrap items-center gap-x-3 gap-y-1.5">
      <div role="status" className="min-h-[1.5em] w-full text-mut low:w-auto low:flex-1">
        {status()}
      </div>
      {typeof answer !== "string" && (
        <MainButton
          className="max-[480px]:flex-1"
          type="submit"
          data-action={isShown ? "name-cause" : undefined}
        >
          {(isLine ? words.submitLine : words.submit)(count)}
        </MainButton>
      )}
      {isObjectId(draft.subject) && (
        <Button
          className="h-[2.4em] text-smaller/tight whitespace-normal text-ink max-[480px]:flex-1 phone:h-11"
          data-cause="missing-field"
          aria-pressed={draft.lacksField}
          onClick={() => onChange({ lacksField: !draft.lacksField })}
        >
          {words.missingField}
        </Button>
      )}
    </div>
  );
}

function focusTurn(root: HTMLElement, isOpen: boolean): void {
  const search = root.querySelector("input");
  const chosen = root.querySelector<HTMLElement>("form input:checked");
  (isOpen ? (chosen ?? root.querySelector<HTMLElement>("form :is(input, select)")) : search)?.focus();
  if (!isOpen) search?.select();
}

function leaveOnEscape(event: KeyboardEvent): void {
  if (event.key !== "Escape") return;
  event.preventDefault();
  setDock("kubectl");
}

export function CauseForm({ question, isShown }: Pick<FootProps, "question" | "isShown">): ReactNode {
  const words = incidentMessages().cause;
  const { objects, onName } = question;
  const source = useSource(question);
  const root = useRef<HTMLDivElement>(null);
  const takesTurns = useMedia("(width < 1000px)");
  // An object, so that opening a further entry moves the focus too.
  const [turn, setTurn] = useState({ isOpen: false });
  const { isOpen } = turn;
  const [draft, setDraft] = useState(() => draftOf("", objects));
  const [judged, setJudged] = useState<{ readonly draft: CauseDraft; readonly verdict: CauseVerdict }>();
  const onChange = useCallback(
    (changes: Partial<CauseDraft>): void => setDraft((known) => ({ ...known, ...changes })),
    [],
  );
  const select = useCallback(
    (id: string): void => setDraft((known) => (known.subject === id ? known : draftOf(id, objects))),
    [objects],
  );
  const open = useCallback(
    (id: string): void => {
      select(id);
      setTurn({ isOpen: true });
    },
    [select],
  );
  if (!isShown && isOpen) setTurn({ isOpen: false });
  useLayoutEffect(() => {
    if (isShown && root.current) focusTurn(root.current, turn.isOpen);
  }, [isShown, turn]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const answer = causeOf(draft);
    if (typeof answer !== "string") setJudged({ draft, verdict: onName(answer) });
  };
  const flags = useWorkFlags([isShown && "shows-cause-form"]);
  const verdict = judged?.draft === draft ? judged.verdict : undefined;
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys are those of its controls
    <div
      ref={root}
      className="cause-form"
      tabIndex={-1}
      data-cause-form
      data-takes-turns={takesTurns || undefined}
      onKeyDown={leaveOnEscape}
    >
      <span hidden ref={flags} />
      <CauseList
        source={source}
        subject={draft.subject}
        isHidden={takesTurns && isOpen}
        onSelect={select}
        onOpen={open}
      />
      <form className="flex min-h-0 flex-col gap-1.5" hidden={takesTurns && !isOpen} onSubmit={submit}>
        {takesTurns && (
          <Button
            tone="plain"
            className="flex-none justify-start px-0 text-ink pointer-coarse:h-9"
            onClick={() => setTurn({ isOpen: false })}
          >
            <ChevronLeft size="1.1em" className="flex-none" aria-hidden />
            {words.toList}
            {isObjectId(draft.subject) && <b className="truncate">· {objectLabel(draft.subject)}</b>}
          </Button>
        )}
        <Details source={source} draft={draft} onChange={onChange} />
        <Foot draft={draft} onChange={onChange} verdict={verdict} question={question} isShown={isShown} />
      </form>
    </div>
  );
}
