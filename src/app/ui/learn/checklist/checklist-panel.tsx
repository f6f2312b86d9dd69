/** The checklist beside a cluster that started empty. Narrow screens show only its first open line until expanded. */
import { clsx } from "clsx";
import { useEffect, useState, type ReactNode } from "react";
import { checklistMessages } from "../../../i18n/checklist";
import { text } from "../../../i18n/text";
import { isTrafficFailing } from "../../../../shared/contracts/traffic";
import { reasonText } from "../../../i18n/why";
import type { ChecklistView, MissingStart } from "../../../../scene/model/checklist";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useUi } from "../../core/settings/ui-store";
import { addTrack, emptyTrack } from "../../core/playback/tracks";
import {
  clearCluster,
  nextStartOf,
  pauseStartRest,
  requestNextStart,
  startRest,
  useStartRest,
} from "./start-rest";

const PANEL = clsx(
  "checklist flex min-h-0 flex-auto flex-col gap-[0.2em] px-3 py-[0.4em] text-reading/tight",
  "min-[900px]:flex-[0_1_28em] min-[900px]:gap-[0.4em] min-[900px]:px-4.5 min-[900px]:py-[0.7em]",
  "min-[900px]:present:text-projected buttons:h-[2em] buttons:min-h-9 buttons:px-[0.7em] buttons:text-smaller",
);

const LINE = "grid grid-cols-[1.4em_1fr] rounded-em-md px-[0.4em] py-[0.2em]";

function Lines({ lines, cause }: ChecklistView): ReactNode {
  const words = checklistMessages();
  const current = lines.findIndex(({ met }) => !met);
  return (
    // The list takes the spare height, so a longer cause does not move the buttons.
    <ol className="min-h-0 flex-auto overflow-auto">
      {lines.map(({ goal, met }, index) => (
        <li
          key={goal}
          className={clsx(
            LINE,
            index === current
              ? "bg-acting font-semibold"
              : ["max-[900px]:in-data-[expanded=false]:hidden", !met && "text-mut"],
          )}
          data-goal={index + 1}
          data-met={met}
          aria-current={index === current && "step"}
        >
          <svg
            className={clsx(
              "h-[1.25em] w-[0.95em] fill-none stroke-current",
              met && "text-good",
              index === current && "text-gold",
            )}
            strokeWidth={1.8}
            viewBox="0 0 16 16"
            role="img"
            aria-label={met ? words.met : words.open}
          >
            {met ? <path d="M2.5 8.5 6 12l7.5-8" /> : <circle cx="8" cy="8" r="6" />}
          </svg>
          {words.goals[goal]}
          {index === current && (
            <p
              className="col-2 min-h-[2.5em] text-smaller font-medium wrap-anywhere text-gold"
              data-cause={cause?.key ?? ""}
            >
              {cause && reasonText(cause)}
            </p>
          )}
        </li>
      ))}
    </ol>
  );
}

function nextStartText({ component, host, blockedBy }: MissingStart): string {
  const { next, waiting } = checklistMessages();
  const name = text.stage.parts[component];
  return blockedBy
    ? waiting(name, reasonText(blockedBy))
    : next(name, component === "kube-proxy" ? "" : host);
}

/** Leaves the key to the story, since a caption may come before the next Start. */
function onStepKey(by: 1 | -1): boolean {
  if (by > 0 && !useCluster.getState().looking) requestNextStart();
  return false;
}

function Controls({ missing }: Pick<ChecklistView, "missing">): ReactNode {
  const words = checklistMessages();
  const isRunning = useStartRest(({ mode }) => mode === "all");
  const present = useUi((state) => state.present);
  const hasActed = useCluster(({ clock }) => clock.marks.length > 0);
  useEffect(() => addTrack("checklist", () => emptyTrack(onStepKey)), []);
  const next = nextStartOf(missing);
  return (
    <footer className="flex flex-wrap gap-[0.4em]">
      <p className="w-full text-smaller text-mut max-[900px]:empty:hidden">
        {next && (isRunning || present) && nextStartText(next)}
      </p>
      <Button
        tone="filled"
        className="flex-1"
        data-action="start-rest"
        data-running={isRunning}
        disabled={!next}
        onClick={ignoreDoubleClick(isRunning ? pauseStartRest : startRest)}
      >
        {isRunning ? words.pause : words.startRest}
      </Button>
      <Button
        tone="filled"
        data-action="clear"
        title={words.clearHint}
        disabled={!hasActed}
        onClick={ignoreDoubleClick(clearCluster)}
      >
        {words.clear}
      </Button>
    </footer>
  );
}

export function ChecklistPanel(): ReactNode {
  const checklist = useCluster((state) => sceneOf(state)?.checklist);
  const follows = useCluster(({ clock }) => clock.led !== undefined);
  const isFailing = useCluster((state) => {
    const traffic = sceneOf(state)?.traffic;
    return traffic !== undefined && isTrafficFailing(traffic);
  });
  const [expanded, setExpanded] = useState(false);
  if (!checklist) return null;
  const words = checklistMessages();
  const { lines, missing } = checklist;
  const count = lines.filter(({ met }) => met).length;
  const isComplete = count === lines.length && !isFailing;
  const hint = missing.length > 0 ? words.intro : words.allStarted;
  const progress = words.progress(count, lines.length);
  return (
    <section className={PANEL} aria-label={words.title} data-expanded={expanded}>
      <header className="flex items-center justify-between">
        <h2 className="font-semibold min-[900px]:text-larger">{words.title}</h2>
        <span className="sr-only" aria-live="polite">
          {progress}
        </span>
        <Button
          tone="filled"
          className="min-[900px]:hidden"
          aria-expanded={expanded}
          onClick={() => setExpanded(!expanded)}
        >
          {progress} <span aria-hidden>{expanded ? "▾" : "▸"}</span>
        </Button>
      </header>
      {!follows && (
        <p
          className={clsx(
            "min-h-[2.5em] flex-none text-smaller text-mut",
            !isComplete && "max-[900px]:hidden",
          )}
        >
          {isComplete ? words.complete : hint}
        </p>
      )}
      <Lines {...checklist} />
      {!follows && <Controls missing={missing} />}
    </section>
  );
}
