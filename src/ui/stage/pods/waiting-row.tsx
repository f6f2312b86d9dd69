import { memo } from "react";
import type { ReactNode } from "react";
import { POD_DRAG_TYPE } from "../../actions/binding";
import { text } from "../../../i18n/text";
import { listsOf, sceneOf, useCluster } from "../../store/cluster-store";
import { PodCell } from "./pod-cell";
import { usePodsOf, useSelectedOf, useTruth } from "../use-scene";
import { VolumesOf } from "../volumes/volumes";
import { useVisiblePods } from "../../store/pod-visibility";
import type { PodView } from "../../../scene/model/pods";
import { isInSystemNamespace } from "../../../shared/kubernetes/system-namespace";

const MAX_SHOWN = 8;
const MAX_NAME_LENGTH = 20;
/** Width of the label plus the overflow count. */
const LABEL_WIDTH = 190;

export interface WaitingRowProps {
  readonly width?: number;
}

/** Unscheduled pods, drawn between the masters and the workers. Hidden ones keep their `data-*` hooks. */
export const WaitingRow = memo(function WaitingRow({ width = Infinity }: WaitingRowProps): ReactNode {
  const visible = useVisiblePods("");
  const hidden = usePodsOf("").filter((pod) => isInSystemNamespace(pod) && !visible.includes(pod));
  return (
    <>
      <WaitingPods pods={visible} width={width} />
      {hidden.slice(0, MAX_SHOWN).map((pod) => (
        <PodCell key={pod.uid} pod={pod} level="dot" truth selected={false} born={false} hidden />
      ))}
    </>
  );
});

function WaitingPods({
  pods,
  width,
}: Required<WaitingRowProps> & { readonly pods: readonly PodView[] }): ReactNode {
  const truth = useTruth();
  const selected = useSelectedOf("pod");
  const claims = useCluster((state) =>
    listsOf(state).volumes.some((id) => sceneOf(state)?.volumes[id]?.node === ""),
  );
  if (pods.length === 0) return claims ? <VolumesOf host="" /> : null;
  const letters = Math.min(
    MAX_NAME_LENGTH,
    Math.max(...pods.slice(0, MAX_SHOWN).map(({ shortName }) => shortName.length)),
  );
  const shown = Math.max(1, Math.min(MAX_SHOWN, Math.floor((width - LABEL_WIDTH) / (11 * letters + 44))));
  return (
    <div className="waiting">
      <span>{text.stage.waiting}</span>
      {pods.slice(0, shown).map((pod) => (
        <div
          key={pod.uid}
          className="nopan flex"
          draggable
          onDragStart={({ dataTransfer }) => dataTransfer.setData(POD_DRAG_TYPE, pod.uid)}
        >
          <PodCell
            pod={pod}
            level="name"
            truth={truth}
            selected={pod.uid === selected}
            born={false}
            letters={letters + 2}
          />
        </div>
      ))}
      {pods.length > shown && <b>{text.stage.more(pods.length - shown)}</b>}
      <VolumesOf host="" />
    </div>
  );
}
