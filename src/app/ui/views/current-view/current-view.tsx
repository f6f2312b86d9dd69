/** The registry of diagrams, and the one function that draws a diagram or an inside view on any page. */
import { useEffect, type ReactNode } from "react";
import { VIEWS, type ViewName } from "../../../../shared/contracts/views";
import { text } from "../../../i18n/text";
import { lazyComponent } from "../../core/components/lazy-component";
import { preloadable, type Preloadable } from "../../core/components/preloadable";
import type { DrawnView } from "../../core/navigation/layers";
import { Addresses } from "../machines/addresses/lazy-addresses";
import { FramedMap } from "../machines/phone/lazy-framed-map";
import { PhoneStage } from "../machines/phone-stage";
import { SlideBody } from "./slide-parts";
import type { SlideScreenProps } from "./slide-screen";
import { MachinesView, Stage, type ViewProps } from "./machines-view";

interface DiagramDefinition {
  readonly label: () => string;
  /** The shortcut, as the help shows it. */
  readonly key: string;
  readonly Component: Preloadable<ViewProps>;
  /** The view renders its own frame. Otherwise `Diagram` adds the caption and handles the selection. */
  readonly hasOwnFrame?: true;
}

/** The views of the view bar, by their name. */
export const DIAGRAMS: Readonly<Record<ViewName, DiagramDefinition>> = {
  machines: { label: () => text.top.views.machines, key: "M", Component: MachinesView, hasOwnFrame: true },
  loops: {
    label: () => text.top.views.loops,
    key: "D",
    Component: preloadable(() => import("../loops/loops").then((m) => m.Loops)),
  },
  objects: {
    label: () => text.top.views.objects,
    key: "O",
    Component: preloadable(() => import("../objects/objects").then((m) => m.Objects)),
  },
  traffic: {
    label: () => text.top.views.traffic,
    key: "R",
    Component: preloadable(() => import("../application/application").then((m) => m.Application)),
  },
  sequence: {
    label: () => text.top.views.sequence,
    key: "E",
    Component: preloadable(() => import("../sequence/sequence").then((m) => m.Sequence)),
  },
};

const Diagram = preloadable(() => import("./diagram").then((m) => m.Diagram));
const Inside = preloadable(() => import("../inside/inside").then((m) => m.Inside));
const PodInside = lazyComponent(() => import("../inside/pod/pod").then((m) => m.PodInside));

/** Loads a diagram and its frame in parallel. A failure is reported when the diagram is rendered. */
export function preloadDiagram(name: ViewName): void {
  const { preload } = DIAGRAMS[name].Component;
  if (preload) void Promise.allSettled([preload(), Diagram.preload?.()]);
}

export function preloadSlideViews(tour: Preloadable<object>): void {
  for (const name of VIEWS) preloadDiagram(name);
  void Promise.allSettled([
    Inside.preload?.(),
    tour.preload?.(),
    Addresses.preload?.(),
    FramedMap.preload?.(),
    SlideBody.preload?.(),
  ]);
}

interface CurrentViewProps extends ViewProps {
  readonly view: DrawnView;
  /** Controls for the header of an inside view. */
  readonly tools?: ReactNode;
  /** Draws a diagram without its status, caption, offers and selection. The caller imports `diagram.css`. */
  readonly isBare?: boolean;
}

export function CurrentView({ view, tools, isBare = false, ...props }: CurrentViewProps): ReactNode {
  const { name } = view;
  useEffect(() => {
    if (name !== "inside" && !isBare) preloadDiagram(name);
  }, [name, isBare]);
  if (view.name === "inside") {
    const { place } = view;
    return place.pod ? (
      <PodInside pod={place.pod} isolation={place.isolation} tools={tools} />
    ) : (
      <Inside place={place} tools={tools} />
    );
  }
  const { Component, hasOwnFrame } = DIAGRAMS[view.name];
  if (isBare) {
    if (name === "machines") return props.small ? <PhoneStage /> : <Stage />;
    return (
      <section id="stage" className="stage diagram" data-view={name}>
        <div className="diagram-body">
          <Component {...props} />
        </div>
      </section>
    );
  }
  const content = <Component {...props} />;
  return hasOwnFrame ? (
    content
  ) : (
    <Diagram name={view.name} small={props.small} status={props.status}>
      {content}
    </Diagram>
  );
}

const Screen = preloadable(() => import("./slide-screen").then((m) => m.SlideScreen));

/** Draws the step in `useSlide`, with its picture, and fills its parent. */
export const SlideScreen = (props: SlideScreenProps): ReactNode => <Screen {...props} View={CurrentView} />;
