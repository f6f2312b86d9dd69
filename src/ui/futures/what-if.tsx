/** The "What if" panel: all scenarios of one question and their effect on users. Replaces the stage. */
import { X } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import type { ReactNode } from "react";
import { DEFAULT_SCENARIO_DURATION } from "../../futures/experiment";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { TwinFaultList } from "../components/twin-fault-list";
import { useFocusBack } from "../hooks/focus";
import { chanceText, findingText, futureWords, groundText, lostText } from "../i18n/futures";
import { clockText, exactSpanText, spanText } from "../i18n/text";
import { faultText } from "../i18n/twin-faults";
import { currentScene } from "../store/cluster-store";
import { endWondering, enter, isKnob, liveAll, stopLiving, tryChance, useFutures } from "../store/futures";
import { Asked, nameOf } from "./asked";
import { CiLine, TRY_FLAGS } from "./ci-line";
import { FutureTable } from "./future-table";
import { Guess, Guessed } from "./guess";
import { Hours } from "./hours";
import { Legend } from "./legend";
import { rowsOf, type FutureRow } from "./row-order";
import { Status } from "./status";
import { GrowingStrip, Strip } from "./strip";
import { Survived } from "./survived";
import { useReorderAnimation } from "./use-reorder-animation";
import "./futures.css";

/** Progress, with buttons to stop or to run more scenarios. */
function Progress(): ReactNode {
  const { busy, futures, others, variations, took, subject } = useFutures();
  const words = futureWords();
  const left = variations.length - futures.length;
  const lived = futures.length + others.length;
  const each = lived > 0 ? took / lived : 0;
  const isChancy = subject !== "lose-pod workload" && futures.length > 0;
  return (
    <p className="progress">
      <Status result={words.lived(lived, (took / 1000).toFixed(1))} />
      {busy && <Button onClick={stopLiving}>{words.stop}</Button>}
      {!busy && isChancy && others.length === 0 && (
        <Button onClick={() => attempt(words.chance, tryChance())}>{words.chance}</Button>
      )}
      {!busy && left > 0 && (
        <Button onClick={() => attempt(words.title, liveAll())}>
          {words.all(variations.length, each > 0 ? exactSpanText(left * each * 1000) : "")}
        </Button>
      )}
    </p>
  );
}

function Row({ variation, future }: FutureRow): ReactNode {
  const { others, guess, batch } = useFutures();
  const words = futureWords();
  const isNow = variation.isNow === true;
  const [name, about] = lostText(variation.what);
  const more = isNow && name !== words.asNow ? words.asNow : about;
  return (
    <li
      className={batch.has(variation.id) ? "in-batch" : undefined}
      data-future={future?.id}
      data-finding={future?.finding.key}
    >
      <p className="lost">
        <b>{name}</b>
        {more !== "" && <small>{more}</small>}
      </p>
      {future ? (
        <Strip
          future={future}
          label={name}
          guess={isNow ? (guess ?? undefined) : undefined}
          enter={(after) => attempt(words.open, enter(future, after))}
        />
      ) : (
        <GrowingStrip variation={variation} />
      )}
      <p className="follows">
        {future && <b>{findingText(future.finding)}</b>}
        <small>
          {future ? [...future.grounds.map(groundText), chanceText(future, others)].join(" ") : words.waiting}
        </small>
      </p>
    </li>
  );
}

function Rows({ rows }: { readonly rows: readonly FutureRow[] }): ReactNode {
  const { subject, variations, batch } = useFutures();
  const list = useReorderAnimation(batch);
  const length = variations[0]?.length ?? DEFAULT_SCENARIO_DURATION;
  const words = futureWords();
  return (
    <>
      <div className="future-heads" aria-hidden>
        <span>{isKnob(subject) ? words.knobHeads[subject] : words.without[subject]}</span>
        <Hours length={length} />
        <span>{isKnob(subject) || batch.size > 0 ? words.byValue : words.worstFirst}</span>
      </div>
      <ol ref={list}>
        {rows.map((row) => (
          <Row key={row.variation.id} {...row} />
        ))}
      </ol>
      <Legend />
    </>
  );
}

export function WhatIf(): ReactNode {
  const { breaking, subject, workload, guess, futures, variations, batch, past, busy, error } = useFutures();
  const [shown, setShown] = useState<"strips" | "table" | "ci">("strips");
  const section = useRef<HTMLElement>(null);
  useFocusBack();
  // The panel replaces the stage, so take focus instead of letting it reset to the top of the page.
  useEffect(() => section.current?.focus({ preventScroll: true }), []);
  const words = futureWords();
  const rows = rowsOf({ subject, variations, futures, batch });
  // Content above the rows waits for the batch to end, to avoid layout shift.
  const faults = futures.find(({ id }) => !batch.has(id))?.faults;
  const isAsked = guess === null;
  const what = variations[0]?.what;
  const flags = isKnob(subject) ? undefined : TRY_FLAGS[subject];
  const opened = currentScene()?.openedAt ?? 0;
  const time = past?.time ?? currentScene()?.time ?? 0;
  const show = (what: "table" | "ci"): void => setShown(shown === what ? "strips" : what);
  if (breaking !== null) return <Survived />;
  return (
    <section
      ref={section}
      tabIndex={-1}
      className="futures"
      aria-label={words.title}
      data-busy={busy || undefined}
    >
      <header>
        <Asked />
        {!isAsked && <Progress />}
        <span className="ways">
          <Button onClick={() => show("table")} aria-pressed={shown === "table"}>
            {shown === "table" ? words.asStrips : words.asTable}
          </Button>
          {flags !== undefined && (
            <Button onClick={() => show("ci")} aria-pressed={shown === "ci"}>
              {words.forCi}
            </Button>
          )}
          <Button icon label={words.close} onClick={endWondering}>
            <X size={18} />
          </Button>
        </span>
        <p className="from">
          {what?.key === "set" && `${words.fates[what.fate](nameOf(workload))} `}
          {words.from(clockText(time - opened), spanText(variations[0]?.length ?? DEFAULT_SCENARIO_DURATION))}
        </p>
        <Guessed />
      </header>
      <TwinFaultList faults={faults?.map(faultText) ?? []} />
      {isAsked && <Guess />}
      {error !== "" && <p role="alert">{error}</p>}
      {variations.length === 0 && <p>{words.none}</p>}
      {shown === "ci" && flags !== undefined && <CiLine flags={flags} />}
      {shown === "table" ? <FutureTable rows={rows} /> : rows.length > 0 && <Rows rows={rows} />}
    </section>
  );
}
