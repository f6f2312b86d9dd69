/** Lists the calls of one run, and marks the current one's line in the editor. */
import { useContext, useEffect, type ReactNode } from "react";
import { insideMessages } from "../../../../i18n/inside";
import type { CustomPicture } from "../../../../../scene/inside/custom-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { markLine } from "../../../core/navigation/controller";
import { showStation } from "../../../core/navigation/inside";
import { useLayer } from "../../../core/navigation/navigation";
import { Card } from "../../shared/kit/card";
import { Box, Heading, StationContext, useStation } from "../station";
import type { CallStation } from "./stations";

export interface CallsProps {
  readonly view: InsideView<CustomPicture>;
  readonly calls: readonly CallStation[];
}

function CallRow({ call, onClick }: { readonly call: CallStation; readonly onClick: () => void }): ReactNode {
  const { marks, card } = useStation(call.id);
  return (
    <Card as="button" surface="inset" {...marks} {...card} data-line={call.line} onClick={onClick}>
      <small>{call.line}</small>
      <code title={call.title}>{call.title}</code>
      <span>{call.term}</span>
    </Card>
  );
}

export function CallsBox({ view, calls }: CallsProps): ReactNode {
  const { custom, frame } = insideMessages();
  const { reconcile, replicas } = view.picture;
  const { source = "", focus, earlier, pod, unlisted = 0 } = reconcile ?? {};
  const { stations, current } = useContext(StationContext);
  const round = view.round?.id ?? 0;
  const offset = stations.length - calls.length;
  const currentCall = calls.find((call) => call === current);
  const line = currentCall?.line;
  useEffect(() => {
    if (line === undefined) return;
    markLine({ line, source });
    return () => markLine(null);
  }, [line, source]);

  const inside = useLayer("inside");
  const needsFocus = inside?.place.call !== undefined && inside.station?.round !== round;
  useEffect(() => {
    if (needsFocus && focus !== undefined) showStation(round, offset + focus);
  }, [needsFocus, round, offset, focus]);

  const note = earlier ? custom.earlier[earlier] : pod && replicas > 1 && custom.replica(pod, replicas);
  const isReached = reconcile && (currentCall ?? !current);
  return (
    <Box className="reconcile" isInactive={!isReached}>
      <Heading title={custom.reconcile.title} term={note || custom.reconcile.term} />
      <div className="calls scrolling">
        {calls.map((call, index) => (
          <CallRow key={call.id} call={call} onClick={() => showStation(round, offset + index)} />
        ))}
        {unlisted > 0 && <small>{frame.more(unlisted)}</small>}
      </div>
    </Box>
  );
}
