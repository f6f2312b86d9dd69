/** One field of a form, with its label, help, suggestion and error. */
import { useId, type ReactNode } from "react";
import { formMessages } from "../../../../i18n/forms";
import type { Inspection } from "../../../../worker/protocol/protocol";
import { Button } from "../../../core/components/button";
import { Field, Select } from "../../../core/components/field";
import { ERROR } from "./apply-form";
import { rowsOf, textOf, type FormField, type Rows, type Value } from "./fields";
import { suggestQuantity } from "./quantity";
import { RowsControl } from "./rows-control";
import { CountControl, CpuControl, ImageControl, TextControl } from "./scalar-controls";

export interface FormRowProps {
  readonly field: FormField;
  /** Undefined if the control cannot represent the object's value. */
  readonly value: Value | undefined;
  readonly original: Value | undefined;
  readonly error: string | undefined;
  readonly podLabels: Inspection["podLabels"];
  readonly onChange: (value: Value) => void;
  readonly onShowYaml?: (() => void) | undefined;
}

/** Hides help text in projector mode, where space is short and the teacher explains the field. */
const HELP = "in-data-present:sr-only";

const SELECTORS: ReadonlySet<FormField["id"]> = new Set(["selector", "podSelector", "allowedPods"]);

/** Notes on a table's content: a repeated key, or the number of pods that a selector matches. */
function rowsNote({ field: { id, control }, podLabels }: FormRowProps, rows: Rows): string | undefined {
  const words = formMessages();
  const pairs = rows.filter(([key = ""]) => key.trim() !== "");
  const keys = pairs.map(([key = ""]) => key.trim());
  const repeated = keys.find((key, at) => keys.indexOf(key) !== at);
  if (repeated !== undefined && control.type === "rows" && control.columns.length === 2)
    return words.repeatedKey(repeated);
  if (!SELECTORS.has(id) || podLabels === undefined) return undefined;
  if (id === "selector" && pairs.length === 0) return words.noSelector;
  const matching = podLabels.filter(({ labels }) =>
    pairs.every(([key = "", value]) => labels[key.trim()] === value),
  );
  return words.matches(matching.reduce((sum, { count }) => sum + count, 0));
}

function RowsField(props: FormRowProps): ReactNode {
  const { field, value, error, onChange, onShowYaml } = props;
  const words = formMessages();
  const [label, help] = words.fields[field.id];
  const id = useId();
  return (
    <fieldset className="grid min-w-0 gap-1" data-field={field.id} aria-describedby={`${id}help ${id}error`}>
      <legend>{label}</legend>
      <p id={`${id}help`} className="text-xs text-mut">
        {value === undefined ? words.unsupported : <span className={HELP}>{help}</span>}
      </p>
      {value === undefined || field.control.type !== "rows" ? (
        <Button className="justify-self-start" onClick={onShowYaml}>
          {words.showYaml}
        </Button>
      ) : (
        <>
          <RowsControl label={label} control={field.control} rows={rowsOf(value)} onChange={onChange} />
          <p role="status" className="font-semibold empty:hidden">
            {rowsNote(props, rowsOf(value))}
          </p>
        </>
      )}
      <p id={`${id}error`} role="alert" className={ERROR}>
        {error}
      </p>
    </fieldset>
  );
}

const CONTROLS = { text: TextControl, memory: TextControl, count: CountControl, cpu: CpuControl } as const;

export function FormRow(props: FormRowProps): ReactNode {
  const { field, value, original, error, onChange } = props;
  const { control } = field;
  if (control.type === "rows" || value === undefined) return <RowsField {...props} />;
  const words = formMessages();
  const [label, help] = words.fields[field.id];
  const text = textOf(value);
  const shared = { label, value: text, onChange, "data-field": field.id };
  const suggestion =
    control.type === "cpu" || control.type === "memory" ? suggestQuantity(control.type, text) : undefined;
  const hint = suggestion ? (
    <span role="status" className="flex flex-wrap items-center gap-x-2 text-ink">
      {words.suggestions[suggestion.reason](text)}
      <Button data-suggestion onClick={() => onChange(suggestion.value)}>
        {words.acceptSuggestion(suggestion.value)}
      </Button>
    </span>
  ) : (
    <span className={HELP}>{help}</span>
  );
  const Control =
    control.type === "select" || control.type === "image" ? TextControl : CONTROLS[control.type];
  return (
    <Field label={label} layout="inline" hint={hint} error={error}>
      {control.type === "select" ? (
        <Select value={text} data-field={field.id} onChange={({ target }) => onChange(target.value)}>
          {control.options.map((option) => (
            <option key={option} value={option}>
              {option || words.notSet}
            </option>
          ))}
        </Select>
      ) : control.type === "image" ? (
        <ImageControl {...shared} original={textOf(original)} />
      ) : (
        <Control {...shared} {...(control.type === "memory" && { className: "w-20" })} />
      )}
    </Field>
  );
}
