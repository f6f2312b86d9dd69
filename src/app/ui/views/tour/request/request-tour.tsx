/** The tour of a traced request: one stop per hop, drawn over the map. */
import { useEffect, useLayoutEffect, useMemo, type ReactNode } from "react";
import { insideMessages } from "../../../../i18n/inside";
import { withShortNames } from "../../../../i18n/short-names";
import { text } from "../../../../i18n/text";
import { placeOfPath, type InsidePlace } from "../../../../../shared/contracts/components";
import type { RequestTrace, TraceHop } from "../../../../../shared/contracts/request-trace";
import { baseName } from "../../../../../shared/text/path";
import { openInside } from "../../../core/actions/inside-actions";
import { Button } from "../../../core/components/button";
import { Loading } from "../../../core/components/loading";
import { currentScene, useCluster } from "../../../core/scene/cluster-store";
import { entityMark } from "../../../core/navigation/entity-mark";
import { leaveInside, showTourStop } from "../../../core/navigation/inside";
import { useIsOpen, useLayer } from "../../../core/navigation/navigation";
import { setExplanation, toast } from "../../../core/settings/ui-store";
import { AnchoredCard } from "./anchored-card";
import { Strip } from "../strip";
import { addTrack } from "../../../core/playback/tracks";
import { onTourEnd, TourFrame } from "../tour-frame";
import { HopCard } from "./hop-card";
import { ChangeButton, EditButton, SendAgainButton } from "./request-buttons";
import { addressOwners, requestStops } from "./request-stops";
import { TraceMap } from "./trace-map";
import { useRequestClock, useTrace } from "./use-trace";

const HOP_ICONS: Partial<Record<TraceHop["kind"], string>> = { "load-balancer": "cloud", service: "rules" };

/** The Service that the request is addressed to, or else its URL without the scheme. */
function targetOf({ hops: [first], url }: RequestTrace): string {
  const service = first?.kind === "load-balancer" || first?.kind === "service" ? first.service : undefined;
  return service ? baseName(service) : url.replaceAll(/^\w+:\/\/|\/$/g, "");
}

function Stops({ trace, hasActed }: { readonly trace: RequestTrace; readonly hasActed: boolean }): ReactNode {
  const words = insideMessages().request;
  const short = withShortNames(useCluster(({ config }) => config));
  const canAct = useCluster(({ clock }) => clock.led === undefined);
  const map = useMemo(() => new TraceMap(trace, currentScene()?.pods ?? {}), [trace]);
  const stops = useMemo(() => requestStops(trace, map.nameOf), [trace, map]);
  const count = stops.length;
  const index = Math.max(0, Math.min(useLayer("tour")?.stop ?? 0, count - 1));
  useLayoutEffect(() => {
    setExplanation(map.explain(index, count));
    return () => setExplanation(null);
  }, [map, index, count]);
  useLayoutEffect(() =>
    addTrack("tour", () => ({
      steps: stops.map(({ caption }) => ({ caption, at: trace.startedAt })),
      index,
      show: showTourStop,
      onEnd: onTourEnd,
      hooks: { "data-stop": index + 1, "data-trail": index === count - 1 ? "over" : "open" },
    })),
  );
  const stop = stops[index];
  if (!stop) return null;
  const { hop } = stop;
  const isFailure = !trace.ok && index === count - 1;
  const check = isFailure ? trace.check : undefined;
  const { mark, host } = map.placeAt(index);
  const podPlace = hop?.kind === "pod" && hop.pod ? placeOfPath(`pod/${hop.pod}`) : null;
  const inside: InsidePlace | null =
    hop?.kind === "service" && !check ? { component: "kube-proxy", host, detail: hop.service } : podPlace;
  return (
    <TourFrame
      caption={hasActed && index === count - 1 ? words.outdated : stop.caption}
      canGoBack={index > 0}
      canGoOn
      data-tour={stop.state}
      data-trace={trace.id}
      data-hop={hop?.kind ?? "response"}
      data-cause={hop?.cause}
      data-outdated={hasActed || undefined}
    >
      <Strip
        title={short(`${map.nameOf(trace.from)} → ${targetOf(trace)}`)}
        stops={stops}
        index={index}
        hasMore={false}
      >
        {canAct && !isFailure && <SendAgainButton trace={trace} />}
        {canAct && <ChangeButton trace={trace} />}
      </Strip>
      <AnchoredCard
        title={short(stop.title)}
        icon={hop ? (HOP_ICONS[hop.kind] ?? "") : trace.from}
        state={stop.state}
        anchor={mark}
        fallback={entityMark("host", host)}
      >
        <div className="flex min-h-[1.8em] gap-[0.5em] text-smaller">
          {inside && (
            <Button data-look-inside onClick={() => openInside(inside)}>
              {text.menu.lookInside}
            </Button>
          )}
          {canAct && check && <EditButton check={check} />}
          {canAct && isFailure && <SendAgainButton trace={trace} />}
        </div>
        <HopCard stop={stop} owners={addressOwners(trace, map.nameOf)} check={check} />
      </AnchoredCard>
    </TourFrame>
  );
}

function LoadedTour({ trace }: { readonly trace: RequestTrace }): ReactNode {
  const hasActed = useRequestClock(trace);
  return useIsOpen("inside") ? null : <Stops trace={trace} hasActed={hasActed} />;
}

export function RequestTour({ id }: { readonly id: number }): ReactNode {
  const trace = useTrace(id);
  // A class follower's cluster may not have reached the request yet.
  const isMissing = useCluster(({ clock }) => trace === null && !clock.led);
  useEffect(() => {
    if (!isMissing) return;
    toast("info", insideMessages().request.missing, "");
    leaveInside();
  }, [isMissing]);
  return trace ? <LoadedTour trace={trace} /> : <Loading floating />;
}
