/** What can be done to the selected thing, as a bar that stands beside it wherever it is in the page. */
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

/** What a class reads meanwhile, or clicks next. */
const COVERED =
  "[data-pod], [data-object], [data-process], [data-cut], .card-head > *, .outside, .lb, .health-fact, " +
  ".caption :is(.said, .more, .invitation)";

/** Half of what a finger covers (pixels). */
const FINGER = 12;

const otherAt = (element: Element): Other => ({ ...rectOf(element), worth: 1 });

/** What is acted on must be read, be it at the cost of others. Beside its words a pod has room. */
function wordsIn(thing: Element): readonly Other[] {
  // A machine is large, and what stands in it counts by itself.
  if (thing.matches("section")) return [];
  const words = thing.matches("[data-pod]") ? [...thing.children] : [thing];
  return words.map((word) => {
    const range = document.createRange();
    range.selectNodeContents(word);
    const { x, y, width, height } = range.getBoundingClientRect();
    return { x, y, w: width, h: height, worth: 3 };
  });
}

/** Nothing appears under a finger. */
function underHand(): Other {
  const { x, y } = lastPress();
  return { x: x - FINGER, y: y - FINGER, w: 2 * FINGER, h: 2 * FINGER, worth: 100 };
}

const isSeen = (element: Element): boolean => element.checkVisibility({ visibilityProperty: true });

/** The thing where it is drawn; a process that is not, by its machine. */
function drawn(around: Element, { kind, id }: Entity): Element | undefined {
  const find = (mark: string): Element | undefined =>
    [...around.querySelectorAll(`[data-entity="${CSS.escape(mark)}"]`)].find(isSeen);
  const machine = kind === "process" ? entityMark("host", id.split("/")[0] ?? "") : undefined;
  return find(entityMark(kind, id)) ?? (machine === undefined ? undefined : find(machine));
}

/** Between two looks at whether hands are still busy (ms). */
const LOOK_MS = 250;

/** Whoever has done something there watches what comes of it: the bar makes way for the story. */
function useMadeWay(entity: Entity | null): readonly [boolean, () => void] {
  const beat = useCluster((state) => sceneOf(state)?.beat ?? null);
  const [done, setDone] = useState<{ readonly entity: Entity; readonly beat: unknown } | null>(null);
  const [left, setLeft] = useState<Entity | null>(null);
  const watches = done !== null && done.entity === entity && done.beat !== beat && left !== entity;
  useEffect(() => {
    if (!watches) return;
    const timer = setInterval(() => {
      // Who came by keyboard is still there.
      if (!areHandsBusy() && !document.querySelector(".doings-at :focus-visible")) setLeft(entity);
    }, LOOK_MS);
    return () => clearInterval(timer);
  }, [watches, entity]);
  // The card of a part is large. It also makes way for what is done elsewhere.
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
    /** From the thing's corner. */
    let last: Bar | undefined;
    const hand = underHand();
    const place = (): void => {
      const { current } = bar;
      const around = current?.parentElement;
      if (!current || !around) return;
      const thing = drawn(around, entity);
      // The other views leave much out, and the machines have no place for most objects.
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
    // What it belongs to may move, as pictures change.
    const stop = onSlowPaint(place);
    // What a part says of itself comes later, and needs room.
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
