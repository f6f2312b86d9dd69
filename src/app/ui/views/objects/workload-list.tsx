/** The list that replaces the graph in a namespace with many workloads. */
import type { ReactNode } from "react";
import type { WorkloadRow } from "../../../../scene/objects/types";
import { objectsMessages } from "../../../i18n/objects";
import { useBatches } from "../shared/use-batches";
import { updateDiagram } from "../../core/navigation/navigation";
import { ObjectName } from "./object-name";

export function WorkloadList({ rows }: { readonly rows: readonly WorkloadRow[] }): ReactNode {
  const words = objectsMessages();
  return (
    <div className="objects-list">
      <p>{words.many(rows.filter(({ id }) => id !== "rest").length)}</p>
      <ul>
        {useBatches(rows).map(({ id, pods, deadEnds }) => {
          const [kind, name] = id.split("/");
          return (
            <li key={id}>
              <button type="button" className="object" onClick={() => openWorkload(id)}>
                <span className="object-kind">
                  {name ? kind : id === "rest" ? words.rest : words.barePods}
                </span>
                {name && <ObjectName name={name} />}
                <span className="object-line">
                  {words.pods(pods)}{" "}
                  {deadEnds > 0 && <b className="text-bad">· {words.deadEnds(deadEnds)}</b>}
                </span>
              </button>
            </li>
          );
        })}
      </ul>
    </div>
  );
}

/** The pressed button unmounts, so move focus to the stage. */
export function openWorkload(workload: string | null): void {
  updateDiagram({ workload });
  document.getElementById("stage")?.focus();
}
