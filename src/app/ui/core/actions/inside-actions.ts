/** Actions that open the inside view of a component or a pod. */
import {
  isControllerImage,
  placeOfPath,
  placeOfPod,
  USER_CONTROLLER,
  type InsidePlace,
} from "../../../../shared/contracts/components";
import { text } from "../../../i18n/text";
import { currentScene, pastActions, useCluster } from "../scene/cluster-store";
import { rulesWriterOf, type Entity } from "../navigation/entity-mark";
import { insideLayer } from "../navigation/inside";
import { closeLayer, openLayer, updateDiagram, useNavigation } from "../navigation/navigation";
import { isAtPin, reachPin, returnToPresent } from "../playback/time-navigation";
import { isOfLastAction, openRequestTour } from "./request-actions";
import type { Action } from "./types";

export function placeOfEntity(entity: Entity | null): InsidePlace | null {
  const pod = entity?.kind === "pod" ? currentScene()?.pods[entity.id] : undefined;
  if (pod?.containers.some(({ image }) => isControllerImage(image)))
    return { component: USER_CONTROLLER, detail: `${pod.namespace}/${pod.name}` };
  if (pod) return placeOfPod(pod.namespace, pod.name);
  // The id of a process is its path.
  const process = entity && (rulesWriterOf(entity) ?? entity);
  return process?.kind === "process" ? placeOfPath(process.id) : null;
}

/** The diagram element that opens the given inside view. */
export const cardOfPlace = ({ pod, host, component }: InsidePlace): HTMLElement | null =>
  document.querySelector(
    pod
      ? `[data-pod="${CSS.escape(`${pod.namespace}/${pod.name}`)}"]`
      : `[data-entity="${CSS.escape(`process:${host}/${component}`)}"]`,
  );

/** Moves a slide's cluster to the displayed step, since a past instant has no queues, keys or processes. */
export function reachDisplayedStep(): void {
  // After a cancelled replay, the view shows what the recording has.
  if (isAtPin()) reachPin().catch(() => undefined);
}

export function openInside(place: InsidePlace): void {
  reachDisplayedStep();
  openLayer(insideLayer(place, cardOfPlace(place)?.getBoundingClientRect()));
}

export const lookInsideAction: Action = {
  id: "look-inside",
  group: "selected",
  main: () => text.menu.lookInside,
  label: () => text.menu.lookInside,
  shown: ({ entity }) => placeOfEntity(entity) !== null,
  perform: ({ entity }) => {
    const place = placeOfEntity(entity);
    if (place) openInside(place);
  },
};

/** Lists a machine's components, for machines that are drawn too small to click them. */
export const lookInsidePartsAction: Action = {
  id: "look-inside-parts",
  group: "selected",
  label: () => text.menu.lookInside,
  shown: ({ scene, entity }) => entity?.kind === "host" && Boolean(scene?.hosts[entity.id]?.node),
  perform: ({ entity }) => openInside({ component: "kubelet", host: entity?.id }),
  children: ({ scene, entity }) =>
    (scene?.hosts[entity?.id ?? ""]?.processes ?? []).flatMap(({ id, name }): Action | [] => {
      const place = placeOfPath(id);
      return place ? { id, group: "selected", label: () => name, perform: () => openInside(place) } : [];
    }),
};

export const followItAction: Action = {
  id: "follow-it",
  group: "view",
  keys: ["G"],
  label: () => text.menu.followIt,
  enabled: () => {
    const action = pastActions(useCluster.getState()).at(-1);
    return (action !== undefined && !action.setup) || currentScene()?.lastTrace !== undefined;
  },
  perform: () => {
    const trace = currentScene()?.lastTrace;
    if (trace && isOfLastAction(trace)) {
      // Close the terminal, which would capture the arrow keys and take the space that the tour's card needs.
      closeLayer("dock");
      return openRequestTour(trace.id);
    }
    if (useCluster.getState().looking) returnToPresent();
    reachDisplayedStep();
    if (useNavigation.getState().diagram.view !== "loops") updateDiagram({ view: "machines" });
    openLayer({ name: "tour", stop: 0 });
  },
};
