/** Button beside the caption of a broken link, which opens the field to check. */
import type { ReactNode } from "react";
import type { FieldToCheck } from "../../../../shared/contracts/request-trace";
import { insideMessages } from "../../../i18n/inside";
import { editField, entityToEdit } from "../../core/actions/edit-field";
import { Button } from "../../core/components/button";
import { currentScene } from "../../core/scene/cluster-store";

export function LinkOffer({ check }: { readonly check: FieldToCheck }): ReactNode {
  const scene = currentScene();
  const selected = scene && entityToEdit(check, scene);
  return (
    selected && (
      <Button tone="filled" onClick={() => editField(check)}>
        {insideMessages().request.edit(check.kind)}
      </Button>
    )
  );
}
