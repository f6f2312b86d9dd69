/** The pods on the phone's map. */
import { useRef, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import { requestsText } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import type { PodView } from "../../../../worker/protocol/protocol";
import { useSizeInEm } from "../../../core/hooks/use-size";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { isUnschedulable } from "../../../core/settings/capacity";
import { gonePods, useSceneBefore } from "../../shared/kit/changes";
import { Pod } from "../../shared/kit/pod";
import { useShowsNamespaces } from "../../shared/kit/pod-namespaces";
import { useVisiblePods } from "../../shared/pod-visibility";
import { usePodsOf, useTruth } from "../../shared/use-scene";
import { PodStack } from "../pods/pod-stack";
import { VolumesOf } from "../volumes/volumes";
import type { Mode } from "./mode";

/** A `line` is one of many workers: it has a bar for its pods, and only its stopped components. */
export type Level = "tile" | "card" | "name" | "square" | "bar" | "line";

/** With more workers, each is a line. */
const MAX_CARDS = 12;
/** The most pod slots of each level. */
const MAX_SLOTS = { card: 4, name: 8, square: 24 };
/** Further pods without a node are counted. */
const MAX_WAITING = 4;
/** A tile's least width, which fits "CrashLoopBackOff", its height, and the gap between two (em). */
const TILE = { w: 9.5, h: 3.5, gap: 0.2 };

export function levelFor(slots: number, workers: number, mode: Mode): Level {
  if (workers > MAX_CARDS) return "line";
  if (slots <= MAX_SLOTS.card && mode !== "lesson") return mode === "app" ? "tile" : "card";
  if (slots <= MAX_SLOTS.name) return "name";
  return slots <= MAX_SLOTS.square ? "square" : "bar";
}

/** A pod keeps its slot. System pods have high slots, and a successor may have taken that of a deleted pod. */
function inSlots(pods: readonly PodView[]): (PodView | undefined)[] {
  const cells = new Map<number, PodView>();
  for (const pod of pods) if (!isInSystemNamespace(pod) && !cells.has(pod.slot)) cells.set(pod.slot, pod);
  const slots = Array.from({ length: Math.max(-1, ...cells.keys()) + 1 }, (_, slot) => cells.get(slot));
  return [...slots, ...pods.filter((pod) => cells.get(pod.slot) !== pod)];
}

interface PodsProps {
  /** Empty for the pods without a node. */
  readonly host: string;
  readonly level: Exclude<Level, "bar" | "line">;
  readonly mode: Mode;
}

/** A pod that the step has deleted stays. In the app, hidden system pods keep their hooks. */
function PodGrid({ host, level, mode }: PodsProps): ReactNode {
  const [truth, showsNamespace, before] = [useTruth(), useShowsNamespaces(), useSceneBefore()];
  const pods = useVisiblePods(host).filter(({ recorded }) => truth || recorded);
  const hidden = usePodsOf(host).filter(
    (pod) => mode !== "framed" && isInSystemNamespace(pod) && (truth || pod.recorded) && !pods.includes(pod),
  );
  const gone = useCluster(
    useShallow((state) =>
      gonePods(before, sceneOf(state)).filter((pod) => pod.node === host && !isInSystemNamespace(pod)),
    ),
  );
  const grid = useRef<HTMLDivElement>(null);
  const { width = TILE.w } = useSizeInEm(grid) ?? {};
  const columns = Math.max(1, Math.floor((width + TILE.gap) / (TILE.w + TILE.gap)));
  const size = level === "tile" ? { w: (width + TILE.gap) / columns - TILE.gap, h: TILE.h } : undefined;
  const all = [...pods, ...gone];
  const cells = host
    ? inSlots(all)
    : all
        .toSorted((a, b) => Number(isInSystemNamespace(a)) - Number(isInSystemNamespace(b)))
        .slice(0, MAX_WAITING);
  return (
    <div
      ref={grid}
      className="phone-pods"
      style={size && { grid: `auto-flow ${TILE.h}em / repeat(${columns}, minmax(0, 1fr))` }}
      data-level={level}
      hidden={cells.length === 0}
    >
      {cells.map((pod, at) =>
        pod ? (
          <Pod
            key={pod.uid}
            pod={pod}
            level={level}
            size={size}
            isGone={gone.includes(pod)}
            detail={showsNamespace && pod.namespace}
          />
        ) : (
          <span key={at} />
        ),
      )}
      {pods.length > cells.length && <b>{text.stage.more(pods.length - cells.length)}</b>}
      {hidden.map((pod) => (
        <Pod key={pod.uid} pod={pod} level="square" hidden />
      ))}
    </div>
  );
}

const PodBar = ({ host }: { readonly host: string }): ReactNode => (
  <PodStack pods={useVisiblePods(host)} single />
);

export const PhonePods = ({
  level,
  ...rest
}: Omit<PodsProps, "level"> & { readonly level: Level }): ReactNode =>
  level === "bar" || level === "line" ? <PodBar host={rest.host} /> : <PodGrid level={level} {...rest} />;

/** The pods and volumes without a node. */
export function WaitingPods({ mode }: { readonly mode: Mode }): ReactNode {
  const pods = useVisiblePods("");
  const requests = new Set(pods.slice(0, MAX_WAITING).filter(isUnschedulable).map(requestsText));
  const label = pods.some(({ node }) => node !== "") ? text.stage.withoutMachine : text.stage.waiting;
  const cells = <PhonePods host="" level="name" mode={mode} />;
  return (
    <>
      {pods.length > 0 ? (
        <div className="phone-part waiting" data-entity={symbolMark("waiting")}>
          <small>{label}</small>
          {cells}
          {[...requests].filter(Boolean).map((one) => (
            <small key={one}>{text.placement.requests(one)}</small>
          ))}
        </div>
      ) : (
        <div hidden>{mode !== "framed" && cells}</div>
      )}
      <VolumesOf host="" />
    </>
  );
}
