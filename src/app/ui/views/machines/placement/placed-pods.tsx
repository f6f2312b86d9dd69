/** A list of pods, each with its requests for the displayed resources. */
import type { ReactNode } from "react";
import { requestsText, type Resource } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import type { PodView } from "../../../../worker/protocol/protocol";
import { useSelectedOf, useTruth } from "../../shared/use-scene";
import { PodCell } from "../../shared/kit/pod-cell";
import { useShowsNamespaces } from "../../shared/kit/pod-namespaces";
import { listedPods } from "./content";

const MAX_LETTERS = 18;

interface PlacedPodsProps {
  readonly pods: readonly PodView[];
  readonly max: number;
  readonly resources: readonly Resource[];
}

export function PlacedPods({ pods, max, resources }: PlacedPodsProps): ReactNode {
  const truth = useTruth();
  const selected = useSelectedOf("pod");
  const showsNamespace = useShowsNamespaces();
  const listed = listedPods(pods, max);
  const requestsOf = (pod: PodView): string =>
    requestsText({
      ...pod,
      cpuMilli: resources.includes("cpu") ? pod.cpuMilli : 0,
      memoryBytes: resources.includes("memory") ? pod.memoryBytes : 0,
    });
  return (
    <ul className="placed-pods">
      {listed.map((pod) => (
        <li key={pod.uid}>
          <PodCell
            {...{ pod, truth, showsNamespace }}
            level="card"
            selected={pod.uid === selected}
            born={false}
            letters={MAX_LETTERS}
          />
          {requestsOf(pod) && <b title={text.placement.requests(requestsOf(pod))}>{requestsOf(pod)}</b>}
        </li>
      ))}
      {pods.length > listed.length && <li>{text.stage.more(pods.length - listed.length)}</li>}
    </ul>
  );
}
