/** Renders the object graph with React Flow. It fills the container's width and scrolls vertically. */
import { ConnectionMode, ReactFlow } from "@xyflow/react";
import { useEffect, useMemo, useRef, useState } from "react";
import type { ReactNode, RefObject } from "react";
import type { ObjectsView } from "../../../scene/objects/types";
import type { CaptionView } from "../../../scene/types";
import { objectsWords } from "../../i18n/objects";
import { clearSelection } from "../entity";
import { usePortions } from "../use-portions";
import { wakeSlowly } from "../../store/ticker";
import { onArrowKey } from "./arrow-keys";
import { NODE_TYPES } from "./card-node";
import { elementsOf, type Elements } from "./elements";
import { layoutOf, type Layout, type Room } from "./layout";
import { EDGE_TYPES } from "./relation-edge";

/** A larger container scales the graph up, as long as all of it fits. */
const AMPLE = { w: 1120, h: 480 };
const HEADINGS = 30;

interface ZoomedRoom extends Room {
  /** Pixels per layout unit. */
  readonly zoom: number;
  /** The same area at a higher zoom. */
  readonly enlarged?: ZoomedRoom;
}

function useRoom(around: RefObject<HTMLElement | null>): ZoomedRoom | undefined {
  const [room, setRoom] = useState<ZoomedRoom>();
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      if (!entry || entry.contentRect.width === 0) return;
      const { width, height } = entry.contentRect;
      const least = parseFloat(getComputedStyle(entry.target).fontSize) / 16;
      const most = Math.min(width / AMPLE.w, height / AMPLE.h);
      const roomAt = (zoom: number): ZoomedRoom => ({ w: width / zoom, h: height / zoom - HEADINGS, zoom });
      setRoom({ ...roomAt(least), ...(most > least && { enlarged: roomAt(most) }) });
    });
    if (around.current) observer.observe(around.current);
    return () => observer.disconnect();
  }, [around]);
  return room;
}

interface GraphProps {
  readonly view: ObjectsView;
  readonly told: readonly CaptionView[];
}

type FlowProps = GraphProps & { readonly room: ZoomedRoom };
type Picture = FlowProps & Elements & { readonly layout: Layout; readonly taken: ZoomedRoom };

function pictureOf(props: FlowProps, before?: Picture): Picture {
  const { view, room, told } = props;
  const { enlarged } = room;
  // Hysteresis: enlarge again only with ample space, so that the size does not flip with each pod.
  const share = before?.taken === room ? 0.6 : 1;
  const fits = enlarged && layoutOf(view, { ...enlarged, h: Infinity }).height <= enlarged.h * share;
  const taken = fits ? enlarged : room;
  const layout = layoutOf(view, taken, before?.taken.zoom === taken.zoom ? before.layout : undefined);
  return { ...props, layout, taken, ...elementsOf(view, layout, told, before) };
}

/** Derives each layout from the previous one. */
function usePicture(props: FlowProps): Picture {
  const [picture, setPicture] = useState(() => pictureOf(props));
  if (picture.view !== props.view || picture.room !== props.room || picture.told !== props.told)
    setPicture(pictureOf(props, picture));
  return picture;
}

function Flow(props: FlowProps): ReactNode {
  const { layout, taken: room, ...all } = usePicture(props);
  const nodes = usePortions(all.nodes);
  const edges = useMemo(() => {
    const ids = new Set(nodes.map(({ id }) => id));
    return all.edges.filter(({ source, target }) => ids.has(source) && ids.has(target));
  }, [nodes, all.edges]);
  const { zoom } = room;
  const viewport = useMemo(() => ({ x: 0, y: 0, zoom }), [zoom]);
  const flow = useRef<HTMLDivElement>(null);
  const lit = nodes.find(({ data }) => data.lit.length > 0)?.id;
  useEffect(() => {
    if (lit !== undefined)
      flow.current?.querySelector("button[data-lit]")?.scrollIntoView({ block: "nearest" });
  }, [lit]);
  // Reposition the action bar when its card moves.
  useEffect(() => {
    if (nodes.length > 0) wakeSlowly();
  }, [nodes]);
  const words = objectsWords();
  const { finders } = layout.columns;
  return (
    <>
      <div className="objects-headings" style={{ fontSize: 16 * zoom, height: HEADINGS * zoom }}>
        <p>
          <b>{words.owning}</b> <span>ownerReferences</span>
        </p>
        <p style={{ minWidth: (room.w - (finders[0]?.x ?? 0)) * zoom }}>
          <b>{words.finding}</b> {finders.length > 1 && <span>{words.labels}</span>}
        </p>
      </div>
      <div style={{ height: Math.floor(Math.max(layout.height, room.h) * zoom) }}>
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
          onTransitionEnd={wakeSlowly}
          {...READ_ONLY}
        />
      </div>
    </>
  );
}

/** The stage handles selection and keys, and the browser handles scrolling. */
const READ_ONLY = {
  connectionMode: ConnectionMode.Loose,
  maxZoom: 8,
  nodesDraggable: false,
  nodesConnectable: false,
  nodesFocusable: false,
  edgesFocusable: false,
  elementsSelectable: false,
  disableKeyboardA11y: true,
  panOnDrag: false,
  zoomOnScroll: false,
  zoomOnPinch: false,
  zoomOnDoubleClick: false,
  preventScrolling: false,
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  panActivationKeyCode: null,
  zoomActivationKeyCode: null,
};

export function Graph(props: GraphProps): ReactNode {
  const around = useRef<HTMLDivElement>(null);
  const room = useRoom(around);
  return (
    <div ref={around} className="objects" onScroll={wakeSlowly}>
      {room && <Flow {...props} room={room} />}
    </div>
  );
}
