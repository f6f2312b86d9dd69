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
import { Pod } from "../../shared/kit/pod";
import { useShowsNamespaces } from "../../shared/kit/pod-namespaces";
import { SignText } from "../../shared/kit/workload-sign";
import { useWorkloadLetter } from "../../shared/workload-letters";
import { kindOf, toleratedKeys, listedPods, type Differences } from "./content";

interface PlacedPodsProps {
  /** They include those that the step removed. */
  readonly pods: readonly PodView[];
  readonly max: number;
  readonly resources: readonly Resource[];
  readonly differences: Differences;
  /** The UIDs of the pods that are joined to a disk or a folder. */
  readonly joined?: ReadonlySet<string> | undefined;
}

/** A letter keeps its color while other workloads come and go. No color is that of a ready or a failed pod. */
const BANDS = ["bg-pull text-bg", "bg-(--unknown) text-bg", "bg-ink text-bg", "bg-line text-ink"];

type PlacedPodProps = Pick<PlacedPodsProps, "resources" | "differences"> & { readonly pod: PodView };

function Facts({
  pod,
  differences: { topPriority, hasKinds, taints },
}: Omit<PlacedPodProps, "resources">): ReactNode {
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
              "rounded-[0.3em] px-[0.3em] font-bold",
              priority === topPriority ? "bg-ink text-bg" : "bg-card text-ink ring ring-mut",
            )}
            data-priority={priority}
          >
            {words.priority(priority)}
          </b>
          {isPreempted && <b className="font-bold text-bad">{words.preempted}</b>}
        </span>
      )}
      {keys.length > 0 && (
        <b className="truncate font-bold text-ink" data-tolerates={keys.join()}>
          {words.tolerates(keys)}
        </b>
      )}
    </>
  );
}

function PlacedPod({ pod, resources, differences }: PlacedPodProps): ReactNode {
  const [letter, showsNamespace] = [useWorkloadLetter(pod.workload), useShowsNamespaces()];
  const isGone = useCluster((state) => !sceneOf(state)?.pods[pod.uid]);
  const amounts = requestsText({
    ...pod,
    cpuMilli: resources.includes("cpu") ? pod.cpuMilli : 0,
    memoryBytes: resources.includes("memory") ? pod.memoryBytes : 0,
  });
  const requests = amounts && <b title={text.placement.requests(amounts)}>{amounts}</b>;
  const detail = showsNamespace && <span data-pod-namespace={pod.namespace}>{pod.namespace}</span>;
  return (
    <Pod
      {...{ pod, isGone, detail }}
      className={clsx(letter && "pl-[1.8em]!")}
      level="card"
      badge={resources.length === 1 && requests}
      omitsLetter
    >
      {letter && (
        <b
          className={clsx(
            "absolute inset-y-0 left-0 grid w-[1.45em] place-items-center rounded-l-[0.35em]",
            BANDS[(letter.charCodeAt(0) + Number(letter.slice(1) || 1) - 1) % BANDS.length],
          )}
          data-workload-letter={letter}
        >
          <SignText sign={letter} />
        </b>
      )}
      {resources.length > 1 && requests}
      <Facts {...{ pod, differences }} />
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

export function PlacedPods({ pods, max, resources, differences, joined }: PlacedPodsProps): ReactNode {
  const ordered = useInOrderOfArrival(pods);
  const existing = useCluster(useShallow((state) => ordered.filter(({ uid }) => sceneOf(state)?.pods[uid])));
  // A removed pod gets only a spare place, and is not counted.
  const kept = new Set(listedPods(existing, max, ({ uid }) => joined?.has(uid) === true));
  const more = existing.length - kept.size;
  for (const pod of ordered) if (kept.size < max) kept.add(pod);
  const listed = ordered.filter((pod) => kept.has(pod));
  return (
    <div className="placed-pods">
      {listed.map((pod) => (
        <PlacedPod key={pod.uid} {...{ pod, resources, differences }} />
      ))}
      {more > 0 && <p>{text.stage.more(more)}</p>}
    </div>
  );
}
