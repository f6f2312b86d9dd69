/** Outlines the targets of a step's task or evidence, and names them for screen readers. */
import { useEffect, useState, type ReactNode } from "react";
import { createPortal } from "react-dom";
import type { Target } from "../../../../lessons/format/target";
import type { Names } from "../../../../lessons/judge/check-evaluator";
import { useCluster } from "../../../core/scene/cluster-store";
import { lessonMessages } from "../messages";
import { currentStepActions } from "../player";
import { currentStepOf, type PlayerState } from "../player-state";
import { PointerTracker, type Outline, type PointerPurpose } from "./pointer-tracker";
import "./pointers.css";
import { targetLabels } from "./target-labels";

/** Elements move without any event, such as when the camera pans. While they do, they are measured in every frame. */
const POLL_MS = 200;
/** The distance from a target to the outer edge of its ring (px). */
const MARGIN = 2;

interface OutlinesProps {
  readonly targets: readonly Target[];
  readonly names: Names;
  readonly purpose: PointerPurpose;
}

function useOutlines({ targets, names, purpose }: OutlinesProps): readonly Outline[] {
  const [outlines, setOutlines] = useState<readonly Outline[]>([]);
  useEffect(() => {
    const tracker = new PointerTracker(targets, names, purpose);
    let last = "";
    let frame = 0;
    const update = (): void => {
      cancelAnimationFrame(frame);
      const next = tracker.update();
      if (JSON.stringify(next) === last) return;
      last = JSON.stringify(next);
      setOutlines(next);
      frame = requestAnimationFrame(update);
    };
    frame = requestAnimationFrame(update);
    const timer = setInterval(update, POLL_MS);
    document.addEventListener("scroll", update, true);
    return () => {
      clearInterval(timer);
      cancelAnimationFrame(frame);
      document.removeEventListener("scroll", update, true);
      tracker.dispose();
    };
  }, [targets, names, purpose]);
  return outlines;
}

function Outlines(props: OutlinesProps): ReactNode {
  return createPortal(
    useOutlines(props).map(({ left, top, width, height, isInMenu }, i) => (
      <div
        key={i}
        className="lesson-outline"
        aria-hidden
        data-in-menu={isInMenu || undefined}
        style={{
          left: Math.max(0, left - MARGIN),
          top: Math.max(0, top - MARGIN),
          right: `max(0px, 100% - ${left + width + MARGIN}px)`,
          bottom: `max(0px, 100% - ${top + height + MARGIN}px)`,
        }}
      />
    )),
    document.body,
  );
}

const NO_TARGETS: readonly Target[] = [];

/** A pointer shows with the task, since it could give away the answer to the question. */
function usePointing(state: PlayerState): Omit<OutlinesProps, "names"> {
  const hasActions = useCluster(() => currentStepActions().length > 0);
  const { phase, ready, acted, astray } = state;
  const step = currentStepOf(state);
  if (step === undefined || !ready || astray || phase === "predict")
    return { targets: NO_TARGETS, purpose: "task" };
  if (phase === "why" && step.evidence.targets.length > 0)
    return { targets: step.evidence.targets, purpose: "evidence" };
  // A step without a solution counts as acted on from its start.
  const isOver = step.moves.length === 0 ? hasActions : acted || phase === "why";
  return { targets: isOver ? NO_TARGETS : step.targets, purpose: "task" };
}

export function Pointers({ state }: { readonly state: PlayerState }): ReactNode {
  const { targets, purpose } = usePointing(state);
  const { names } = state;
  const labels = targetLabels(targets, names);
  return (
    <>
      <p className="sr-only" aria-live="polite" data-outlined>
        {labels !== "" && lessonMessages().evidence.outlined(labels)}
      </p>
      {targets.length > 0 && <Outlines targets={targets} names={names} purpose={purpose} />}
    </>
  );
}
