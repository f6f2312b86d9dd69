/** A worker: its name, its loops, and the focused workload's pods on it. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { LoopsView } from "../../../../scene/loops/types";
import type { HostView, PodView } from "../../../worker/protocol/protocol";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { gonePods, useSceneBefore } from "../shared/kit/changes";
import { styleOf, type Rect } from "../shared/kit/geometry";
import { Machine } from "../shared/kit/machine";
import { isRunning } from "../shared/kit/machine-state";
import type { Density } from "../shared/kit/machine-status";
import { Pod, Version } from "../shared/kit/pod";
import { MONO_WIDTH, widthOf } from "../shared/kit/text";
import { useHost, usePodsOf, useTruth } from "../shared/use-scene";
import { within, type WorkerPlace } from "./layout";
import { podGrid } from "./pod-grid";
import { currentVersionOf } from "./record-text";
import { followedPods } from "./worker-pods";

interface WorkerProps {
  readonly name: string;
  readonly place: WorkerPlace;
  readonly font: number;
  readonly view: LoopsView;
  /** The ids that the caption names. */
  readonly subjects: readonly string[];
  readonly showsReady: boolean;
  readonly omitsGonePods: boolean;
  /** Only the pods that the caption names are marked. */
  readonly isBusy: boolean;
  /** The worker's loops. */
  readonly children: ReactNode;
}

/** The widths of a pod's and a badge's padding together, of a restart count, and of the icon before a name (em). */
const [BADGE_PADDING, RESTARTS, ICON] = [1.9, 2.1, 1.2];

function Pods(
  props: Omit<WorkerProps, "place" | "showsReady" | "children"> & { readonly area: Rect },
): ReactNode {
  const { name, area, font, view, subjects, omitsGonePods, isBusy } = props;
  const before = useSceneBefore();
  const gone = useCluster(
    useShallow((state) => gonePods(before, sceneOf(state)).filter(({ node }) => node === name)),
  );
  const followed = followedPods(view, [...usePodsOf(name), ...(omitsGonePods ? [] : gone)], useTruth());
  // etcd lists the oldest pod first, so in its order a new pod displaces none.
  const rowOf = ({ uid }: PodView): number => view.records.findIndex(({ about }) => about.includes(uid));
  const isOrdered = followed.every((pod) => !pod.recorded || rowOf(pod) >= 0);
  const pods = isOrdered ? followed.toSorted((a, b) => rowOf(a) - rowOf(b)) : followed;
  const { level, cells, rest } = podGrid(area, font, pods.length);
  const badgeOf = (pod: PodView, { w }: Rect): ReactNode => {
    const version = view.records[rowOf(pod)]?.imageVersion;
    const signs = (pod.restarts > 0 ? RESTARTS : 0) + (level === "name" ? ICON : 0);
    const taken = pod.shortName.length * MONO_WIDTH + BADGE_PADDING + signs;
    if (!version || taken + widthOf(version) > w / font) return undefined;
    return <Version version={version} isCurrent={version === currentVersionOf(view)} />;
  };
  return (
    <>
      {cells.map((cell, at) => {
        const pod = pods[at];
        return (
          pod && (
            <Pod
              key={pod.uid}
              pod={pod}
              level={level}
              size={level === "card" ? { w: cell.w / font, h: cell.h / font } : undefined}
              isGone={gone.includes(pod)}
              isUnmarked={isBusy && !subjects.includes(pod.uid)}
              badge={badgeOf(pod, cell)}
              style={styleOf(cell)}
              data-lit={subjects.includes(pod.uid) || undefined}
            />
          )
        );
      })}
      {rest && <small style={styleOf(rest)}>+{pods.length - cells.length}</small>}
    </>
  );
}

/** Below these widths (em) the head has short words, one word, and no status of the Node. */
const MIN_HEAD_WIDTH = { full: 20.5, brief: 16.5, status: 11 };
/** "cordoned" with its button is this much shorter than an outage's words, and it lengthens those by that much (em). */
const CORDON_WIDTH = { saved: 2, added: 6 };

function densityOf(host: HostView, width: number): Density {
  const cordon = isRunning(host) && !host.isCutOff ? CORDON_WIDTH.saved : -CORDON_WIDTH.added;
  const room = host.node?.schedulable === false ? width + cordon : width;
  if (room >= MIN_HEAD_WIDTH.full) return "full";
  return room >= MIN_HEAD_WIDTH.brief ? "brief" : "tight";
}

/** The width of a zone's name (em). */
const ZONE_WIDTH = 3.8;

export function Worker({ place, showsReady, children, ...shared }: WorkerProps): ReactNode {
  const { name, font, view, subjects } = shared;
  const host = useHost(name);
  if (!host) return null;
  const isZonal = view.provider?.disks.some((disk) => disk.isZonal) === true;
  const hasZone = isZonal && place.box.w / font > MIN_HEAD_WIDTH.status;
  const width = place.box.w / font - (hasZone ? ZONE_WIDTH : 0);
  return (
    <Machine
      host={host}
      className="loops-worker"
      style={styleOf(place.box)}
      detail={hasZone && <small>{host.zone}</small>}
      density={densityOf(host, width)}
      nodeStatus={showsReady ? "always" : undefined}
      data-omits={width < MIN_HEAD_WIDTH.status ? "status" : undefined}
      data-lit={subjects.includes(name) || undefined}
    >
      {children}
      <Pods {...shared} area={within(place.box, place.pods)} />
    </Machine>
  );
}
