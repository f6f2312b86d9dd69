/** A bar with the selected entity's actions, floating as near to it as the view's grid area allows. */
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import type { Entity } from "../../store/entity-mark";
import { inspectorTabsOf } from "../../store/inspector-tabs";
import { onSlowPaint } from "../../store/ticker";
import { sceneOf, useCluster } from "../../store/cluster-store";
import { isLayerOpen, useIsOpen, useNavigation } from "../../store/navigation";
import { findLayer } from "../../store/navigation/layers";
import { placeBar, type BarPosition, type Obstacle } from "./bar-placement";
import { isUserInteracting, lastPress } from "../camera/user-activity";
import { entityMark } from "./entity";
import type { Rect } from "../layout/geometry";
import { Actions, viewOf } from "./selection-bar";
import { usePodFlight } from "../pods/use-pod-flight";

const rectOf = (element: Element): Rect => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, w: width, h: height };
};

const isVisible = (element: Element): boolean => element.checkVisibility({ visibilityProperty: true });

/** Elements that the bar should not cover, because they may be read or clicked next. */
const OBSTACLE_SELECTOR =
  "[data-pod], [data-object], [data-process], [data-cut], .card-head > *, .outside, .lb, " +
  ".service, [data-rules], .view-tools > *, .seq-sentence, section[data-host], " +
  ".meter, .node-chips, .rejection, .requests";

/** Radius of a fingertip, in pixels. */
const TOUCH_RADIUS = 12;

/** The relative cost of covering an element. The first match applies, and the default is 1. */
const COVER_COSTS = [
  [".view-tools > *, .seq-sentence", 100],
  // These explain why a selected pod has no node.
  [".meter, .rejection, .requests", 30],
  [".name", 8],
  ["[data-pod], [data-object]", 4],
  // Prefer the background to the empty part of a machine.
  ["section", 0.1],
] as const;

const obstacleAt = (element: Element): Obstacle => ({
  ...rectOf(element),
  worth: COVER_COSTS.find(([selector]) => element.matches(selector))?.[1] ?? 1,
});

/** The anchor's text must stay readable, even if other elements get covered. The rest of a pod may be covered. */
function labelObstacles(anchor: Element): readonly Obstacle[] {
  // A machine's components are often clicked next. The runtime's box is mostly empty space.
  if (anchor.matches("section")) {
    const components = anchor.querySelectorAll('[data-process]:not([data-process$="/containerd"])');
    return [...components].filter(isVisible).map((one) => ({ ...rectOf(one), worth: 12 }));
  }
  const words = anchor.matches("[data-pod]") ? [...anchor.children] : [anchor];
  return words.map((word) => {
    const range = document.createRange();
    range.selectNodeContents(word);
    const { x, y, width, height } = range.getBoundingClientRect();
    return { x, y, w: width, h: height, worth: 12 };
  });
}

/** Keeps the bar from appearing under the pointer. */
function pointerObstacle(): Obstacle {
  const { x, y } = lastPress();
  return { x: x - TOUCH_RADIUS, y: y - TOUCH_RADIUS, w: 2 * TOUCH_RADIUS, h: 2 * TOUCH_RADIUS, worth: 100 };
}

/** The entity's visible element. A hidden process falls back to its machine. */
function findAnchor(container: Element, { kind, id }: Entity): Element | undefined {
  const find = (mark: string): Element | undefined =>
    [...container.querySelectorAll(`[data-entity="${CSS.escape(mark)}"]`)].find(isVisible);
  const machine = kind === "process" ? entityMark("host", id.split("/")[0] ?? "") : undefined;
  const own = find(entityMark(kind, id));
  return own?.closest(".ledger-row") ?? own ?? (machine === undefined ? undefined : find(machine));
}

const IDLE_POLL_MS = 250;

/** Hides the bar after an action, once the story moves on, so that the user can watch the result. */
function useAutoDismiss(entity: Entity | null): readonly [boolean, () => void] {
  const beat = useCluster((state) => sceneOf(state)?.beat ?? null);
  const [done, setDone] = useState<{ readonly entity: Entity; readonly beat: unknown } | null>(null);
  const [left, setLeft] = useState<Entity | null>(null);
  const watches = done !== null && done.entity === entity && done.beat !== beat && left !== entity;
  useEffect(() => {
    if (!watches) return;
    const timer = setInterval(() => {
      // Stay open while the bar has keyboard focus.
      if (!isUserInteracting() && !document.querySelector(".floating-actions :focus-visible"))
        setLeft(entity);
    }, IDLE_POLL_MS);
    return () => clearInterval(timer);
  }, [watches, entity]);
  // Actions made elsewhere dismiss the bar too.
  useEffect(
    () =>
      useCluster.subscribe(({ clock }, before) => {
        if (entity && clock.marks.length > before.clock.marks.length) setDone({ entity, beat });
      }),
    [entity, beat],
  );
  return [entity !== null && left === entity, () => entity && setDone({ entity, beat })];
}

interface AnchoredBarProps {
  readonly entity: Entity;
  readonly onDone: () => void;
}

function AnchoredBar({ entity, onDone }: AnchoredBarProps): ReactNode {
  const bar = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    /** The bar's last position, relative to the anchor's corner. */
    let last: BarPosition | undefined;
    const pointer = pointerObstacle();
    const place = (): void => {
      const { current } = bar;
      const layer = current?.parentElement;
      const container = current?.closest(".work");
      if (!current || !layer || !container) return;
      const anchor = findAnchor(container, entity);
      // Hide the bar if the entity is not drawn: other views omit many, and the machines view omits most objects.
      // The inspector hides the workload cards, and has the same menu.
      const isAway =
        !anchor &&
        (entity.kind === "object" ||
          isLayerOpen("inspector") ||
          useNavigation.getState().diagram.view !== "machines");
      current.style.visibility = isAway ? "hidden" : "";
      const bounds = rectOf(layer);
      const { w, h } = rectOf(current);
      let at: BarPosition = { x: bounds.x + 16, y: bounds.y + 16 };
      if (anchor) {
        // A wire can span the stage, so the bar goes to the point that was pressed.
        const own = anchor.matches(".wire") ? pointer : rectOf(anchor);
        const others = [...container.querySelectorAll(OBSTACLE_SELECTOR)].filter(
          (one) => one !== anchor && isVisible(one),
        );
        const before = last && { x: own.x + last.x, y: own.y + last.y };
        at = placeBar(
          own,
          { w, h },
          bounds,
          [pointer, ...others.map(obstacleAt), ...labelObstacles(anchor)],
          before,
        );
        last = { x: at.x - own.x, y: at.y - own.y };
      }
      current.style.transform = `translate(${Math.round(at.x - bounds.x)}px, ${Math.round(at.y - bounds.y)}px)`;
    };
    place();
    // The anchor can move between frames.
    const stop = onSlowPaint(place);
    // The description loads later and may enlarge the bar, and a panel may shrink the view.
    const observer = new ResizeObserver(place);
    for (const element of [bar.current, bar.current?.parentElement]) if (element) observer.observe(element);
    return () => {
      stop();
      observer.disconnect();
    };
  }, [entity]);
  return (
    <div className="selection-layer">
      <section
        ref={bar}
        className="floating-actions"
        aria-label={text.selection.label}
        onClickCapture={onDone}
      >
        <Actions entity={entity} named={false} />
      </section>
    </div>
  );
}

export function FloatingActions(): ReactNode {
  usePodFlight();
  const selected = useNavigation((state) => state.selected);
  const cutting = useIsOpen("cutting");
  // Hide the bar while a form is open, so that the map can show the result. The inspector keeps its tab when the
  // selection changes, even if the new entity has no form.
  const isCreating = useIsOpen("create");
  const isOnEditTab = useNavigation((state) => findLayer(state, "inspector")?.tab === "edit");
  const hasForm = useCluster(
    (state) => isOnEditTab && selected !== null && inspectorTabsOf(state, selected).includes("edit"),
  );
  const isEditing = isCreating || hasForm;
  const there = useCluster((state) => viewOf(state, selected)) !== undefined;
  const [isDismissed, onDone] = useAutoDismiss(selected);
  return selected && there && !cutting && !isEditing && !isDismissed ? (
    <AnchoredBar entity={selected} onDone={onDone} />
  ) : null;
}
