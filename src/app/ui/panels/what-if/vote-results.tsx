/** Results of the faults that a class voted for, one strip per answer. Replaces the stage. */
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
import "./scenarios.css";
import "./vote-results.css";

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
    <li data-future={id} data-finding={result?.finding.key} data-own={isOwn || undefined}>
      {count !== undefined && <b className="count">{count}×</b>}
      <p>
        <b>{name}</b>
        <small>
          {[isOwn ? words.yours : "", result ? findingText(result.finding) : busy && words.waiting]
            .filter(Boolean)
            .join(" · ")}
        </small>
      </p>
      {result ? (
        <Strip
          result={result}
          label={name}
          // There is nothing to see before the fault is injected.
          enter={(after) => attempt(words.open, enterScenario(result, Math.max(after, begins)))}
        />
      ) : (
        <GrowingStrip variation={variation} />
      )}
    </li>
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
    <section
      ref={flags}
      className="scenarios survived"
      aria-label={words.title}
      data-busy={busy || undefined}
    >
      <header>
        <h2>{isClass ? words.survived : words.survives}</h2>
        <p className="progress">
          <Status result={isClass ? words.chosen(answered, Math.max(answered, devices)) : ""} />
        </p>
        {rest > 0 && !busy && (
          <Button onClick={() => attempt(words.title, runAllScenarios())}>{words.rest(rest)}</Button>
        )}
        <Button icon label={words.close} onClick={() => closeLayer("what-if")}>
          <X size={18} />
        </Button>
      </header>
      {error !== "" && <p role="alert">{error}</p>}
      <ol data-counted={isClass || undefined}>
        {rows.map((variation) => (
          <Row key={variation.id} variation={variation} count={isClass ? countOf(variation) : undefined} />
        ))}
      </ol>
      <footer>
        <Legend />
        {results.length > 0 && <p>{words.seeIt}</p>}
      </footer>
    </section>
  );
}
