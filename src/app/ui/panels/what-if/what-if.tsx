/** The "What if" panel: all scenarios of one question and their effect on users. Replaces the stage. */
import { clsx } from "clsx";
import { X } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import type { ReactNode } from "react";
import { DEFAULT_SCENARIO_DURATION } from "../../../../engine/scenarios/experiment";
import { attempt } from "../../core/actions/requests";
import { decimalText, withUnbrokenUnits } from "../../../i18n/units";
import { Button } from "../../core/components/button";
import { TwinFaultList } from "../../core/components/twin-fault-list";
import { useRestoreFocus } from "../../core/hooks/focus";
import {
  chanceText,
  findingText,
  scenarioMessages,
  scenarioReasonText,
  scenarioLabel,
} from "../../../i18n/scenarios";
import { clockText, exactSpanText, spanText } from "../../../i18n/text";
import { faultText } from "../../../i18n/twin-faults";
import { currentScene } from "../../core/scene/cluster-store";
import {
  enterScenario,
  isKnob,
  runAllScenarios,
  stopScenarios,
  runWithOtherSeeds,
  useScenarios,
} from "../../core/session/scenarios";
import { QuestionPicker, nameOf } from "./question-picker";
import { CiLine, TRY_FLAGS } from "./ci-line";
import { ScenarioTable } from "./scenario-table";
import { GuessPrompt, GuessResult } from "./guess";
import { TimeAxis } from "./time-axis";
import { Legend } from "./legend";
import { rowsOf, type ScenarioRow } from "./row-order";
import { Status } from "./status";
import { GrowingStrip, Strip } from "./strip";
import { VoteResults } from "./vote-results";
import { useReorderAnimation } from "./use-reorder-animation";
import { closeLayer } from "../../core/navigation/navigation";
import { CROWDED, Detail, Lead, ListRow, Panel, StatusLine } from "./parts";
import { needsOwnMasters } from "../../../../engine/scenarios/questions";
import { useWorkFlags } from "../../core/hooks/use-work-flags";

/** On a phone, the parts of a row are stacked. */
const COLUMNS = "border-b border-line min-[700px]:grid-cols-[minmax(7em,13%)_minmax(10em,38%)_1fr]";

/** Progress, with buttons to stop or to run more scenarios. */
function Progress(): ReactNode {
  const { busy, results, others, variations, took, subject } = useScenarios();
  const words = scenarioMessages();
  const left = variations.length - results.length;
  const runCount = results.length + others.length;
  const msPerRun = runCount > 0 ? took / runCount : 0;
  const isChancy = subject !== "lose-pod workload" && results.length > 0;
  return (
    <StatusLine>
      <Status result={words.finished(runCount, decimalText(took / 1000, 1))} />
      {busy && <Button onClick={stopScenarios}>{words.stop}</Button>}
      {!busy && isChancy && others.length === 0 && (
        <Button onClick={() => attempt(words.chance, runWithOtherSeeds())}>{words.chance}</Button>
      )}
      {!busy && left > 0 && (
        <Button onClick={() => attempt(words.title, runAllScenarios())}>
          {words.all(variations.length, msPerRun > 0 ? exactSpanText(left * msPerRun * 1000) : "")}
        </Button>
      )}
    </StatusLine>
  );
}

function Row({ variation, result }: ScenarioRow): ReactNode {
  const { others, guess, batch } = useScenarios();
  const words = scenarioMessages();
  const isNow = variation.isNow === true;
  const [name, about] = scenarioLabel(variation.what);
  const more = isNow && name !== words.asNow ? words.asNow : about;
  return (
    <ListRow className={COLUMNS} data-future={result?.id} data-finding={result?.finding.key}>
      <p>
        <Lead className="font-mono text-smaller">{name}</Lead>
        {more !== "" && <Detail>{more}</Detail>}
      </p>
      {result ? (
        <Strip
          result={result}
          label={name}
          className="h-[1.6em]"
          guess={isNow ? (guess ?? undefined) : undefined}
          enter={(after) => attempt(words.open, enterScenario(result, after))}
        />
      ) : (
        <GrowingStrip variation={variation} className="h-[1.6em]" />
      )}
      {/* A verdict has two lines until the batch ends, to avoid layout shift. */}
      <p className={clsx(batch.has(variation.id) && "grid h-[2.5em] min-w-0 content-center *:truncate")}>
        {result && <Lead>{findingText(result.finding)}</Lead>}
        <Detail>
          {result
            ? withUnbrokenUnits(
                [...result.grounds.map(scenarioReasonText), chanceText(result, others)].join(" "),
              )
            : words.waiting}
        </Detail>
      </p>
    </ListRow>
  );
}

function Rows({ rows }: { readonly rows: readonly ScenarioRow[] }): ReactNode {
  const { subject, variations, batch } = useScenarios();
  const list = useReorderAnimation(batch);
  const length = variations[0]?.length ?? DEFAULT_SCENARIO_DURATION;
  const words = scenarioMessages();
  return (
    <>
      <div
        className={clsx(
          COLUMNS,
          "mt-[1em] grid items-center gap-x-[1.4em] pb-[0.3em]",
          "font-semibold text-mut *:text-smallest max-[700px]:hidden",
        )}
        aria-hidden
      >
        <span>{isKnob(subject) ? words.knobHeads[subject] : words.without[subject]}</span>
        <TimeAxis length={length} />
        <span>{isKnob(subject) || batch.size > 0 ? words.byValue : words.worstFirst}</span>
      </div>
      <ol ref={list} data-crowded={rows.length >= CROWDED || undefined}>
        {rows.map((row) => (
          <Row key={row.variation.id} {...row} />
        ))}
      </ol>
      <Legend className="mt-[0.9em]" />
    </>
  );
}

export function WhatIf(): ReactNode {
  const { breaking, subject, workload, guess, results, variations, batch, past, busy, error } =
    useScenarios();
  const [shown, setShown] = useState<"strips" | "table" | "ci">("strips");
  const section = useRef<HTMLElement>(null);
  const workFlags = useWorkFlags(["shows-scenarios"]);
  useRestoreFocus();
  // The panel replaces the stage, so take focus instead of letting it reset to the top of the page.
  useEffect(() => section.current?.focus({ preventScroll: true }), []);
  const words = scenarioMessages();
  const rows = rowsOf({ subject, variations, results, batch });
  // Content above the rows waits for the batch to end, to avoid layout shift.
  const faults = results.find(({ id }) => !batch.has(id))?.faults;
  const awaitsGuess = guess === null;
  const what = variations[0]?.what;
  const flags = isKnob(subject) ? undefined : TRY_FLAGS[subject];
  const opened = currentScene()?.openedAt ?? 0;
  const time = past?.time ?? currentScene()?.time ?? 0;
  const show = (what: "table" | "ci"): void => setShown(shown === what ? "strips" : what);
  if (breaking !== null) return <VoteResults />;
  return (
    <Panel
      ref={section}
      tabIndex={-1}

      aria-label={words.title}
      data-busy={busy || undefined}
    >
      <header ref={workFlags} className="flex flex-wrap items-center gap-x-[0.6em] gap-y-[0.5em]">
        <QuestionPicker />
        {!awaitsGuess && <Progress />}
        <span className="ml-auto flex flex-none gap-[0.6em]">
          <Button onClick={() => show("table")} aria-pressed={shown === "table"}>
            {shown === "table" ? words.asStrips : words.asTable}
          </Button>
          {flags !== undefined && (
            <Button onClick={() => show("ci")} aria-pressed={shown === "ci"}>
              {words.forCi}
            </Button>
          )}
          <Button icon label={words.close} onClick={() => closeLayer("what-if")}>
            <X size={18} />
          </Button>
        </span>
        <p className="basis-full text-mut">
          {what?.key === "set" && `${words.faults[what.fate](nameOf(workload))} `}
          {words.from(clockText(time - opened), spanText(variations[0]?.length ?? DEFAULT_SCENARIO_DURATION))}
        </p>
        <GuessResult />
      </header>
      <TwinFaultList faults={faults?.map(faultText) ?? []} />
      {awaitsGuess && <GuessPrompt />}
      {error !== "" && <p role="alert">{error}</p>}
      {variations.length === 0 && (
        <p>{needsOwnMasters(subject, currentScene()) ? words.managedMasters : words.none}</p>
      )}
      {shown === "ci" && flags !== undefined && <CiLine flags={flags} />}
      {shown === "table" ? <ScenarioTable rows={rows} /> : rows.length > 0 && <Rows rows={rows} />}
    </Panel>
  );
}
