/** Button beside the caption of a failed component, which opens the file to check. */
import type { ReactNode } from "react";
import type { ComponentDiagnosis } from "../../../../scene/model/problems";
import { editFileLabel, editMachineFile } from "../../core/actions/edit-machine-file";
import { Button, ignoreDoubleClick } from "../../core/components/button";

export function FileOffer({
  diagnosis: { host, file },
}: {
  readonly diagnosis: ComponentDiagnosis;
}): ReactNode {
  return (
    file && (
      <Button tone="filled" onClick={ignoreDoubleClick(() => editMachineFile(host, file))}>
        {editFileLabel(file.path)}
      </Button>
    )
  );
}
