import type { ReactNode } from "react";
import type { ObjectsView } from "../../../../scene/objects/types";
import { objectsMessages } from "../../../i18n/objects";
import { updateDiagram } from "../../core/navigation/navigation";

export const NamespaceSelect = (view: Pick<ObjectsView, "namespace" | "namespaces">): ReactNode => (
  <label>
    {objectsMessages().namespace}
    <select
      value={view.namespace}
      onChange={({ target }) => updateDiagram({ namespace: target.value, workload: null })}
    >
      {[...new Set([...view.namespaces, view.namespace])].map((name) => (
        <option key={name} value={name}>
          {name}
        </option>
      ))}
    </select>
  </label>
);
