/** The "What if" question, as a sentence with dropdowns. */
import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { KNOBS, type Knob } from "../../futures/experiment";
import { workloadsWith } from "../../futures/knobs";
import { QUESTIONS, scenariosFor } from "../../futures/questions";
import { Button } from "../components/button";
import { Choice, Drop } from "../components/menu";
import { futureWords } from "../i18n/futures";
import { currentScene } from "../store/cluster-store";
import { isKnob, useFutures, wonder, type Subject } from "../store/futures";

export const nameOf = (workload: string): string => workload.split("/").at(-1) ?? "";

interface WordProps<T extends string> {
  readonly value: T;
  readonly options: readonly { readonly value: T; readonly label: string }[];
  readonly end?: string;
  readonly choose: (value: T) => void;
}

/** A dropdown for one phrase of the question. */
function Word<T extends string>({ value, options, end = "", choose }: WordProps<T>): ReactNode {
  const label = options.find((one) => one.value === value)?.label ?? value;
  const trigger = (
    <Button className="asked">
      {label}
      {end}
      <ChevronDown size={18} aria-hidden />
    </Button>
  );
  return (
    <Drop trigger={trigger}>
      <Choice<T> value={value} options={options} onChoose={choose} />
    </Drop>
  );
}

export function Asked(): ReactNode {
  const { subject, workload } = useFutures();
  const words = futureWords();
  const scene = currentScene();
  if (scene === null) return null;
  const whose = (knob: Knob): string => {
    const having = workloadsWith(knob, scene.workloads);
    return having.includes(workload) ? workload : (having[0] ?? "");
  };
  const isSystem = (knob: Knob): boolean | undefined => scene.workloads[whose(knob)]?.system;
  const subjects: readonly Subject[] = [
    ...QUESTIONS.filter((one) => one === subject || scenariosFor(one, scene).length > 0),
    // If user workloads exist, omit settings that apply only to system workloads.
    ...KNOBS.filter(
      (knob) => knob === subject || (whose(knob) !== "" && isSystem(knob) === isSystem("replicas")),
    ),
  ];
  const options = subjects.map((value) => ({
    value,
    label: isKnob(value) ? `${nameOf(whose(value))} ${words.knobs[value]}` : words.questions[value],
  }));
  return (
    <h2>
      {words.whatIf}{" "}
      {isKnob(subject) && (
        <Word<string>
          value={workload}
          options={workloadsWith(subject, scene.workloads).map((id) => ({ value: id, label: nameOf(id) }))}
          choose={(id) => void wonder(subject, id)}
        />
      )}{" "}
      <Word<Subject>
        value={subject}
        options={options.map((one) =>
          one.value === subject && isKnob(subject) ? { ...one, label: words.knobs[subject] } : one,
        )}
        end="?"
        choose={(chosen) => void wonder(chosen, isKnob(chosen) ? whose(chosen) : undefined)}
      />
    </h2>
  );
}
