/** A failed request travels from the users to where it ends, and a cross stays there. One travels at a time. */
import { X } from "lucide-react";
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { useReducedMotion } from "../../../core/hooks/use-media";
import { playbackOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { centreY, overlap, rect, right, type Point } from "../../shared/kit/geometry";
import { calledService, pointAlongRoute, type Route, type Router, type StageGeometry } from "../wires/routes";
import { AT_SERVICE, failureEnds } from "./failure-ends";

const TRAVEL_MS = 1200;
const KEYFRAMES = 80;

function routeTo(layout: StageGeometry, route: Router, end: string): Route | undefined {
  if (end !== AT_SERVICE) return route("users/users", end, []);
  const [users, service] = [layout.hosts.get("users"), calledService(layout)?.rect];
  if (!users || !service) return undefined;
  const y = centreY(users);
  return { points: [right(users), y, service.x, y], length: service.x - right(users) };
}

interface RequestProps {
  readonly layout: StageGeometry;
  readonly way: Route;
  readonly onArrival: () => void;
}

function TravellingRequest({ layout, way, onArrival }: RequestProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  const arrive = useEffectEvent(onArrival);
  const start = useEffectEvent((element: HTMLElement) => {
    const points = Array.from({ length: KEYFRAMES + 1 }, (_, at) => pointAlongRoute(way, at / KEYFRAMES));
    // It passes behind the names of the Services.
    const isHidden = ([x, y]: Point): boolean =>
      layout.shown.some((one) => overlap(one.rect, rect(x, y, 1, 1)));
    const transform = points.map(([x, y]) => `translate(${x}px, ${y}px)`);
    const opacity = points.map((point) => Number(!isHidden(point)));
    return element.animate({ transform, opacity }, { duration: TRAVEL_MS, fill: "forwards" });
  });
  useLayoutEffect(() => {
    const animation = ref.current && start(ref.current);
    animation?.addEventListener("finish", () => arrive());
    return () => animation?.cancel();
  }, []);
  return (
    <div ref={ref} className="failed-request" data-failed-request="travelling" {...OMIT_FROM_PICTURES} />
  );
}

interface FailedRequestsProps {
  readonly layout: StageGeometry;
  readonly route: Router;
}

interface Journey {
  readonly end: string;
  /** No request has arrived there yet, so it has no cross. */
  readonly isFirst: boolean;
}

const endsIn = (state: ReturnType<typeof useCluster.getState>): string[] => {
  const scene = sceneOf(state);
  return scene ? failureEnds(scene) : [];
};

export function FailedRequests({ layout, route }: FailedRequestsProps): ReactNode {
  const ends = useCluster(useShallow(endsIn));
  const moves = !useReducedMotion() && !document.body.inert;
  const [journey, setJourney] = useState<Journey>();
  const begin = useEffectEvent((now: readonly string[], count: number) => {
    const end = now.find((one) => !ends.includes(one)) ?? now[count % now.length];
    const isUnderWay = journey !== undefined && now.includes(journey.end);
    if (!isUnderWay && end !== undefined && routeTo(layout, route, end))
      setJourney({ end, isFirst: !ends.includes(end) });
  });
  useEffect(() => {
    if (!moves) return undefined;
    let known = sceneOf(useCluster.getState())?.traffic.failures ?? 0;
    let journeys = 0;
    return useCluster.subscribe((state) => {
      const failures = sceneOf(state)?.traffic.failures ?? 0;
      if (!playbackOf(state).playing) setJourney(undefined);
      else if (failures > known) begin(endsIn(state), journeys++);
      known = failures;
    });
  }, [moves]);
  const way = journey && routeTo(layout, route, journey.end);
  return (
    <>
      {journey && way && (
        <TravellingRequest
          key={journey.end}
          layout={layout}
          way={way}
          onArrival={() => setJourney(undefined)}
        />
      )}
      {ends.map((end) => {
        const ended = journey?.isFirst && journey.end === end ? undefined : routeTo(layout, route, end);
        if (!ended) return null;
        const [left, top] = pointAlongRoute(ended, 1);
        return (
          <div
            key={end}
            className={end === AT_SERVICE ? "failed-request -ml-2" : "failed-request mt-2"}
            data-failed-request="ended"
            style={{ left, top }}
          >
            <X size="0.85em" strokeWidth={3} />
          </div>
        );
      })}
    </>
  );
}
