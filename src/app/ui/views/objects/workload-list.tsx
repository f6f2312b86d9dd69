/** The list that replaces the graph in a namespace with many workloads. */
import type { ReactNode } from "react";
import type { WorkloadRow } from "../../../../scene/objects/types";
import { objectsMessages } from "../../../i18n/objects";
import { useBatches } from "../shared/use-batches";
import { updateDiagram } from "../../core/navigation/navigation";
import { Card } from "../shared/kit/card";
import { Name } from "../shared/kit/text";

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
              <Card as="button" surface="inset" className="object" onClick={() => openWorkload(id)}>
                <small>{name ? kind : id === "rest" ? words.rest : words.barePods}</small>
                {name && (
                  <b>
                    <Name name={name} />
                  </b>
                )}
                <span className="object-line">
                  {words.pods(pods)}{" "}
                  {deadEnds > 0 && <b className="text-bad">· {words.deadEnds(deadEnds)}</b>}
                </span>
              </Card>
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
