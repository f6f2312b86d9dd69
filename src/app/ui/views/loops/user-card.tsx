/** The user, as one more client of the API server: chooses the workload, and scales it. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { loopsMessages } from "../../../i18n/loops";
import { text } from "../../../i18n/text";
import { isScalable } from "../../core/actions/requests";
import { ComponentIcon } from "../../core/components/component-icon";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";
import { listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { entityMark } from "../../core/navigation/entity-mark";
import { isBarePod } from "../shared/focus";
import { useShowsSystemPods } from "../../core/settings/system-pods";
import { Card } from "../shared/kit/card";
import { styleOf, type Rect } from "../shared/kit/geometry";
import { Scaler } from "../workload-cards/scaler";
import { useFollowable } from "../shared/followable";

interface UserCardProps {
  readonly box: Rect;
  readonly workloadId: string;
  readonly isActing: boolean;
  readonly isOnSlide: boolean;
  readonly onChoose: (workloadId: string) => void;
}

function WorkloadChoice({ workloadId, onChoose }: Pick<UserCardProps, "workloadId" | "onChoose">): ReactNode {
  const words = loopsMessages();
  const showsSystem = useShowsSystemPods();
  const system = useCluster(
    useShallow((state) =>
      listsOf(state).workloads.filter(
        (id) => sceneOf(state)?.workloads[id]?.system && (showsSystem || id === workloadId),
      ),
    ),
  );
  const ids = [...useFollowable(), ...system];
  const nameOf = (id: string): string => id.split("/").at(-1) ?? "";
  if (ids.length === 0) return <span className="text-mut">{words.noWorkload}</span>;
  if (ids.length === 1 && isBarePod(workloadId))
    return <span className="loops-workload">{nameOf(workloadId)}</span>;
  if (ids.length === 1)
    return (
      <button type="button" className="loops-workload" data-entity={entityMark("workload", workloadId)}>
        {nameOf(workloadId)}
      </button>
    );
  return (
    <select
      className="loops-workload"
      aria-label={words.workload}
      data-action="focus-workload"
      value={workloadId}
      onChange={({ target }) => onChoose(target.value)}
    >
      {[...Map.groupBy(ids, (id) => id.split("/", 2).join(" · "))].map(([label, group]) => (
        <optgroup key={label} label={label}>
          {group.map((id) => (
            <option key={id} value={id}>
              {nameOf(id)}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}

export function UserCard({ box, workloadId, isActing, isOnSlide, onChoose }: UserCardProps): ReactNode {
  const workload = useCluster((state) => sceneOf(state)?.workloads[workloadId]);
  const controls = (
    <>
      <WorkloadChoice workloadId={workloadId} onChoose={onChoose} />
      {workload && isScalable(workload.kind) && <Scaler workload={workload} />}
    </>
  );
  return (
    <Card className="loops-hub loops-user" style={styleOf(box)} isActing={isActing}>
      <b className="loops-title">
        <ComponentIcon name="kubectl" /> {text.stage.you}
      </b>
      {isOnSlide ? (
        <>
          <small>kubectl</small>
          <div className="loops-hub" {...OMIT_FROM_PICTURES}>
            {controls}
          </div>
        </>
      ) : (
        controls
      )}
    </Card>
  );
}
