/** Edits a figure's buttons. */
import { Trash2 } from "lucide-react";
import { useRef, type ReactNode } from "react";
import { flushSync } from "react-dom";
import { embedMessages } from "../../../i18n/embed";
import { Button } from "../../core/components/button";
import { Field, GroupLabel, Input, Select } from "../../core/components/field";
import { MAX_FIGURE_BUTTONS, type FigureButton } from "../../core/navigation/figure-address";
import { buttonProblem } from "./embed-code";

interface RowProps {
  readonly button: FigureButton;
  /** Undefined removes the button. */
  readonly onChange: (button: FigureButton | undefined) => void;
}

function ButtonRow({ button, onChange }: RowProps): ReactNode {
  const words = embedMessages();
  const problem = buttonProblem(button);
  const moveError =
    problem?.field === "move" && (button.move.trim() === "" ? words.noMove : words.wrongMove(problem.near));
  return (
    <div className="grid grid-cols-[minmax(0,4fr)_minmax(0,5fr)_auto] gap-2 [&>button]:mt-4.75">
      <Field label={words.label} error={problem?.field === "label" ? words.wrongLabel : undefined}>
        <Input value={button.label} onChange={({ target }) => onChange({ ...button, label: target.value })} />
      </Field>
      <Field label={words.move} error={moveError || undefined}>
        <Input
          value={button.move}
          spellCheck={false}
          autoCapitalize="none"
          onChange={({ target }) => onChange({ ...button, move: target.value })}
        />
      </Field>
      <Button tone="plain" icon label={words.remove(button.label)} onClick={() => onChange(undefined)}>
        <Trash2 size={14} />
      </Button>
    </div>
  );
}

interface ButtonFieldsProps {
  readonly buttons: readonly FigureButton[];
  readonly onChange: (buttons: readonly FigureButton[]) => void;
}

export function ButtonFields({ buttons, onChange }: ButtonFieldsProps): ReactNode {
  const words = embedMessages();
  const section = useRef<HTMLElement>(null);
  const picker = useRef<HTMLSelectElement>(null);
  const add = (choice: string): void => {
    const common = Object.entries(words.commonButtons).find(([move]) => move === choice);
    const [move, label] = common ?? ["", words.newLabel];
    flushSync(() => onChange([...buttons, { label, move }]));
    // The picker is disabled after the last button, so the focus moves to the new move.
    [...(section.current?.querySelectorAll("input") ?? [])].at(-1)?.focus();
  };
  const change = (index: number, button: FigureButton | undefined): void => {
    if (button) return onChange(buttons.with(index, button));
    flushSync(() => onChange(buttons.toSpliced(index, 1)));
    picker.current?.focus();
  };
  const isFull = buttons.length >= MAX_FIGURE_BUTTONS;
  return (
    <section ref={section} className="grid grid-cols-1 content-start gap-2.5" aria-label={words.buttons}>
      <GroupLabel>{words.buttons}</GroupLabel>
      {buttons.map((button, index) => (
        <ButtonRow key={index} button={button} onChange={(next) => change(index, next)} />
      ))}
      <Select
        ref={picker}
        value=""
        aria-label={words.add}
        disabled={isFull}
        onChange={({ target }) => add(target.value)}
      >
        <option value="" disabled>
          {isFull ? words.maxButtons(MAX_FIGURE_BUTTONS) : words.add}
        </option>
        {Object.entries(words.commonButtons).map(([move, label]) => (
          <option key={move} value={move}>
            {label}
          </option>
        ))}
        <option value="other">{words.otherMove}</option>
      </Select>
    </section>
  );
}
