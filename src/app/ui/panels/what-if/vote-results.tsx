/** Results of the faults that a class voted for, one strip per answer. Replaces the stage. */
import { clsx } from "clsx";
import { X } from "lucide-react";
import type { ReactNode } from "react";
import type { Scenario } from "../../../../engine/scenarios/experiment";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { findingText, scenarioMessages, scenarioLabel } from "../../../i18n/scenarios";
import { useBoard } from "../../core/session/board";
import { chosenScenarios, enterScenario, runAllScenarios, useScenarios } from "../../core/session/scenarios";
import { Legend } from "./legend";
import { Status } from "./status";
import { GrowingStrip, Strip } from "./strip";
import { closeLayer } from "../../core/navigation/navigation";
import { useWorkFlags } from "../../core/hooks/use-work-flags";
import { CROWDED, Detail, Heading, Lead, ListRow, Panel, StatusLine } from "./parts";

const STRIP = "h-[2.2em] max-[700px]:col-span-full";

interface RowProps {
  readonly variation: Scenario;
  /** Number of votes, or undefined if there was no poll. */
  readonly count: number | undefined;
}

function Row({ variation, count }: RowProps): ReactNode {
  const { results, breaking, busy } = useScenarios();
  const words = scenarioMessages();
  const { id, what, steps } = variation;
  const result = results.find((one) => one.id === id);
  const [name] = scenarioLabel(what);
  const isOwn = count === undefined && breaking?.own === id;
  const begins = steps[0]?.after ?? 0;
  return (
    <ListRow
      className={clsx(
        "max-h-[6em] flex-auto max-[700px]:grid-cols-[auto_1fr] max-[700px]:gap-x-[0.8em]",
        count === undefined ? "grid-cols-[minmax(10em,40%)_1fr]" : "grid-cols-[2em_minmax(10em,40%)_1fr]",
      )}
      data-future={id}
      data-finding={result?.finding.key}
    >
      {count !== undefined && <b className="count text-largest font-semibold tabular-nums">{count}×</b>}
      <p className={clsx("max-[700px]:first:col-span-full", isOwn && "border-l-4 border-gold pl-[0.6em]")}>
        <Lead className="text-larger">{name}</Lead>
        <Detail>
          {[isOwn ? words.yours : "", result ? findingText(result.finding) : busy && words.waiting]
            .filter(Boolean)
            .join(" · ")}
        </Detail>
      </p>
      {result ? (
        <Strip
          result={result}
          label={name}
          className={STRIP}
          // There is nothing to see before the fault is injected.
          enter={(after) => attempt(words.open, enterScenario(result, Math.max(after, begins)))}
        />
      ) : (
        <GrowingStrip variation={variation} className={STRIP} />
      )}
    </ListRow>
  );
}

export function VoteResults(): ReactNode {
  const { variations, results, busy, error } = useScenarios();
  const { tally, devices } = useBoard();
  const words = scenarioMessages();
  const answered = tally?.reduce((sum, count) => sum + count, 0) ?? 0;
  const isClass = answered > 0;
  const countOf = (variation: Scenario): number => tally?.[variations.indexOf(variation)] ?? 0;
  const chosen = chosenScenarios(variations);
  const rows = variations
    .filter((one) => chosen.includes(one) || results.some(({ id }) => id === one.id))
    .toSorted((a, b) => countOf(b) - countOf(a));
  const rest = variations.length - rows.length;
  const flags = useWorkFlags(["shows-scenarios", "shows-vote-results"]);
  return (
    <Panel
      ref={flags}
      className="survived flex flex-col"
      aria-label={words.title}
      data-busy={busy || undefined}
    >
      <header className="flex items-center gap-[0.6em]">
        <Heading>{isClass ? words.survived : words.survives}</Heading>
        <StatusLine>
          <Status result={isClass ? words.chosen(answered, Math.max(answered, devices)) : ""} />
        </StatusLine>
        {rest > 0 && !busy && (
          <Button onClick={() => attempt(words.title, runAllScenarios())}>{words.rest(rest)}</Button>
        )}
        <Button icon className="w-[2.1em]" label={words.close} onClick={() => closeLayer("what-if")}>
          <X size={18} />
        </Button>
      </header>
      {error !== "" && <p role="alert">{error}</p>}
      <ol className="mt-[0.6em] flex flex-auto flex-col" data-crowded={rows.length >= CROWDED || undefined}>
        {rows.map((variation) => (
          <Row key={variation.id} variation={variation} count={isClass ? countOf(variation) : undefined} />
        ))}
      </ol>
      <footer
        className={clsx(
          "mt-auto flex flex-wrap items-center justify-between",
          "gap-x-[2em] gap-y-[0.4em] pt-[0.6em] text-mut",
        )}
      >
        <Legend />
        {results.length > 0 && <p>{words.seeIt}</p>}
      </footer>
    </Panel>
  );
}
