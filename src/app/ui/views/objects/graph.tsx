/** Renders the object graph with React Flow. It fills the container's width and scrolls vertically. */
import { ConnectionMode, ReactFlow } from "@xyflow/react";
import { useEffect, useMemo, useRef, useState } from "react";
import type { ReactNode, RefObject } from "react";
import type { ObjectsView } from "../../../../scene/objects/types";
import type { CaptionView } from "../../../../scene/model/captions";
import { intoView } from "../../core/hooks/into-view";
import { objectsMessages } from "../../../i18n/objects";
import { clearSelection } from "../selection/entity";
import { useBatches } from "../shared/use-batches";
import { READ_ONLY_FLOW } from "../shared/read-only-flow";
import { onArrowKey } from "../shared/arrow-keys";
import { NODE_TYPES } from "./card-node";
import { elementsOf, type Elements } from "./elements";
import { layoutOf, type Layout, type LayoutArea } from "./layout";
import { EDGE_TYPES } from "./relation-edge";

/** A larger container scales the graph up, as long as all of it fits. */
const ENLARGE_ABOVE = { w: 1120, h: 480 };
/** A narrower container scrolls sideways, since three columns would truncate every name. */
const MIN_WIDTH = 600;
const HEADINGS_HEIGHT = 30;

interface ZoomedArea extends LayoutArea {
  /** Pixels per layout unit. */
  readonly zoom: number;
  /** The same area at a higher zoom. */
  readonly enlarged?: ZoomedArea;
}

function useAvailableArea(container: RefObject<HTMLElement | null>): ZoomedArea | undefined {
  const [area, setArea] = useState<ZoomedArea>();
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      if (!entry || entry.contentRect.width === 0) return;
      const { width, height } = entry.contentRect;
      const minZoom = parseFloat(getComputedStyle(entry.target).fontSize) / 16;
      const maxZoom = Math.min(width / ENLARGE_ABOVE.w, height / ENLARGE_ABOVE.h);
      const areaAt = (zoom: number): ZoomedArea => ({
        w: Math.max(MIN_WIDTH, width / zoom),
        h: height / zoom - HEADINGS_HEIGHT,
        zoom,
      });
      setArea({ ...areaAt(minZoom), ...(maxZoom > minZoom && { enlarged: areaAt(maxZoom) }) });
    });
    if (container.current) observer.observe(container.current);
    return () => observer.disconnect();
  }, [container]);
  return area;
}

interface GraphProps {
  readonly view: ObjectsView;
  readonly captions: readonly CaptionView[];
}

type FlowProps = GraphProps & { readonly area: ZoomedArea };
type Picture = FlowProps & Elements & { readonly layout: Layout; readonly taken: ZoomedArea };

function pictureOf(props: FlowProps, before?: Picture): Picture {
  const { view, area, captions } = props;
  const { enlarged } = area;
  // Hysteresis: enlarge again only with ample space, so that the size does not flip with each pod.
  const share = before?.taken === area ? 0.6 : 1;
  const fits = enlarged && layoutOf(view, { ...enlarged, h: Infinity }).height <= enlarged.h * share;
  const taken = fits ? enlarged : area;
  const layout = layoutOf(view, taken, before?.taken.zoom === taken.zoom ? before.layout : undefined);
  return { ...props, layout, taken, ...elementsOf(view, layout, captions, before) };
}

/** Derives each layout from the previous one. */
function usePicture(props: FlowProps): Picture {
  const [picture, setPicture] = useState(() => pictureOf(props));
  if (picture.view !== props.view || picture.area !== props.area || picture.captions !== props.captions)
    setPicture(pictureOf(props, picture));
  return picture;
}

function Flow(props: FlowProps): ReactNode {
  const { layout, taken: area, ...all } = usePicture(props);
  const nodes = useBatches(all.nodes);
  const edges = useMemo(() => {
    const ids = new Set(nodes.map(({ id }) => id));
    return all.edges.filter(({ source, target }) => ids.has(source) && ids.has(target));
  }, [nodes, all.edges]);
  const { zoom } = area;
  const viewport = useMemo(() => ({ x: 0, y: 0, zoom }), [zoom]);
  const flow = useRef<HTMLDivElement>(null);
  const lit = nodes.find(({ data }) => data.lit.length > 0)?.id;
  useEffect(() => {
    if (lit !== undefined) intoView(flow.current?.querySelector("button[data-lit]"));
  }, [lit]);
  const words = objectsMessages();
  const minWidth = MIN_WIDTH * zoom;
  const { finders } = layout.columns;
  return (
    <>
      <div
        className="objects-headings"
        style={{ minWidth, fontSize: 16 * zoom, height: HEADINGS_HEIGHT * zoom }}
      >
        <p>
          <b>{words.owning}</b> <span>ownerReferences</span>
        </p>
        <p style={{ minWidth: (area.w - (finders[0]?.x ?? 0)) * zoom }}>
          <b>{words.finding}</b> {finders.length > 1 && <span>{words.labels}</span>}
        </p>
      </div>
      <div style={{ minWidth, height: Math.floor(Math.max(layout.height, area.h) * zoom) }}>
        <ReactFlow
          ref={flow}
          aria-label={words.graph(props.view.namespace)}
          nodes={nodes}
          edges={edges}
          nodeTypes={NODE_TYPES}
          edgeTypes={EDGE_TYPES}
          defaultViewport={viewport}
          viewport={viewport}
          onPaneClick={clearSelection}
          onKeyDownCapture={onArrowKey}
          {...READ_ONLY}
        />
      </div>
    </>
  );
}

/** The browser handles scrolling. */
const READ_ONLY = {
  ...READ_ONLY_FLOW,
  connectionMode: ConnectionMode.Loose,
  maxZoom: 8,
  panOnDrag: false,
  zoomOnScroll: false,
  zoomOnPinch: false,
  preventScrolling: false,
};

export function Graph(props: GraphProps): ReactNode {
  const container = useRef<HTMLDivElement>(null);
  const area = useAvailableArea(container);
  return (
    <div ref={container} className="objects">
      {area && <Flow {...props} area={area} />}
    </div>
  );
}
