/** The registry of views. The view bar, shortcuts, palette and help are generated from it. */
import { useEffect, type ComponentType, type ReactNode } from "react";
import { VIEWS, type ViewName } from "../../../../shared/contracts/views";
import { text } from "../../../i18n/text";
import { registerViewAction } from "../../core/actions/global-actions";
import { lazyComponent } from "../../core/components/lazy-component";
import { preloadable, type Preloadable } from "../../core/components/preloadable";
import { showDiagram } from "../../core/navigation/navigation";
import { isDetailView, type LayerOf, type View } from "../../core/navigation/layers";
import { ExportButton } from "./export-button";
import { ListView } from "../../views/current-view/list-view";
import { MachinesView, StatusLine, type ViewProps } from "../../views/current-view/machines-view";

interface DiagramDefinition {
  readonly label: () => string;
  /** The shortcut, as the help shows it. */
  readonly key: string;
  readonly Component: Preloadable<ViewProps>;
  /** The view renders its own frame. Otherwise `Diagram` adds the caption and handles the selection. */
  readonly hasOwnFrame?: true;
}

/** The views of the view bar, by their address: `?view=NAME`, and `show: NAME` in a lesson. */
export const DIAGRAMS: Readonly<Record<ViewName, DiagramDefinition>> = {
  machines: { label: () => text.top.views.machines, key: "M", Component: MachinesView, hasOwnFrame: true },
  loops: {
    label: () => text.top.views.loops,
    key: "D",
    Component: preloadable(() => import("../../views/loops/loops").then((m) => m.Loops)),
  },
  objects: {
    label: () => text.top.views.objects,
    key: "O",
    Component: preloadable(() => import("../../views/objects/objects").then((m) => m.Objects)),
  },
  traffic: {
    label: () => text.top.views.traffic,
    key: "R",
    Component: preloadable(() => import("../../views/traffic/traffic").then((m) => m.Traffic)),
  },
  sequence: {
    label: () => text.top.views.sequence,
    key: "E",
    Component: preloadable(() => import("../../views/sequence/sequence").then((m) => m.Sequence)),
  },
};

for (const name of VIEWS)
  registerViewAction({
    id: `view-${name}`,
    group: "view",
    keys: [DIAGRAMS[name].key],
    label: () => `${text.top.view}: ${DIAGRAMS[name].label()}`,
    perform: () => showDiagram(name),
  });

const Diagram = preloadable(() => import("../../views/current-view/diagram").then((m) => m.Diagram));
const Inside = preloadable(() => import("../../views/inside/inside").then((m) => m.Inside));
const PodInside = lazyComponent(() => import("../../views/inside/pod/pod").then((m) => m.PodInside));

/** A slide's title and caption. It precedes `.work` in a flex column that has `data-slide`. */
export const SlideFrame = preloadable(() =>
  import("../../views/slide/slide-frame").then((m) => m.SlideFrame),
);

/** Loads a diagram and its frame in parallel. A failure is reported when the diagram is rendered. */
export function preloadDiagram(name: ViewName): void {
  const { preload } = DIAGRAMS[name].Component;
  if (preload) void Promise.allSettled([preload(), Diagram.preload?.()]);
}

export function preloadSlideViews(tour: Preloadable<object>): void {
  for (const name of VIEWS) preloadDiagram(name);
  void Promise.allSettled([Inside.preload?.(), tour.preload?.()]);
}

type DetailName = Exclude<View["name"], ViewName>;

/** The views that an action opens in place of the diagram. Each receives its layer as props. */
const DETAIL_VIEWS: { readonly [Name in DetailName]: ComponentType<LayerOf<Name>> } = {
  list: ListView,
  inside: ({ place }) =>
    place.pod ? (
      <PodInside target={place.pod} tools={<ExportButton />} />
    ) : (
      <Inside place={place} tools={<ExportButton />} />
    ),
  tests: lazyComponent(() =>
    import("../../learn/controller-editor/controller-pane").then((m) => m.PaneTestResults),
  ),
  compare: lazyComponent(() => import("../../views/compare-branches/compare").then((m) => m.Compare)),
  "what-if": lazyComponent(() => import("../../panels/what-if/what-if").then((m) => m.WhatIf)),
  // The dock takes the whole area.
  terminal: () => null,
};

function renderDetail<Name extends DetailName>(name: Name, layer: LayerOf<Name>): ReactNode {
  const Component: ComponentType<LayerOf<Name>> = DETAIL_VIEWS[name];
  return <Component {...layer} />;
}

export function CurrentView({ view, ...props }: ViewProps & { readonly view: View }): ReactNode {
  const diagram = isDetailView(view) ? "machines" : view.name;
  useEffect(() => preloadDiagram(diagram), [diagram]);
  if (isDetailView(view)) return renderDetail(view.name, view);
  const { Component, hasOwnFrame } = DIAGRAMS[view.name];
  const content = <Component {...props} status={<StatusLine />} />;
  return hasOwnFrame ? (
    content
  ) : (
    <Diagram name={view.name} small={props.small}>
      {content}
    </Diagram>
  );
}
