/** The elements that move on the map outside a beat's flights. */
import { useMemo, type ReactNode, type RefObject } from "react";
import { podsOn, useTruth } from "../../shared/use-scene";
import { createRouter, type StageGeometry } from "../wires/routes";
import { FailedRequests } from "./failed-requests";
import { MessageTokens } from "./message-tokens";
import { useHeartbeats } from "./use-heartbeats";
import "./messages.css";

interface MessageLayerProps {
  readonly layout: StageGeometry;
  readonly stage: RefObject<HTMLElement | null>;
}

export function MessageLayer({ layout, stage }: MessageLayerProps): ReactNode {
  const route = useMemo(() => createRouter(layout, podsOn), [layout]);
  const truth = useTruth();
  // An export's page is inert, and takes still pictures.
  const moves = !document.body.inert;
  useHeartbeats(stage, moves);
  return (
    <div className="message-layer" aria-hidden>
      {moves && <MessageTokens layout={layout} route={route} />}
      {truth && <FailedRequests layout={layout} route={route} />}
    </div>
  );
}
