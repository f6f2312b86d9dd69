import { memo } from "react";
import type { ReactNode } from "react";
import { POD_DRAG_TYPE } from "../actions/binding";
import { text } from "../i18n/text";
import { listsOf, sceneOf, useCluster } from "../store/cluster-store";
import { PodCell } from "./pod-cell";
import { usePodsOf, useSelectedOf, useTruth } from "./use-scene";
import { VolumesOf } from "./volumes";

const SHOWN = 8;
const LETTERS = 20;
/** Width of the label plus the overflow count. */
const WORDS = 190;

/** Unscheduled pods, drawn between the masters and the workers. */
export const WaitingRow = memo(function WaitingRow({
  width = Infinity,
}: {
  readonly width?: number;
}): ReactNode {
  const pods = usePodsOf("");
  const truth = useTruth();
  const selected = useSelectedOf("pod");
  const claims = useCluster((state) =>
    listsOf(state).volumes.some((id) => sceneOf(state)?.volumes[id]?.node === ""),
  );
  if (pods.length === 0) return claims ? <VolumesOf host="" /> : null;
  const letters = Math.min(
    LETTERS,
    Math.max(...pods.slice(0, SHOWN).map(({ shortName }) => shortName.length)),
  );
  const shown = Math.max(1, Math.min(SHOWN, Math.floor((width - WORDS) / (11 * letters + 44))));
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
});
