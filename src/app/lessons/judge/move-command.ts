/** Builds the commands of a stage action. Where it names a workload or a Service, the scene gives the pods. */
import { PLACEHOLDER_COMMAND_ID } from "../../../engine/scenarios/experiment";
import type { Command, HistoryEntry, PodView, Scene } from "../../worker/protocol/protocol";
import { commandOf, podActionOf, type PodAction } from "../format/move";
import { findWorkload } from "./property-kind";

/** A deletion that was sent within this time (µs) may not have reached etcd yet. */
const IN_FLIGHT = 1_000_000;

const pathOf = ({ namespace, name }: PodView): string => `/api/v1/namespaces/${namespace}/pods/${name}`;

function membersOf({ of, name }: PodAction, scene: Scene): readonly PodView[] {
  const key = name.includes("/") ? name : `default/${name}`;
  if (of === "service") return (scene.services[key]?.pods ?? []).flatMap((uid) => scene.pods[uid] ?? []);
  // A workload's ID is `KIND/NAMESPACE/NAME`. The scene lists no bare pod or custom resource as one.
  const suffix = findWorkload(scene, name)?.id ?? `/${key}`;
  return Object.values(scene.pods).filter(({ workload }) => workload.endsWith(suffix));
}

/** The pods that are not being deleted, by name. Where one is needed, a ready one is preferred. */
function choosePods(action: PodAction, scene: Scene, history: readonly HistoryEntry[]): readonly PodView[] {
  const requested = new Set(
    history.flatMap(({ at, command }) =>
      at > scene.time - IN_FLIGHT && command.type === "http" && command.request.method === "DELETE"
        ? command.request.path
        : [],
    ),
  );
  const pods = [...new Set(membersOf(action, scene))]
    .filter((pod) => pod.recorded && pod.look !== "terminating" && !requested.has(pathOf(pod)))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  if (action.verb === "delete" && action.isAll) return pods;
  const ready = pods.find(({ look }) => look === "ready");
  return ready ? [ready] : pods.slice(0, 1);
}

/**
 * @param text a stage action whose placeholders are resolved
 * @returns none if the text is no action, or if its workload or Service has no pod
 */
export function moveCommands(
  text: string,
  scene: Scene,
  history: readonly HistoryEntry[],
): readonly Command[] {
  const action = podActionOf(text);
  if (action === undefined) return [commandOf(text) ?? []].flat();
  return choosePods(action, scene, history).map((pod) =>
    action.verb === "send"
      ? { type: "trace-request", from: `${pod.namespace}/${pod.name}`, url: action.url }
      : { type: "http", id: PLACEHOLDER_COMMAND_ID, request: { method: "DELETE", path: pathOf(pod) } },
  );
}
