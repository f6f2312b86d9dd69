/** A bar with the selected entity's actions, floating beside it wherever it is rendered. */
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import type { ReactNode } from "react";
import { text } from "../i18n/text";
import type { Entity } from "../store/entity-mark";
import { onSlowPaint, wakeSlowly } from "../store/ticker";
import { sceneOf, useCluster } from "../store/cluster-store";
import { useUi } from "../store/ui-store";
import { useViewState } from "../store/view";
import { beside, type Bar, type Other } from "./beside";
import { areHandsBusy, lastPress } from "./hands";
import { entityMark } from "./entity";
import type { Rect } from "./layout/geometry";
import { Actions, viewOf } from "./selection-bar";
import { usePodFlight } from "./use-pod-flight";

const rectOf = (element: Element): Rect => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, w: width, h: height };
};

/** Elements that the bar should not cover, because they may be read or clicked next. */
const COVERED =
  "[data-pod], [data-object], [data-process], [data-cut], .card-head > *, .outside, .lb, .health-fact, " +
  ".caption :is(.said, .more, .invitation)";

/** Radius of a fingertip, in pixels. */
const FINGER = 12;

const otherAt = (element: Element): Other => ({ ...rectOf(element), worth: 1 });

/** The anchor's text must stay readable, even if other elements get covered. The rest of a pod may be covered. */
function wordsIn(thing: Element): readonly Other[] {
  // A machine's contents are obstacles already.
  if (thing.matches("section")) return [];
  const words = thing.matches("[data-pod]") ? [...thing.children] : [thing];
  return words.map((word) => {
    const range = document.createRange();
    range.selectNodeContents(word);
    const { x, y, width, height } = range.getBoundingClientRect();
    return { x, y, w: width, h: height, worth: 3 };
  });
}

/** Keeps the bar from appearing under the pointer. */
function underHand(): Other {
  const { x, y } = lastPress();
  return { x: x - FINGER, y: y - FINGER, w: 2 * FINGER, h: 2 * FINGER, worth: 100 };
}

const isSeen = (element: Element): boolean => element.checkVisibility({ visibilityProperty: true });

/** The entity's visible element. A hidden process falls back to its machine. */
function drawn(around: Element, { kind, id }: Entity): Element | undefined {
  const find = (mark: string): Element | undefined =>
    [...around.querySelectorAll(`[data-entity="${CSS.escape(mark)}"]`)].find(isSeen);
  const machine = kind === "process" ? entityMark("host", id.split("/")[0] ?? "") : undefined;
  return find(entityMark(kind, id)) ?? (machine === undefined ? undefined : find(machine));
}

const LOOK_MS = 250;

/** Hides the bar after an action, once the story moves on, so that the user can watch the result. */
function useMadeWay(entity: Entity | null): readonly [boolean, () => void] {
  const beat = useCluster((state) => sceneOf(state)?.beat ?? null);
  const [done, setDone] = useState<{ readonly entity: Entity; readonly beat: unknown } | null>(null);
  const [left, setLeft] = useState<Entity | null>(null);
  const watches = done !== null && done.entity === entity && done.beat !== beat && left !== entity;
  useEffect(() => {
    if (!watches) return;
    const timer = setInterval(() => {
      // Stay open while the bar has keyboard focus.
      if (!areHandsBusy() && !document.querySelector(".doings-at :focus-visible")) setLeft(entity);
    }, LOOK_MS);
    return () => clearInterval(timer);
  }, [watches, entity]);
  // The bar for a process is large, so actions made elsewhere dismiss it too.
  useEffect(
    () =>
      useCluster.subscribe(({ clock }, before) => {
        if (entity?.kind === "process" && clock.marks.length > before.clock.marks.length)
          setDone({ entity, beat });
      }),
    [entity, beat],
  );
  return [entity !== null && left === entity, () => entity && setDone({ entity, beat })];
}

interface BesideProps {
  readonly entity: Entity;
  readonly onDone: () => void;
}

function Beside({ entity, onDone }: BesideProps): ReactNode {
  const bar = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    /** Relative to the anchor's corner. */
    let last: Bar | undefined;
    const hand = underHand();
    const place = (): void => {
      const { current } = bar;
      const around = current?.parentElement;
      if (!current || !around) return;
      const thing = drawn(around, entity);
      // Hide the bar if the entity is not drawn: other views omit many, and the machines view omits most objects.
      const isAway = !thing && (entity.kind === "object" || useViewState.getState().view !== "machines");
      current.style.visibility = isAway ? "hidden" : "";
      const room = rectOf(around);
      const { w, h } = rectOf(current);
      let at: Bar = { x: room.x + 16, y: room.y + 16 };
      if (thing) {
        const own = rectOf(thing);
        const others = [...around.querySelectorAll(COVERED)].filter((one) => one !== thing && isSeen(one));
        const before = last && { x: own.x + last.x, y: own.y + last.y };
        at = beside(own, { w, h }, room, [hand, ...others.map(otherAt), ...wordsIn(thing)], before);
        last = { x: at.x - own.x, y: at.y - own.y };
      }
      current.style.transform = `translate(${Math.round(at.x - room.x)}px, ${Math.round(at.y - room.y)}px)`;
    };
    place();
    // The anchor can move between frames.
    const stop = onSlowPaint(place);
    // A process's description loads later and enlarges the bar.
    const observer = new ResizeObserver(place);
    if (bar.current) observer.observe(bar.current);
    return () => {
      stop();
      observer.disconnect();
    };
  }, [entity]);
  useEffect(() => {
    window.addEventListener("resize", wakeSlowly);
    return () => window.removeEventListener("resize", wakeSlowly);
  }, []);
  return (
    <section ref={bar} className="doings-at" aria-label={text.selection.label} onClickCapture={onDone}>
      <Actions entity={entity} named={false} />
    </section>
  );
}

export function Doings(): ReactNode {
  usePodFlight();
  const selected = useUi((state) => state.selected);
  const cutting = useUi((state) => state.cutting);
  const there = useCluster((state) => viewOf(state, selected)) !== undefined;
  const [hasLeft, onDone] = useMadeWay(selected);
  return selected && there && !cutting && !hasLeft ? <Beside entity={selected} onDone={onDone} /> : null;
}
