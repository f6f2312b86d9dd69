/**
 * Event delegation for the stage. Selectable elements carry `data-entity="kind:id"`, and one set of root listeners
 * resolves the target, so that ten thousand pods need no closures of their own.
 */
import type { DragEvent, PointerEvent as ReactPointerEvent, KeyboardEvent, MouseEvent } from "react";

export { entityMark } from "../../core/navigation/entity-mark";
import { bindPod, POD_DRAG_TYPE } from "../../core/actions/binding";
import { openInside, placeOfEntity } from "../../core/actions/inside-actions";
import { actionsFor, contextOf } from "../../core/actions/registry";
import { currentScene } from "../../core/scene/cluster-store";
import { type Entity, entityOfMark } from "../../core/navigation/entity-mark";
import { inspect, isLayerOpen, openMenu, select } from "../../core/navigation/navigation";

/** The closest entity element that contains an event's target. */
export function entityAt(target: EventTarget | null): { entity: Entity; element: Element } | undefined {
  if (!(target instanceof Element)) return undefined;
  // A click on a workload's card targets the workload, unless it hits one of the card's controls.
  const card = target.closest("button, input") ? null : target.closest("[data-workload]");
  const element = card?.querySelector("[data-entity]") ?? target.closest("[data-entity]");
  const entity = entityOfMark(element?.getAttribute("data-entity") ?? "");
  return element && entity ? { entity, element } : undefined;
}

const LONG_PRESS_MS = 550;
let pressTimer: ReturnType<typeof setTimeout> | undefined;

const cancelPress = (): void => clearTimeout(pressTimer);

/** Opens the entity's menu, or just selects the entity if it has no actions. */
function showMenu(entity: Entity, x: number, y: number): void {
  if (actionsFor(contextOf(entity)).length > 0) openMenu(entity, x, y);
  else select(entity);
}

function openAt(element: Element, entity: Entity): void {
  const box = element.getBoundingClientRect();
  showMenu(entity, box.left + Math.min(box.width, 40), box.top + Math.min(box.height, 28));
}

/** The machine that a waiting pod is dragged over. */
function dropTarget({ target, dataTransfer }: DragEvent): string | undefined {
  if (!(target instanceof Element) || !dataTransfer.types.includes(POD_DRAG_TYPE)) return undefined;
  const host = target.closest("[data-host]")?.getAttribute("data-host") ?? "";
  return currentScene()?.hosts[host]?.node ? host : undefined;
}

/**
 * A click on Start or on a power button selects nothing. Nor does a second click, which may hit what the first
 * changed.
 */
let beganOnControl = false;

/** Handlers for the container of the entity elements. */
export const entityHandlers = {
  onClickCapture: ({ detail, target }: MouseEvent): void => {
    if (detail < 2)
      beganOnControl = target instanceof Element && target.closest(".slot-start, .power") !== null;
  },
  onClick: (event: MouseEvent): void => {
    const hit = entityAt(event.target);
    if (hit && !beganOnControl) select(hit.entity);
  },
  onDoubleClick: (event: MouseEvent): void => {
    if (beganOnControl) return;
    const hit = entityAt(event.target);
    const place = placeOfEntity(hit?.entity ?? null);
    if (place) openInside(place);
    else if (hit && hit.entity.kind !== "link" && hit.entity.kind !== "symbol") inspect(hit.entity);
  },
  onContextMenu: (event: MouseEvent): void => {
    const hit = entityAt(event.target);
    if (!hit) return;
    event.preventDefault();
    showMenu(hit.entity, event.clientX, event.clientY);
  },
  onKeyDown: (event: KeyboardEvent): void => {
    if (event.key !== "Enter" && event.key !== "ContextMenu" && !(event.key === "F10" && event.shiftKey))
      return;
    const hit = entityAt(event.target);
    if (!hit || hit.element !== event.target) return;
    event.preventDefault();
    const place = event.key === "Enter" && placeOfEntity(hit.entity);
    if (place) openInside(place);
    else openAt(hit.element, hit.entity);
  },
  onDragOver: (event: DragEvent): void => {
    if (dropTarget(event)) event.preventDefault();
  },
  onDrop: (event: DragEvent): void => {
    const pod = currentScene()?.pods[event.dataTransfer.getData(POD_DRAG_TYPE)];
    const node = dropTarget(event);
    if (pod && node) bindPod(pod, node);
  },
  onPointerDown: (event: ReactPointerEvent): void => {
    if (event.pointerType !== "touch") return;
    const hit = entityAt(event.target);
    if (!hit) return;
    const { clientX, clientY } = event;
    cancelPress();
    pressTimer = setTimeout(() => showMenu(hit.entity, clientX, clientY), LONG_PRESS_MS);
  },
  onPointerUp: cancelPress,
  onPointerCancel: cancelPress,
  onPointerMove: (event: ReactPointerEvent): void => {
    if (event.pointerType === "touch" && Math.hypot(event.movementX, event.movementY) > 3) cancelPress();
  },
};

/** While an entity has focus, Space still toggles playback, as elsewhere on the stage. */
export const isEntityFocused = (): boolean => document.activeElement?.hasAttribute("data-entity") ?? false;

/** Handles a click on the background. */
export const clearSelection = (): void => {
  if (!isLayerOpen("cutting")) select(null);
};
