/** A worker: its name, its loops, and the focused workload's pods on it. */
import { clsx } from "clsx";
import { RotateCw } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import type { LoopsView } from "../../../../scene/loops/types";
import { text } from "../../../i18n/text";
import type { PodView } from "../../../worker/protocol/protocol";
import { entityMark } from "../../core/navigation/entity-mark";
import {
  HostName,
  HostSigns,
  isRunning,
  nodeStatusText,
  NodeStatusLabel,
  PowerButton,
} from "../shared/kit/host-card";
import { styleOf, type Rect } from "../shared/kit/geometry";
import { PodCell } from "../shared/kit/pod-cell";
import { useHost, usePodsOf, useSelectedOf, useTruth } from "../shared/use-scene";
import { ImageVersion } from "./image-version";
import type { WorkerPlace } from "./layout";
import { podGrid } from "./pod-grid";
import { useSelectedMark } from "./use-instance";
import { followedPods } from "./worker-pods";

interface WorkerProps {
  readonly name: string;
  readonly place: WorkerPlace;
  readonly font: number;
  readonly view: LoopsView;
  readonly isOnSlide: boolean;
  /** The worker's loops. */
  readonly children: ReactNode;
}

interface PodNotesProps {
  readonly pod: PodView;
  readonly view: LoopsView;
  readonly cell: Rect;
  readonly letters: number;
}

/** The width of the icon and a digit, in characters of a pod's name. */
const BRIEF_RESTARTS = 3;

/** The restart count and the image's version beside a pod's name, if they fit. Else the pod keeps its ticks. */
function PodNotes({ pod: { uid, restarts, shortName }, view, cell, letters }: PodNotesProps): ReactNode {
  const [label, room] = [text.pod.restarts(restarts), letters - shortName.length];
  const version = view.records.find(({ about }) => about.includes(uid))?.imageVersion;
  const hasVersion = version !== undefined && version.length < room - (restarts > 0 ? BRIEF_RESTARTS : 0);
  if (!hasVersion && (restarts === 0 || room < BRIEF_RESTARTS)) return null;
  return (
    <span className="loops-pod-notes" style={styleOf({ ...cell, h: cell.h * 0.58 })} aria-hidden>
      {restarts > 0 && (
        <>
          <RotateCw size="0.85em" strokeWidth={2.6} />
          {room > label.length && !hasVersion ? label : restarts}
        </>
      )}
      {hasVersion && <ImageVersion version={version} view={view} />}
    </span>
  );
}

function Pods({
  isOnSlide,
  name,
  area,
  font,
  view,
}: Pick<WorkerProps, "name" | "font" | "view" | "isOnSlide"> & { readonly area: Rect }): ReactNode {
  const truth = useTruth();
  const selected = useSelectedOf("pod");
  const followed = followedPods(view, usePodsOf(name), truth);
  // etcd lists the oldest pod first, so in its order a new pod displaces none.
  const rowOf = ({ uid }: PodView): number => view.records.findIndex(({ about }) => about.includes(uid));
  const isOrdered = isOnSlide && followed.every((pod) => !pod.recorded || rowOf(pod) >= 0);
  const pods = isOrdered ? followed.toSorted((a, b) => rowOf(a) - rowOf(b)) : followed;
  const { level, letters, cells, rest } = podGrid(area, font, pods.length, isOnSlide);
  return (
    <>
      {cells.map((cell, at) => {
        const pod = pods[at];
        const common = { level, letters, truth, born: true, keepsSuffix: true, style: styleOf(cell) };
        return (
          pod && (
            <Fragment key={pod.uid}>
              <PodCell pod={pod} selected={selected === pod.uid} {...common} />
              {isOnSlide && level === "card" && (
                <PodNotes pod={pod} view={view} cell={cell} letters={letters} />
              )}
            </Fragment>
          )
        );
      })}
      {rest && (
        <span className="loops-count" style={styleOf(rest)}>
          +{pods.length - cells.length}
        </span>
      )}
    </>
  );
}

/** Below these widths (em) the head drops the long status, "off" beside a status, the status, and "off". */
const MIN_HEAD_WIDTH = { full: 17, both: 15, brief: 11, off: 8 };
/** The width of a zone's name (em). */
const ZONE_WIDTH = 3.8;

export function Worker({ name, place, font, view, isOnSlide, children }: WorkerProps): ReactNode {
  const host = useHost(name);
  const [truth, selected] = [useTruth(), useSelectedMark()];
  if (!host) return null;
  const mark = entityMark("host", name);
  const isDown = truth && !isRunning(host);
  const hasZone =
    view.provider?.disks.some(({ isZonal }) => isZonal) === true &&
    place.head.w / font > MIN_HEAD_WIDTH.off + 2;
  const width = place.head.w / font - (hasZone ? ZONE_WIDTH : 0);
  const isTight = width < MIN_HEAD_WIDTH.brief;
  return (
    <section
      className="contents"
      aria-label={name}
      data-host={name}
      data-believed={nodeStatusText(host)}
      data-actual={host.powered ? "on" : "off"}
    >
      <div
        className={clsx("loops-card loops-worker", isDown && "hatched")}
        style={styleOf(place.box)}
        data-entity={mark}
        data-selected={selected === mark || undefined}
        data-failing={isDown || (isTight && host.node?.word === "NotReady") || undefined}
      />
      <div
        className="loops-head loops-worker-head"
        style={styleOf(place.head)}
        data-entity={mark}
        data-narrow={width < MIN_HEAD_WIDTH[isTight ? "off" : "both"] || undefined}
        data-crowded={(width < MIN_HEAD_WIDTH.off && selected !== mark) || undefined}
      >
        <HostName host={host} />
        {hasZone && (
          <span className="loops-worker-zone" data-worker-zone={host.zone}>
            {host.zone}
          </span>
        )}
        {(!isTight || !host.powered) && <HostSigns host={host} />}
        {!isTight && <NodeStatusLabel host={host} quiet={isOnSlide} brief={width < MIN_HEAD_WIDTH.full} />}
        <PowerButton host={host} />
      </div>
      {children}
      <Pods name={name} area={place.pods} font={font} view={view} isOnSlide={isOnSlide} />
    </section>
  );
}
