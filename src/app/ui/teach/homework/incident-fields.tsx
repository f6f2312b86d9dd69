/** Adds incidents to the homework: a count of a level and a topic or unit, or fixed numbers. */
import { useState, type FormEvent, type ReactNode } from "react";
import {
  incidentItemsIn,
  itemOfIncidents,
  MAX_DRAWN_INCIDENTS,
  type AssignedIncidents,
} from "../../../../shared/contracts/assignment";
import {
  INCIDENT_LEVELS,
  INCIDENT_TOPICS,
  incidentNumberIn,
  levelIn,
  MAX_INCIDENT_NUMBER,
  topicIn,
} from "../../../../shared/contracts/incidents";
import { shorten } from "../../../../shared/text/shorten";
import { courseMessages } from "../../../i18n/course";
import { homeworkIncidentMessages } from "../../../i18n/homework-incidents";
import { incidentMessages } from "../../../i18n/incidents";
import { hasMatch } from "../../../incidents/numbers";
import { courseOfUnit, filterOf, unitOfCourse, UNITS } from "../../../lessons/units/units";
import { Button } from "../../core/components/button";
import { Field, Input, Select } from "../../core/components/field";
import type { LoadedCatalog } from "../../core/incidents/catalog-source";
import { pinFor } from "../../core/incidents/kept-incident";
import { textsOfUnit } from "../../learn/units/unit-texts";
import { useHomework } from "./homework-store";

const MAX_QUOTED_CHARS = 30;
const ROW = "flex flex-wrap items-end gap-2";

interface ChoiceProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly onChange: (value: string) => void;
}

const Choice = ({ label, value, options, onChange }: ChoiceProps): ReactNode => (
  <Field label={label}>
    <Select className="w-full font-sans" value={value} onChange={({ target }) => onChange(target.value)}>
      {options.map(([one, text]) => (
        <option key={one} value={one}>
          {text}
        </option>
      ))}
    </Select>
  </Field>
);

type Add = (all: readonly Omit<AssignedIncidents, "catalog">[]) => void;

type DrawnChoice = Pick<AssignedIncidents, "level" | "topic" | "unit">;

/** @param topic a topic, or a unit's course */
const choiceOf = (level: string, topic: string): DrawnChoice => ({
  level: levelIn(level),
  topic: topicIn(topic),
  unit: unitOfCourse(topic)?.id,
});

function DrawnFields({
  loaded,
  add,
}: {
  readonly loaded: LoadedCatalog | undefined;
  readonly add: Add;
}): ReactNode {
  const { form } = homeworkIncidentMessages();
  const { list, levels, topics } = incidentMessages();
  const [count, setCount] = useState("3");
  const [level, setLevel] = useState("");
  const [topic, setTopic] = useState("");
  const filter = choiceOf(level, topic);
  const isOffered = (choice: DrawnChoice): boolean => !loaded || hasMatch(loaded.catalog, filterOf(choice));
  // The teacher may have chosen before the catalog had loaded.
  const canAdd = isOffered(filter);
  const counts = Array.from({ length: MAX_DRAWN_INCIDENTS }, (_, i) => [`${i + 1}`, `${i + 1}`] as const);
  const levelOptions = INCIDENT_LEVELS.filter((one) => one === level || isOffered(choiceOf(one, topic))).map(
    (one) => [one, levels[one]] as const,
  );
  const topicOptions = INCIDENT_TOPICS.map((one) => [one, topics[one]] as const);
  // A unit lists faults of the built-in catalog.
  const unitOptions = (loaded?.key ? [] : UNITS).map(
    (one) => [courseOfUnit(one), `${courseMessages().unit(one.number)}: ${textsOfUnit(one).title}`] as const,
  );
  const subjectOptions = [...topicOptions, ...unitOptions].filter(
    ([one]) => one === topic || isOffered(choiceOf(level, one)),
  );
  return (
    <div className={ROW}>
      <Choice label={form.count} value={count} options={counts} onChange={setCount} />
      <Choice
        label={list.level}
        value={level}
        options={[["", list.anyLevel], ...levelOptions]}
        onChange={setLevel}
      />
      <Choice
        label={list.topic}
        value={topic}
        options={[["", list.anyTopic], ...subjectOptions]}
        onChange={setTopic}
      />
      <Button aria-disabled={!canAdd} onClick={() => canAdd && add([{ ...filter, count: Number(count) }])}>
        {form.addDrawn}
      </Button>
      <p role="status" className={canAdd ? "text-mut" : "text-bad"}>
        {canAdd ? (filter.unit ? form.unitHint : form.drawnHint) : list.noMatch}
      </p>
    </div>
  );
}

function NumberFields({ add }: { readonly add: Add }): ReactNode {
  const { form } = homeworkIncidentMessages();
  const [typed, setTyped] = useState("");
  const [error, setError] = useState<string>();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const parts = typed.split(/[\s,;]+/).filter(Boolean);
    const bad = parts.find((part) => incidentNumberIn(part) === undefined);
    if (parts.length === 0) return setError(form.noNumbers);
    if (bad !== undefined)
      return setError(incidentMessages().list.badNumber(shorten(bad, MAX_QUOTED_CHARS), MAX_INCIDENT_NUMBER));
    add(parts.map((part) => ({ count: 1, number: Number(part) })));
    setTyped("");
  };
  return (
    <form className={ROW} onSubmit={submit}>
      <Field label={form.numbers} error={error}>
        <Input
          value={typed}
          onChange={({ target }) => {
            setTyped(target.value);
            setError(undefined);
          }}
        />
      </Field>
      <Button type="submit">{form.addNumbers}</Button>
    </form>
  );
}

interface Props {
  /** Undefined while it loads. */
  readonly builtIn: LoadedCatalog | undefined;
  readonly own: readonly LoadedCatalog[];
  readonly onAdd: (items: readonly string[]) => void;
}

export function IncidentFields({ builtIn, own, onAdd }: Props): ReactNode {
  const { form } = homeworkIncidentMessages();
  const [chosen, setChosen] = useState<string>();
  // A catalog that was just dropped is the one that the teacher means.
  const loaded = chosen === "" ? builtIn : (own.find(({ key }) => key === chosen) ?? own.at(-1) ?? builtIn);
  const catalog = loaded?.key ?? "";
  const itemOf = (one: Omit<AssignedIncidents, "catalog">): string => {
    const { number } = one;
    if (number === undefined) return itemOfIncidents({ ...one, catalog });
    // A number that is ticked already keeps its fault.
    const ticked = incidentItemsIn(useHomework.getState().ticked);
    const known = ticked.find((other) => other.catalog === catalog && other.number === number);
    return known?.item ?? itemOfIncidents({ ...one, catalog, pin: loaded && pinFor(loaded, number) });
  };
  const add: Add = (all) => onAdd(all.map(itemOf));
  const options = own.map(({ key, catalog: { title } }) => [key, title] as const);
  return (
    <div className="col-span-full grid justify-items-start gap-2">
      {own.length > 0 && (
        <Choice
          label={form.catalog}
          value={catalog}
          options={[["", incidentMessages().list.builtIn], ...options]}
          onChange={setChosen}
        />
      )}
      <DrawnFields key={catalog} loaded={loaded} add={add} />
      <NumberFields add={add} />
      <p className="text-mut">{form.ownHint}</p>
    </div>
  );
}
