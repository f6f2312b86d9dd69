import { useState } from "react";
import type { ReactNode } from "react";
import type { HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { text } from "../../../../i18n/text";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useNavigation } from "../../../core/navigation/navigation";
import { useBoard } from "../../../core/session/board";
import { useSelected, useSelectedOf, useTruth } from "../../shared/use-scene";
import { styleOf, type Rect } from "../../shared/kit/geometry";
import { isRunning } from "../../shared/kit/host-card";
import { isStopped } from "./process-attributes";
import { ProcessBox } from "./process-box";

interface FoldedPartsProps {
  readonly host: HostView;
  readonly parts: readonly ProcessView[];
  /** A free area on the card. Without one, the components open outside it. */
  readonly area?: Rect | undefined;
}

/** Components that the plan does not place. They expand on click, or when narrated, outlined, selected or stopped. */
export function FoldedParts({ host, parts, area }: FoldedPartsProps): ReactNode {
  // Collapse when the selection or the session changes.
  const now = `${useCluster((state) => state.session)} ${useNavigation((state) => state.selected?.id ?? "")}`;
  const [expandedAt, setExpandedAt] = useState("");
  if (expandedAt !== "" && expandedAt !== now) setExpandedAt("");
  const isExpanded = expandedAt === now;
  const selected = useSelectedOf("process");
  const truth = useTruth();
  const isNarrated = useCluster(
    (state) => host.powered && parts.some(({ id }) => sceneOf(state)?.beat?.about.includes(id)),
  );
  const isPointed = useBoard(
    ({ pointed }) => host.kind === "master" && parts.some(({ id }) => pointed.includes(id)),
  );
  // Slots stay collapsed, or they would cover other cards. Any worker's slot starts a master's kube-proxy, too.
  const hasWorkers = useCluster((state) => listsOf(state).workers.length > 0);
  const isEmpty = useCluster((state) => state.config.empty === true);
  const needsAttention = (part: ProcessView): boolean =>
    isStopped(part) &&
    !host.operation &&
    !part.starting &&
    !(part.stopped && hasWorkers && (isEmpty || part.name === "kube-proxy"));
  const isHostSelected = useSelected("host", host.id);
  const isOpen =
    (isHostSelected && host.kind === "master" && (host.powered || !truth)) ||
    (isHostSelected && host.kind === "worker" && truth && parts.some((part) => part.stopped)) ||
    isExpanded ||
    isNarrated ||
    isPointed ||
    parts.some((part) => part.id === selected || (truth && isRunning(host) && needsAttention(part)));
  const label = text.stage.nodeParts(host.id);
  return (
    <>
      {host.kind === "master" && (
        <button
          type="button"
          className="fold"
          aria-expanded={isOpen}
          aria-label={label}
          title={label}
          onClick={(event) => {
            event.stopPropagation();
            setExpandedAt(isExpanded ? "" : now);
          }}
        >
          {parts.map(({ id }) => (
            <i key={id} />
          ))}
        </button>
      )}
      <div className="folded" hidden={!isOpen} data-on-card={area && ""} style={area && styleOf(area)}>
        {parts.map((process) => (
          <ProcessBox key={process.id} process={process} rect={undefined} form="small" />
        ))}
      </div>
    </>
  );
}
