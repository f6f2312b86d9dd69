/** The inspector's **Edit** tab. */
import type { ReactNode } from "react";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { formMessages } from "../../../../i18n/forms";
import type { Inspection } from "../../../../worker/protocol/protocol";
import { Button } from "../../../core/components/button";
import { Field, Select } from "../../../core/components/field";
import { entityMark, type Entity } from "../../../core/navigation/entity-mark";
import { inspect } from "../../../core/navigation/navigation";
import { chooseContainer, NO_DRAFT, useDrafts, type Draft } from "./drafts";
import { editLine } from "./edit-command";
import { containerNamesOf, editFieldsOf } from "./edit-fields";
import { FieldsForm } from "./fields-form";
import { textAt } from "./object-path";
import { useRequestedField } from "./use-requested-field";

export interface EditorProps {
  readonly entity: Entity;
  /** Null if the entity is gone. */
  readonly found: Inspection | null;
}

/** Tells the user that the object of a draft has been deleted. */
export const DeletedNote = (): ReactNode => (
  <p role="alert" className="font-semibold text-bad">
    {formMessages().deleted}
  </p>
);

/**
 * Returns the live object, or the draft's base if the object was deleted or an edited list has changed. Table rows
 * refer to the base's items.
 */
export function objectToEdit({ base, values }: Draft, live: unknown, container = 0): unknown {
  if (!base || !live) return live ?? base;
  const tables = editFieldsOf(base, container).filter(({ id }) => typeof values[id] === "object");
  return tables.every(({ read }) => deepEqual(read(base), read(live))) ? live : base;
}

export function EditForm({ entity, found }: EditorProps): ReactNode {
  const words = formMessages();
  const draftKey = `edit ${entityMark(entity.kind, entity.id)}`;
  const draft = useDrafts((drafts) => drafts[draftKey]) ?? NO_DRAFT;
  const live = found?.object;
  const containers = containerNamesOf(live ?? draft.base);
  const container = Math.max(0, Math.min(draft.container ?? 0, containers.length - 1));
  const object = objectToEdit(draft, live, container);
  const fields = editFieldsOf(object, container);
  useRequestedField(object, fields);
  const showYaml = (): void => inspect(entity, "yaml");
  if (!object) return <p className="text-mut">{words.noObject}</p>;
  if (fields.length === 0)
    return (
      <div className="grid justify-items-start gap-2">
        <p className="text-mut">{words.noForm(textAt(object, "kind"))}</p>
        <Button onClick={showYaml}>{words.showYaml}</Button>
      </div>
    );
  return (
    <FieldsForm
      draftKey={draftKey}
      draft={draft}
      object={object}
      fields={fields}
      lineOf={(after) => editLine(object, after, live)}
      podLabels={found?.podLabels}
      onShowYaml={showYaml}
    >
      {!live && <DeletedNote />}
      {containers.length > 1 && (
        <Field label={words.container} layout="inline">
          <Select
            value={container}
            data-field="container"
            disabled={Object.keys(draft.values).length > 0}
            onChange={({ target }) => chooseContainer(draftKey, Number(target.value))}
          >
            {containers.map((name, at) => (
              <option key={name} value={at}>
                {name}
              </option>
            ))}
          </Select>
        </Field>
      )}
    </FieldsForm>
  );
}
