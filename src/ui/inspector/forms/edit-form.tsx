/** The inspector's **Edit** tab. */
import { useState, type ReactNode } from "react";
import { formMessages } from "../../../i18n/forms";
import type { Inspection } from "../../../worker/protocol/protocol";
import { Button } from "../../components/button";
import { Field, Select } from "../../components/field";
import { entityMark, type Entity } from "../../store/entity-mark";
import { inspect } from "../../store/navigation";
import { NO_DRAFT, useDrafts } from "./drafts";
import { editLine } from "./edit-command";
import { containerNamesOf, editFieldsOf } from "./edit-fields";
import { FieldsForm } from "./fields-form";
import { textAt } from "./object-path";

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

export function EditForm({ entity, found }: EditorProps): ReactNode {
  const words = formMessages();
  const [container, setContainer] = useState(0);
  const draftKey = `edit ${entityMark(entity.kind, entity.id)} ${container}`;
  const draft = useDrafts((drafts) => drafts[draftKey]) ?? NO_DRAFT;
  const object = draft.base ?? found?.object;
  const fields = editFieldsOf(object, container);
  const showYaml = (): void => inspect(entity, "yaml");
  if (!object) return <p className="text-mut">{words.noObject}</p>;
  if (fields.length === 0)
    return (
      <div className="grid justify-items-start gap-2">
        <p className="text-mut">{words.noForm(textAt(object, "kind"))}</p>
        <Button onClick={showYaml}>{words.showYaml}</Button>
      </div>
    );
  const containers = containerNamesOf(object);
  return (
    <FieldsForm
      draftKey={draftKey}
      draft={draft}
      object={object}
      fields={fields}
      lineOf={(after) => editLine(object, after)}
      podLabels={found?.podLabels}
      onShowYaml={showYaml}
    >
      {!found?.object && <DeletedNote />}
      {containers.length > 1 && (
        <Field label={words.container} layout="inline">
          <Select
            value={container}
            data-field="container"
            onChange={({ target }) => setContainer(Number(target.value))}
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
