/** Renders an object's form fields, and shows each API validation error beside its field. */
import { useEffect, type ReactNode } from "react";
import { formMessages } from "../../../i18n/forms";
import { groupBy } from "../../../../shared/data/group-by";
import { setEditsRequests } from "../../store/ui-store";
import { ApplyForm, type ApplyFormProps } from "./apply-form";
import { enterValue, type Draft } from "./drafts";
import { applyValues, textOf, type FormField } from "./fields";
import { isQuantity } from "./quantity";
import { FormRow, type FormRowProps } from "./form-row";

/** The lines of kubectl's error, by the id of the field that each names; "" for the rest. */
export function errorsByField(
  { result, values }: Draft,
  fields: readonly FormField[],
): ReadonlyMap<string, string> {
  const lines = result?.isOk === false ? result.text.split("\n") : [];
  // The error for a malformed quantity names no field.
  const malformed = fields.find(
    ({ id, control: { type } }) => (type === "cpu" || type === "memory") && !isQuantity(textOf(values[id])),
  );
  const fieldOf = (line: string): FormField | undefined =>
    fields.find(({ errors }) => errors.test(line)) ?? (/quantit/.test(line) ? malformed : undefined);
  const grouped = groupBy(lines, (line) => fieldOf(line)?.id ?? "");
  // Show only the first name error: the API server repeats it for each field that contains the name.
  return new Map(
    [...grouped].map(([id, own]) => [id, own.slice(0, id === "name" ? 1 : undefined).join("\n")]),
  );
}

interface FieldsFormProps
  extends
    Pick<ApplyFormProps, "draftKey" | "draft" | "onApplied">,
    Pick<FormRowProps, "podLabels" | "onShowYaml"> {
  /** The stored object, or the default manifest of a new one. */
  readonly object: unknown;
  readonly isNew?: boolean;
  readonly fields: readonly FormField[];
  readonly lineOf: (after: unknown) => string;
  /** Inputs above the fields. */
  readonly children?: ReactNode;
}

export function FieldsForm({
  object,
  isNew = false,
  fields,
  lineOf,
  podLabels,
  onShowYaml,
  children,
  ...frame
}: FieldsFormProps): ReactNode {
  const { draftKey, draft } = frame;
  const after = applyValues(object, fields, draft.values);
  const errors = errorsByField(draft, fields);
  const editsRequests = "cpuRequest" in draft.values || "memoryRequest" in draft.values;
  useEffect(() => {
    setEditsRequests(editsRequests);
    return () => setEditsRequests(false);
  }, [editsRequests]);
  const row = (field: FormField): ReactNode => (
    <FormRow
      key={field.id}
      field={field}
      value={draft.values[field.id] ?? field.read(after)}
      original={field.read(object)}
      error={errors.get(field.id)}
      podLabels={podLabels}
      onChange={(value) => enterValue(draftKey, object, field.id, value)}
      onShowYaml={onShowYaml}
    />
  );
  return (
    <ApplyForm
      {...frame}
      before={isNew ? undefined : object}
      after={after}
      line={lineOf(after)}
      error={errors.get("")}
    >
      {children}
      {[...groupBy(fields, ({ group }) => group)].map(([group, members]) =>
        group === undefined ? (
          members.map(row)
        ) : (
          <details
            key={group}
            data-group={group}
            ref={
              members.some(({ id }) => errors.has(id))
                ? (details) => details?.setAttribute("open", "")
                : undefined
            }
          >
            <summary>{formMessages().groups[group]}</summary>
            <div className="grid gap-2 pt-1 pb-2">{members.map(row)}</div>
          </details>
        ),
      )}
    </ApplyForm>
  );
}
