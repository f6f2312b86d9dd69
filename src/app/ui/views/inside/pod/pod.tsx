/** The inside view of a pod, shown in place of the diagram. */
import { useEffect, useMemo, useRef, type ReactNode, type RefObject } from "react";
import { podMessages } from "../../../../i18n/pod";
import type { PodDetail, PodQuery } from "../../../../../scene/pod/types";
import type { InsidePlace } from "../../../../../shared/contracts/components";
import { Loading } from "../../../core/components/loading";
import { intoView } from "../../../core/hooks/into-view";
import { useLayer, useNavigation } from "../../../core/navigation/navigation";
import { useUi } from "../../../core/settings/ui-store";
import type { Form } from "../../shared/kit/forms";
import { Frame } from "../../shared/kit/frame";
import { useIsOnSlide } from "../../shared/on-slide";
import "../inside.css";
import { useOpenAnimation } from "../use-opening";
import { Band, missingHeadline } from "./band";
import type { Content } from "./container-card";
import { useContainerMenu } from "./container-faults";
import { DataDrawing, dataFormsOf } from "./data/data-drawing";
import { Drawing } from "./drawing";
import { filePlacesOf } from "./files";
import { Header } from "./header";
import { headlineOf } from "./headline";
import { IsolationContent } from "./isolation/isolation";
import { atEqualAge, lanesOf, withNotesOf, withRestarts } from "./lanes";
import { plottedContainers } from "./memory-lane";
import "./pod.css";
import { targetOf } from "./query";
import { Timeline } from "./timeline";
import "./timeline.css";
import { useComparedPod, usePod, usePodBefore, type ContentProps, type PodResponse } from "./use-pod";

interface PodInsideProps {
  readonly pod: PodQuery;
  readonly isolation: InsidePlace["isolation"];
  readonly tools: ReactNode;
}

/** The results of probes need the longest track. A slide has less to show, so its font may grow further. */
function formsOf({ containers }: PodDetail, content: Content, hidesTimeline: boolean): readonly Form[] {
  const hasProbes = containers.some(({ probes }) => probes.length > 0);
  const w = content === "lists" ? 30 : hasProbes || containers.length > 2 ? 38 : 33;
  const upright = { name: "upright", w: 23, maxScale: 2.2 };
  // Without a timeline, stacked containers fill the height.
  if (hidesTimeline && content !== "lists") return [upright, { name: "wide", w, maxScale: 1.8 }];
  return [
    { name: "wide", w, ...(content !== "all" && { maxScale: 1.8 }) },
    ...(content === "lists" ? [] : [{ name: "low", w: 68 }]),
    upright,
  ];
}

/** Scrolls to the lane and the card of a container. */
function useContainerInView(container: string | undefined): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!container || !ref.current) return;
    for (const attribute of ["data-lane", "data-container"])
      intoView(ref.current.querySelector(`[${attribute}="${CSS.escape(container)}"]`));
  }, [container]);
  return ref;
}

const hasLists = (pod: PodDetail | undefined, before: PodDetail | undefined): boolean =>
  pod?.containers.some((one) => one.settingCount > 0 || filePlacesOf(pod, one, before, false).length > 0) ??
  false;

function PodContent({ target, tools, response }: ContentProps): ReactNode {
  const showsActual = useUi(({ truth }) => truth);
  const found: Partial<PodResponse> = response instanceof Error ? {} : response;
  const { viewed, present, original } = found;
  const { namespace, name } = viewed ?? target;

  const { sentence, more, container } = viewed
    ? headlineOf(viewed, showsActual)
    : missingHeadline(target, response);
  const viewedLanes = viewed ? lanesOf(viewed, showsActual) : [];
  const lanes =
    present && present !== viewed ? withNotesOf(viewedLanes, lanesOf(present, showsActual)) : viewedLanes;
  const before = usePodBefore(target, viewed?.uid) ?? found.before;
  const other = useComparedPod(target);
  const compared = other && present ? atEqualAge(lanesOf(other, showsActual), other, present) : [];
  const showsDetails = useLayer("inside")?.showsDetails ?? false;
  const isBrief = useIsOnSlide() && !showsDetails;
  // After an interruption, the picture keeps the form that it had at the step.
  const showsLists = showsActual && (hasLists(viewed, before) || hasLists(original, undefined));
  const hidden = useNavigation(({ diagram }) => (isBrief ? diagram.hiddenKinds : undefined)) ?? [];
  const hidesTimeline = hidden.includes("timeline");
  const hasDrawing = hidesTimeline || lanes.length === 0 || !hidden.includes("containers");
  const content = !isBrief ? "all" : showsLists && hasDrawing ? "lists" : "brief";
  const hasTimeline = lanes.length > 0 && content !== "lists" && !hidesTimeline;
  const plotted = viewed && showsActual && hasTimeline ? plottedContainers(viewed) : [];
  const dataForms = viewed && content === "lists" ? dataFormsOf(viewed) : undefined;
  const ref = useContainerInView(container);
  const openMenu = useContainerMenu(viewed, showsActual);

  return (
    <div ref={ref} className="opened pod-inside" data-inside-pod={`${namespace}/${name}`}>
      <Header name={name} pod={viewed} before={before} container={container}>
        {tools}
      </Header>
      {present && (
        <Frame
          className="pod-picture"
          forms={dataForms ?? formsOf(present, content, hidesTimeline)}
          subject={`${present.uid} ${showsDetails} ${showsActual}`}
          translate="no"
          onClick={openMenu}
        >
          {viewed && dataForms && <DataDrawing pod={viewed} before={before} />}
          {viewed && !dataForms && hasDrawing && (
            <Drawing
              pod={viewed}
              current={container}
              before={before}
              showsActual={showsActual}
              content={content}
              plotted={plotted}
            />
          )}
          {hasTimeline && (
            <Timeline
              key={present.uid}
              pod={present}
              lanes={[...compared, ...(hasDrawing ? lanes : withRestarts(lanes, viewed ?? present))]}
              plotted={plotted}
            />
          )}
        </Frame>
      )}
      <Band sentence={sentence} more={more} replacement={viewed?.replacement} />
    </div>
  );
}

export function PodInside({ pod, isolation, tools }: PodInsideProps): ReactNode {
  const withIsolation = isolation !== undefined;
  const target = useMemo(() => targetOf(pod, withIsolation), [pod, withIsolation]);
  const response = usePod(target);
  const section = useRef<HTMLElement>(null);
  const viewed = response instanceof Error ? undefined : response?.viewed;
  useOpenAnimation(section);
  return (
    <section
      ref={section}
      id="stage"
      className="inside"
      aria-label={podMessages().label((viewed ?? target).name)}
      tabIndex={-1}
    >
      {!response ? (
        <Loading />
      ) : isolation ? (
        <IsolationContent target={target} tools={tools} response={response} choice={isolation} />
      ) : (
        <PodContent target={target} tools={tools} response={response} />
      )}
    </section>
  );
}
