/** A list of pods, each with its workload, and with the facts that decide where it runs. */
import { clsx } from "clsx";
import { useState, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { objectsMessages } from "../../../../i18n/objects";
import { requestsText, type Resource } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import type { PodView } from "../../../../worker/protocol/protocol";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { isBarePod } from "../../shared/focus";
import { useSceneBefore } from "../../shared/kit/changes";
import { Pod } from "../../shared/kit/pod";
import { useShowsNamespaces } from "../../shared/kit/pod-namespaces";
import { MONO_WIDTH, widthOf } from "../../shared/kit/text";
import { SignText } from "../../shared/kit/workload-sign";
import { useTruth } from "../../shared/use-scene";
import { useLetterBesideName, useWorkloadLetter } from "../../shared/workload-letters";
import { kindOf, toleratedKeys, type Differences } from "./content";
import { podsAt, type Density } from "./densities";

interface PlacedPodsProps {
  /** They include those that the step removed. */
  readonly pods: readonly PodView[];
  /** The number of pods that are drawn at any density. */
  readonly places: number;
  readonly densities: readonly Density[];
  readonly resources: readonly Resource[];
  readonly differences: Differences;
  /** The UIDs of the pods that are joined to a disk or a folder. */
  readonly joined?: ReadonlySet<string> | undefined;
}

/** A letter keeps its color while other workloads come and go. No color is that of a ready or a failed pod. */
const BANDS = ["bg-pull text-bg", "bg-(--unknown) text-bg", "bg-ink text-bg", "bg-line text-ink"];

type PlacedPodProps = Pick<PlacedPodsProps, "resources" | "differences"> & {
  readonly pod: PodView;
  /** The names of the densities that leave it out. */
  readonly omitted: string;
};

const amountsText = (pod: PodView, resources: readonly Resource[]): string =>
  requestsText({
    ...pod,
    cpuMilli: resources.includes("cpu") ? pod.cpuMilli : 0,
    memoryBytes: resources.includes("memory") ? pod.memoryBytes : 0,
  });

/** The width of a card's padding, border and band (em). */
const PADDING = 1.8;

/** The width at which no name is cut, with the requests that share its line (em). */
export const podWidth = (pods: readonly PodView[], resources: readonly Resource[] = []): number =>
  pods.reduce((widest, pod) => {
    const requests = resources.length === 1 ? widthOf(amountsText(pod, resources)) : 0;
    return Math.max(widest, PADDING + pod.shortName.length * MONO_WIDTH + requests);
  }, 0);

function Facts({
  pod,
  differences: { topPriority, hasKinds, taints },
}: Pick<PlacedPodProps, "pod" | "differences">): ReactNode {
  const words = objectsMessages().nodes;
  const { priority = 0, isPreempted } = pod;
  const keys = toleratedKeys(pod, taints);
  return (
    <>
      {hasKinds && (
        <small className="truncate">{isBarePod(pod.workload) ? words.noOwner : kindOf(pod)}</small>
      )}
      {(topPriority !== undefined || isPreempted) && (
        <span className="flex flex-wrap justify-between gap-x-[0.4em] py-[0.1em]">
          <b
            className={clsx(
              "rounded-em-sm px-[0.3em] font-bold",
              priority === topPriority ? "bg-ink text-card" : "bg-card text-ink ring ring-mut",
            )}
          >
            {words.priority(priority)}
          </b>
          {isPreempted && <b className="font-bold text-bad">{words.preempted}</b>}
        </span>
      )}
      {keys.length > 0 && <b className="truncate font-bold text-ink">{words.tolerates(keys)}</b>}
    </>
  );
}

function PlacedPod({ pod, resources, differences, omitted }: PlacedPodProps): ReactNode {
  const sign = useLetterBesideName(pod.workload);
  const [letter, showsNamespace] = [useWorkloadLetter(pod.workload), useShowsNamespaces()];
  const isGone = useCluster((state) => !sceneOf(state)?.pods[pod.uid]);
  const [truth, hadPower] = [useTruth(), useSceneBefore()?.hosts[pod.node]?.powered === true];
  const isOff = useCluster((state) => sceneOf(state)?.hosts[pod.node]?.powered === false);
  const amounts = amountsText(pod, resources);
  const requests = amounts && (
    <b className="placed-requests" title={text.placement.requests(amounts)}>
      {amounts}
    </b>
  );
  const detail = showsNamespace && <span data-pod-namespace={pod.namespace}>{pod.namespace}</span>;
  return (
    <Pod
      pod={pod}
      isGone={isGone}
      isCauseMarked={truth && hadPower && isOff}
      detail={detail}
      className={clsx(letter && (sign ? "pl-[1.8em]!" : "pl-[0.85em]!"))}
      data-omitted={omitted}
      level="card"
      badge={resources.length === 1 && requests}
      omitsLetter
    >
      {letter && (
        <b
          className={clsx(
            "own-surface absolute inset-y-0 left-0 grid place-items-center rounded-l-em-sm",
            sign ? "w-[1.45em]" : "w-[0.5em]",
            BANDS[(letter.charCodeAt(0) + Number(letter.slice(1) || 1) - 1) % BANDS.length],
          )}
        >
          {sign && <SignText sign={sign} />}
        </b>
      )}
      {resources.length > 1 && requests}
      <Facts pod={pod} differences={differences} />
    </Pod>
  );
}

/** Orders the pods by their first appearance, since a new pod can have an earlier slot, and would move the others. */
function useInOrderOfArrival(pods: readonly PodView[]): readonly PodView[] {
  const [ranks, setRanks] = useState<ReadonlyMap<string, number>>(new Map());
  const ordered = pods.toSorted(
    (a, b) => (ranks.get(a.uid) ?? ranks.size) - (ranks.get(b.uid) ?? ranks.size),
  );
  if (pods.some(({ uid }) => !ranks.has(uid))) setRanks(new Map(ordered.map(({ uid }, at) => [uid, at])));
  return ordered;
}

export function PlacedPods(props: PlacedPodsProps): ReactNode {
  const { pods, places, densities, resources, differences, joined } = props;
  const truth = useTruth();
  const ordered = useInOrderOfArrival(pods);
  const existing = useCluster(useShallow((state) => ordered.filter(({ uid }) => sceneOf(state)?.pods[uid])));
  const lists = densities.map((density) => {
    const kept = new Set(podsAt(density, existing, places, truth, ({ uid }) => joined?.has(uid) === true));
    const more = existing.length - kept.size;
    // A removed pod gets only a spare place, and is not counted.
    for (const pod of ordered) if (kept.size < places) kept.add(pod);
    return { name: density.name, kept, more };
  });
  const namesOf = (some: typeof lists): string => some.map(({ name }) => name).join(" ");
  const listed = ordered.filter((pod) => lists.some(({ kept }) => kept.has(pod)));
  const counts = new Set(lists.flatMap(({ more }) => more || []));
  return (
    <div className="placed-pods">
      {listed.map((pod) => (
        <PlacedPod
          key={pod.uid}
          pod={pod}
          resources={resources}
          differences={differences}
          omitted={namesOf(lists.filter(({ kept }) => !kept.has(pod)))}
        />
      ))}
      {[...counts].map((count) => (
        <p key={count} data-omitted={namesOf(lists.filter(({ more }) => more !== count))}>
          {text.stage.more(count)}
        </p>
      ))}
    </div>
  );
}
