/** Renders an object's form fields, and shows each error beside its field. */
import { useEffect, type ReactNode } from "react";
import { formMessages } from "../../../../i18n/forms";
import { setEditsRequests } from "../../../core/settings/ui-store";
import { ApplyForm, type ApplyFormProps } from "./apply-form";
import { enterValue } from "./drafts";
import { errorsByField, inputErrors } from "./field-errors";
import { applyValues, type FormField } from "./fields";
import { FormRow, type FormRowProps } from "./form-row";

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
  const invalid = inputErrors(object, fields, draft.values);
  const errors = invalid.size > 0 ? invalid : errorsByField(draft, fields);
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
      onChange={(value) => enterValue(draftKey, object, field.id, value, field.excludes)}
      onShowYaml={onShowYaml}
    />
  );
  return (
    <ApplyForm
      {...frame}
      before={isNew ? undefined : object}
      after={after}
      line={invalid.size > 0 ? "" : lineOf(after)}
      error={errors.get("")}
    >
      {children}
      {[...Map.groupBy(fields, ({ group }) => group)].map(([group, members]) =>
        group === undefined ? (
          members.map(row)
        ) : (
          <details
            key={group}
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
