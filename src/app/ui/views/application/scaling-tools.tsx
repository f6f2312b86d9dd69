/** Switches between the graph and an autoscaler's charts, and between autoscalers. */
import { use, type ReactNode } from "react";
import { applicationMessages } from "../../../i18n/application";
import type { ApplicationGraph } from "../../../../scene/application/types";
import { baseName } from "../../../../shared/text/path";
import { updateDiagram, useNavigation } from "../../core/navigation/navigation";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { RequestsContext } from "./use-application";

function WorkloadSelect(): ReactNode {
  const { scaling } = use(RequestsContext);
  if (!scaling || scaling.workloads.length < 2) return null;
  return (
    <select
      aria-label={applicationMessages().scaling.workload}
      value={scaling.workload}
      onChange={({ target }) => updateDiagram({ workload: target.value })}
    >
      {scaling.workloads.map((id) => (
        <option key={id} value={id}>
          {baseName(id)}
        </option>
      ))}
    </select>
  );
}

export function ScalingTools({ graph }: { readonly graph: ApplicationGraph }): ReactNode {
  const isOn = useNavigation(({ diagram }) => diagram.showsScaling === true);
  const hasAutoscaler = useCluster((state) =>
    graph.nodes.some(({ id }) => sceneOf(state)?.workloads[id]?.autoscaler),
  );
  if (!isOn && !hasAutoscaler) return null;
  return (
    <>
      <button
        type="button"
        data-action="show-scaling"
        aria-pressed={isOn}
        onClick={() => updateDiagram({ showsScaling: !isOn })}
      >
        {applicationMessages().scaling.show}
      </button>
      {isOn && <WorkloadSelect />}
    </>
  );
}
