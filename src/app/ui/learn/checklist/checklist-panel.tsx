/** The checklist beside a cluster that started empty. Narrow screens show only its first open line until expanded. */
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
import "./checklist.css";

function Lines({ lines, cause }: ChecklistView): ReactNode {
  const words = checklistMessages();
  const current = lines.findIndex(({ met }) => !met);
  return (
    <ol>
      {lines.map(({ goal, met }, index) => (
        <li key={goal} data-goal={index + 1} data-met={met} aria-current={index === current && "step"}>
          <svg viewBox="0 0 16 16" role="img" aria-label={met ? words.met : words.open}>
            {met ? <path d="M2.5 8.5 6 12l7.5-8" /> : <circle cx="8" cy="8" r="6" />}
          </svg>
          {words.goals[goal]}
          {index === current && <p data-cause={cause?.key ?? ""}>{cause && reasonText(cause)}</p>}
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
    <footer>
      <p>{next && (isRunning || present) && nextStartText(next)}</p>
      <Button
        tone="filled"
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
    <section
      className="checklist"
      aria-label={words.title}
      data-expanded={expanded}
      data-complete={isComplete}
    >
      <header>
        <h2>{words.title}</h2>
        <span className="sr-only" aria-live="polite">
          {progress}
        </span>
        <Button tone="filled" aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
          {progress} <span aria-hidden>{expanded ? "▾" : "▸"}</span>
        </Button>
      </header>
      {!follows && <p>{isComplete ? words.complete : hint}</p>}
      <Lines {...checklist} />
      {!follows && <Controls missing={missing} />}
    </section>
  );
}
