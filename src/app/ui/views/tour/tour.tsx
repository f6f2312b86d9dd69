/** Follow it: a tour of the user's last action or of a request, drawn over the map. */
import { useEffect, useLayoutEffect } from "react";
import type { ReactNode } from "react";
import { insideMessages } from "../../../i18n/inside";
import { userActionText } from "../../../i18n/views";
import type { RequestTrace } from "../../../../shared/contracts/request-trace";
import { openRequestTour } from "../../core/actions/request-actions";
import { Loading } from "../../core/components/loading";
import { RequestTour } from "./request/request-tour";
import { useHistoryEvents } from "../inside/use-history-events";
import { useCluster, beatStepped } from "../../core/scene/cluster-store";
import { leaveInside, showTourStop } from "../../core/navigation/inside";
import { useIsOpen, useLayer, useNavigation, isLayerOpen } from "../../core/navigation/navigation";
import { returnToPresent } from "../../core/playback/time-navigation";
import { setExplanation, toast } from "../../core/settings/ui-store";
import { useQuery } from "../../core/scene/use-query";
import { sendToWorker } from "../../core/session/worker-connection";
import { addTrack } from "../../core/playback/tracks";
import { queryTrail, type Trail } from "./trail";
import { onTourEnd, TourFrame } from "./tour-frame";
import { Card } from "./card";
import { Strip } from "./strip";
import "./touring.css";
import { useRestoredClock, useTourClock } from "./use-tour-clock";

const queryNewestTrace = async (): Promise<RequestTrace | null> =>
  (await sendToWorker({ t: "traces" })).at(-1) ?? null;

/** @returns the index of the step that is shown, or the number of steps after the last */
function useTourTrack({ steps, stops, state }: Trail): number {
  const { stop = 0, offset = 0 } = useLayer("tour") ?? {};
  const first = steps.findIndex(({ stopIndex }) => stopIndex === stop);
  const index = first < 0 ? steps.length : Math.min(first + offset, steps.length);
  const lastIndex = state === "over" ? steps.length - 1 : steps.length;
  const show = (at: number): void => {
    const known = steps[at] ?? steps.at(-1);
    if (known) showTourStop(known.stopIndex, known.offset + Number(at >= steps.length));
  };
  const onEnd = (by: 1 | -1): boolean => {
    if (by < 0 || (index >= lastIndex && state !== "open")) return onTourEnd(by);
    beatStepped();
    show(steps.length);
    return true;
  };
  useEffect(() => {
    // An awaited step may turn out to be a new stop, which decks and classes must then store.
    const isNewStop = (steps[index]?.stopIndex ?? stop) !== stop;
    if (isNewStop && !useCluster.getState().clock.led && !isLayerOpen("inside")) show(index);
  });
  const hooks = {
    "data-stop": (steps[index]?.stopIndex ?? stops.length - 1) + 1,
    "data-trail": index >= lastIndex ? state : "open",
  };
  // Added before paint, so that a press on a step that has just appeared is not lost.
  useLayoutEffect(() =>
    addTrack("tour", () => ({ steps, index, isOpen: state === "open", hooks, show, onEnd })),
  );
  return index;
}

function MapTour({ action, stops, steps, state, index }: Trail & { readonly index: number }): ReactNode {
  const { tour } = insideMessages();
  const { beat, stop, caption, stopIndex = stops.length } = steps[index] ?? {};
  // The Loops view shows a stop's input and output itself.
  const isOnMap = useNavigation(({ diagram }) => diagram.view === "machines");
  const progress =
    beat && stop?.state !== "failed" ? "done" : (stop?.state ?? (state === "open" ? "running" : "ended"));
  const isRunning = progress === "running";
  // Once a stop reports a pod or node status, the map must show it, even if the recording is coarse.
  const isAfterReport = stops
    .slice(0, stopIndex + 1)
    .some(({ place }) => place?.component === "kubelet" || place?.loop === "node-lifecycle-controller");
  useTourClock(
    isRunning ? "running" : (beat?.until ?? stop?.time ?? "paused"),
    isRunning || isAfterReport || beat ? undefined : steps[index + 1]?.at,
    beat ? undefined : stop?.maxTime,
  );
  const highlighted = beat ?? stop;
  useEffect(() => {
    if (!highlighted) return;
    setExplanation({ captions: [highlighted], first: stopIndex + 1, verdicts: [] });
    return () => setExplanation(null);
  }, [highlighted, stopIndex]);
  return (
    <TourFrame
      caption={caption ?? tour[state === "open" ? "waiting" : state]}
      canGoBack={index > 0}
      canGoOn={caption !== undefined || !isRunning}
      data-tour={progress}
      data-component={stop?.place && stop.path[0]}
      data-loop={stop?.place?.loop}
    >
      <Strip
        title={tour.title(userActionText(action.deed))}
        stops={stops}
        index={stopIndex}
        hasMore={state !== "over"}
      />
      {isOnMap && <Card stop={stop} />}
    </TourFrame>
  );
}

/** The inside view needs the present: a past instant has no queues or keys. */
function DetailClock(): ReactNode {
  useTourClock("paused");
  return null;
}

/** Switches to the request tour if the action sent a request that completes during this tour. */
function useSwitchToRequest(): void {
  const newest = useQuery(queryNewestTrace);
  useEffect(() => {
    const { marks, led } = useCluster.getState().clock;
    if (led || !newest || newest instanceof Error || newest.startedAt < (marks.at(-1)?.at ?? 0)) return;
    returnToPresent();
    openRequestTour(newest.id);
  }, [newest]);
}

function LoadedTour(trail: Trail): ReactNode {
  const index = useTourTrack(trail);
  return useIsOpen("inside") ? <DetailClock /> : <MapTour {...trail} index={index} />;
}

function ActionTour(): ReactNode {
  const view = useQuery(queryTrail);
  useSwitchToRequest();
  useEffect(() => {
    if (!(view instanceof Error)) return;
    toast("info", view.message, "");
    leaveInside();
  }, [view]);
  return view && !(view instanceof Error) ? <LoadedTour {...view} /> : <Loading floating />;
}

export function Tour(): ReactNode {
  const trace = useLayer("tour")?.trace;
  // Trace ids are reused across branches.
  const epoch = useCluster((state) => state.epoch);
  useHistoryEvents();
  useRestoredClock();
  return trace === undefined ? <ActionTour /> : <RequestTour key={epoch} id={trace} />;
}
