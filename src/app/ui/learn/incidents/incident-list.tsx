/** Offers a new incident, and counts the solved ones. */
import { useId, useState, type FormEvent, type ReactNode } from "react";
import {
  INCIDENT_LEVELS,
  INCIDENT_TOPICS,
  levelIn,
  MAX_INCIDENT_NUMBER,
  topicIn,
  type IncidentFilter,
} from "../../../../shared/contracts/incidents";
import { incidentMessages } from "../../../i18n/incidents";
import { learningMessages } from "../../../i18n/learning";
import { hasMatch } from "../../../incidents/numbers";
import { isSolved } from "../../../lessons/results/incident-record";
import { Button } from "../../core/components/button";
import { Field, Input, Select } from "../../core/components/field";
import type { LoadedCatalog } from "../../core/incidents/catalog-source";
import { drawIncident } from "../../core/incidents/draw-incident";
import { openIncident } from "../../core/incidents/open-incident";
import { useProgress } from "../../core/progress/progress-store";
import { lessonsOf } from "../lessons/lesson-registry";
import { showCourse } from "../lessons/learn-menu-items";
import { LessonCard } from "../lessons/lesson-card";
import { INCIDENTS } from "../lessons/topics";
import { PanelFoot } from "../panel/panel";
import { MainButton, QuietButton, Section } from "../panel/parts";

const CONTROL = "h-8! w-full font-sans text-[1em]! pointer-coarse:h-11!";
const MAX_UNFINISHED = 3;

/** The student's last choice, which **Next incident** repeats. */
let lastFilter: IncidentFilter | undefined;

/** @returns false if no fault matches */
export function openNewIncident(loaded: LoadedCatalog, filter: IncidentFilter): boolean {
  const number = drawIncident(loaded, filter);
  if (number !== undefined) openIncident(number, loaded.key);
  return number !== undefined;
}

export const chosenTopic = (): IncidentFilter["topic"] => lastFilter?.topic;

function NewIncident({ loaded }: { readonly loaded: LoadedCatalog }): ReactNode {
  const { list: words, levels, topics } = incidentMessages();
  const repeated = lastFilter && hasMatch(loaded.catalog, lastFilter) ? lastFilter : undefined;
  const [filter, setFilter] = useState<IncidentFilter>(repeated ?? (loaded.file ? {} : { level: "easy" }));
  const [refused, setRefused] = useState<IncidentFilter>();
  const isOffered = (choice: IncidentFilter): boolean => hasMatch(loaded.catalog, { ...filter, ...choice });
  const form = useId();
  const draw = (event: FormEvent): void => {
    event.preventDefault();
    lastFilter = filter;
    if (!openNewIncident(loaded, filter)) setRefused(filter);
  };
  return (
    <form id={form} className="grid grid-cols-1 gap-2.5" onSubmit={draw}>
      <Field label={words.level} layout="stacked">
        <Select
          className={CONTROL}
          data-filter="level"
          value={filter.level ?? ""}
          onChange={({ target }) => setFilter({ ...filter, level: levelIn(target.value) })}
        >
          {INCIDENT_LEVELS.filter((level) => isOffered({ level })).map((level) => (
            <option key={level} value={level}>
              {levels[level]}
            </option>
          ))}
          <option value="">{words.anyLevel}</option>
        </Select>
      </Field>
      {filter.level && <small className="-mt-1.5">{words.levelHints[filter.level]}</small>}
      <Field label={words.topic} layout="stacked" error={refused === filter ? words.noMatch : undefined}>
        <Select
          className={CONTROL}
          data-filter="topic"
          value={filter.topic ?? ""}
          onChange={({ target }) => setFilter({ ...filter, topic: topicIn(target.value) })}
        >
          <option value="">{words.anyTopic}</option>
          {INCIDENT_TOPICS.filter((topic) => isOffered({ topic })).map((topic) => (
            <option key={topic} value={topic}>
              {topics[topic]}
            </option>
          ))}
        </Select>
      </Field>
      <PanelFoot>
        <MainButton type="submit" form={form} data-action="new-incident">
          {words.draw}
        </MainButton>
      </PanelFoot>
    </form>
  );
}

function NumberForm({ catalog }: { readonly catalog: string }): ReactNode {
  const words = incidentMessages().list;
  const [typed, setTyped] = useState("");
  const open = (event: FormEvent): void => {
    event.preventDefault();
    if (typed.trim() !== "") openIncident(typed.trim(), catalog);
  };
  return (
    <form className="flex items-end gap-2" onSubmit={open}>
      <Field label={words.number} layout="stacked" className="flex-1">
        <Input
          className={CONTROL}
          inputMode="numeric"
          placeholder={`1–${MAX_INCIDENT_NUMBER}`}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
      </Field>
      <Button type="submit">{words.open}</Button>
    </form>
  );
}

function Solved({ loaded: { key, catalog } }: { readonly loaded: LoadedCatalog }): ReactNode {
  const { list: words, topics } = incidentMessages();
  const records = useProgress((state) => state.incidents).filter((one) => one.catalog === key);
  const unfinished = records
    .filter(({ finished, run }) => !finished && run !== undefined)
    .slice(-MAX_UNFINISHED);
  return (
    <>
      {unfinished.length > 0 && (
        <div className="flex flex-wrap gap-2">
          {unfinished.toReversed().map(({ number }) => (
            <Button key={number} onClick={() => openIncident(number, key)}>
              {words.resume(number)}
            </Button>
          ))}
        </div>
      )}
      <Section label={words.solved}>
        <dl className="grid grid-cols-[1fr_auto] gap-x-3 tabular-nums">
          {INCIDENT_TOPICS.filter((topic) => hasMatch(catalog, { topic })).map((topic) => (
            <div key={topic} className="contents">
              <dt>{topics[topic]}</dt>
              <dd data-topic={topic}>
                {records.filter((one) => one.topic === topic && isSolved(one)).length}
              </dd>
            </div>
          ))}
        </dl>
      </Section>
    </>
  );
}

function Written(): ReactNode {
  const words = incidentMessages().list;
  const lessons = lessonsOf(INCIDENTS);
  const doneCount = useProgress(({ done }) => lessons.filter(({ id }) => done.includes(id)).length);
  return (
    <ul className="grid">
      <LessonCard description={words.writtenHint} done={false} onOpen={() => showCourse(INCIDENTS)}>
        <strong>{words.written}</strong>
        <small>{learningMessages().countOf(doneCount, lessons.length)}</small>
      </LessonCard>
    </ul>
  );
}

/** @param loaded undefined if this browser lacks the catalog */
export function IncidentList({ loaded }: { readonly loaded: LoadedCatalog | undefined }): ReactNode {
  const words = incidentMessages().list;
  const BuiltIn = loaded ? QuietButton : MainButton;
  return (
    <>
      {loaded && (
        <>
          <p>{words.intro}</p>
          <NewIncident key={loaded.key} loaded={loaded} />
          <NumberForm catalog={loaded.key} />
          <Solved loaded={loaded} />
        </>
      )}
      {loaded?.key === "" ? (
        <Written />
      ) : (
        <PanelFoot>
          <BuiltIn onClick={() => openIncident()}>{words.builtIn}</BuiltIn>
        </PanelFoot>
      )}
    </>
  );
}
