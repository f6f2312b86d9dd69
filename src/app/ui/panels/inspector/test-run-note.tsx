import type { ReactNode } from "react";
import { formMessages } from "../../../i18n/forms";
import { editEntity, editsOnlyFiles } from "../../core/actions/file-editors";
import { Button } from "../../core/components/button";
import type { Entity } from "../../core/navigation/entity-mark";
import { useIsOpen } from "../../core/navigation/navigation";

/** Says that a change to the cluster of a lab's test has no effect, and leads a student to the entity's file. */
export function TestRunNote({ entity }: { readonly entity?: Entity }): ReactNode {
  const words = formMessages();
  if (!useIsOpen("test-run")) return null;
  return (
    <div className="mb-3 grid justify-items-start gap-2 border-l-2 border-gold pl-2" data-test-run-note>
      <p>{words.inTestRun}</p>
      {entity && editsOnlyFiles() && (
        <Button tone="primary" data-action="edit-my-file" onClick={() => editEntity(entity)}>
          {words.editMyFile}
        </Button>
      )}
    </div>
  );
}
