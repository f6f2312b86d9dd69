/** The "What if" question, as a sentence with dropdowns. */
import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { KNOBS, type Knob } from "../../../../engine/scenarios/experiment";
import { workloadsWith } from "../../../../engine/scenarios/knobs";
import { isOffered, QUESTIONS } from "../../../../engine/scenarios/questions";
import { Button } from "../../core/components/button";
import { Choice } from "../../core/components/menu";
import { MenuButton } from "../../core/components/menu-button";
import { scenarioMessages } from "../../../i18n/scenarios";
import { currentScene } from "../../core/scene/cluster-store";
import { isKnob, useScenarios, openWhatIf, type Subject } from "../../core/session/scenarios";
import { Heading } from "./parts";

export const nameOf = (workload: string): string => workload.split("/").at(-1) ?? "";

interface InlineSelectProps<T extends string> {
  readonly value: T;
  readonly options: readonly { readonly value: T; readonly label: string }[];
  readonly end?: string;
  readonly choose: (value: T) => void;
}

/** A dropdown for one phrase of the question. */
function InlineSelect<T extends string>({
  value,
  options,
  end = "",
  choose,
}: InlineSelectProps<T>): ReactNode {
  const label = options.find((one) => one.value === value)?.label ?? value;
  const trigger = (
    <Button className="text-[1em]! font-semibold whitespace-normal">
      {label}
      {end}
      <ChevronDown size={18} aria-hidden />
    </Button>
  );
  return (
    <MenuButton trigger={trigger}>
      <Choice<T> value={value} options={options} onChoose={choose} />
    </MenuButton>
  );
}

export function QuestionPicker(): ReactNode {
  const { subject, workload } = useScenarios();
  const words = scenarioMessages();
  const scene = currentScene();
  if (scene === null) return null;
  const workloadFor = (knob: Knob): string => {
    const having = workloadsWith(knob, scene.workloads);
    return having.includes(workload) ? workload : (having[0] ?? "");
  };
  const isSystem = (knob: Knob): boolean | undefined => scene.workloads[workloadFor(knob)]?.system;
  const subjects: readonly Subject[] = [
    ...QUESTIONS.filter((one) => one === subject || isOffered(one, scene)),
    // If user workloads exist, omit settings that apply only to system workloads.
    ...KNOBS.filter(
      (knob) => knob === subject || (workloadFor(knob) !== "" && isSystem(knob) === isSystem("replicas")),
    ),
  ];
  const options = subjects.map((value) => ({
    value,
    label: isKnob(value) ? `${nameOf(workloadFor(value))} ${words.knobs[value]}` : words.questions[value],
  }));
  return (
    <Heading>
      {words.whatIf}{" "}
      {isKnob(subject) && (
        <InlineSelect<string>
          value={workload}
          options={workloadsWith(subject, scene.workloads).map((id) => ({ value: id, label: nameOf(id) }))}
          choose={(id) => void openWhatIf(subject, id)}
        />
      )}{" "}
      <InlineSelect<Subject>
        value={subject}
        options={options.map((one) =>
          one.value === subject && isKnob(subject) ? { ...one, label: words.knobs[subject] } : one,
        )}
        end="?"
        choose={(chosen) => void openWhatIf(chosen, isKnob(chosen) ? workloadFor(chosen) : undefined)}
      />
    </Heading>
  );
}
