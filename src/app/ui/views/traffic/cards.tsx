/** The cards of users, Services, workloads and unknown addresses. */
import type { CSSProperties, ReactNode } from "react";
import { useShallow } from "zustand/shallow";
import { objectsMessages } from "../../../i18n/objects";
import { trafficMessages } from "../../../i18n/traffic";
import type { TrafficNode } from "../../../../scene/traffic/types";
import { compareText } from "../../../../shared/text/compare";
import { ComponentIcon, InlineIcon } from "../../core/components/component-icon";
import { useCluster } from "../../core/scene/cluster-store";
import { entityMark } from "../../core/navigation/entity-mark";
import { useNavigation } from "../../core/navigation/navigation";
import { PodCell } from "../shared/kit/pod-cell";
import { useSelectedOf, useTruth } from "../shared/use-scene";
import { detailOf } from "./labels";
import { hasLongServiceName } from "./layout";
import { isServing, podsOfWorkload } from "./workload-pods";

const POD_ROWS = 3;
const POD_NAME_CHARS = 13;

function Pods({ workload }: { readonly workload: string }): ReactNode {
  const pods = useCluster(useShallow((state) => podsOfWorkload(state, workload))).toSorted((a, b) =>
    compareText(a.name, b.name),
  );
  const truth = useTruth();
  const selected = useSelectedOf("pod");
  const shown =
    pods.length <= POD_ROWS
      ? pods
      : pods.toSorted((a, b) => Number(isServing(a)) - Number(isServing(b))).slice(0, POD_ROWS - 1);
  return (
    <>
      {shown.map((pod) => (
        <PodCell
          key={pod.uid}
          pod={pod}
          level="name"
          letters={POD_NAME_CHARS}
          truth={truth}
          selected={pod.uid === selected}
          born={false}
        />
      ))}
      {pods.length > shown.length && <small>{objectsMessages().more(pods.length - shown.length)}</small>}
      {pods.length === 0 && <small>{trafficMessages().noPods}</small>}
    </>
  );
}

interface CardProps {
  readonly node: TrafficNode;
  readonly name: string;
  readonly isFailing: boolean;
  readonly style: CSSProperties | undefined;
}

export function Card({ node, name, isFailing, style }: CardProps): ReactNode {
  const { id, role, mark, publishes = [] } = node;
  const isSelected = useNavigation(({ selected }) =>
    Boolean(selected && entityMark(selected.kind, selected.id) === mark),
  );
  const detail = detailOf(node);
  const title = [...publishes, name, detail].join("\n");
  const kind = (
    <>
      <InlineIcon name="service" />
      Service{" "}
    </>
  );
  const heading = (
    <>
      {role === "users" && <ComponentIcon name="users" />}
      {publishes.length > 0 && <b>{publishes.join(", ")}</b>}
      {hasLongServiceName(node) && <span>{kind}</span>}
      <span>
        {role === "service" && !hasLongServiceName(node) && kind}
        <b>{name}</b>
      </span>
      {detail !== "" && <small>{detail}</small>}
    </>
  );
  return (
    <div
      className="traffic-card"
      style={style}
      data-traffic-node={id}
      data-role={role}
      data-failing={isFailing || undefined}
      data-selected={isSelected || undefined}
    >
      {mark ? (
        <button type="button" className="traffic-heading" data-entity={mark} title={title}>
          {heading}
        </button>
      ) : (
        <div className="traffic-heading" title={title}>
          {heading}
        </div>
      )}
      {role === "workload" && <Pods workload={id} />}
    </div>
  );
}
