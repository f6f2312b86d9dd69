/** The greeting before the first action: the opening sentence, a hint, and buttons for a first try. */
import type { CSSProperties, ReactNode } from "react";
import { withShortNames } from "../../../i18n/short-names";
import { text } from "../../../i18n/text";
import { momentText } from "../../../i18n/units";
import { attempt, isScalable } from "../../core/actions/requests";
import { scaleBy } from "../../core/actions/scaling";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { Staggered } from "../../core/components/staggered";
import { styleVars } from "../../core/components/style-vars";
import { keepFocusOnStage } from "../../core/hooks/focus";
import { useStateAbove } from "../../core/hooks/use-state-above";
import { useIsOpen, useViewName } from "../../core/navigation/navigation";
import { useBuildProgress } from "../../core/scene/build-progress";
import { listsOf, sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { useBoard } from "../../core/session/board";
import { run } from "../../core/session/session-transport";
import { CourseOffer, useCanOfferCourse } from "./course-offer";

const GreetingText = ({ welcome, hint }: Readonly<Record<"welcome" | "hint", string>>): ReactNode => (
  <>
    <p className="message" style={lengthStyle(welcome)}>
      {welcome}
    </p>
    <p className="more" style={lengthStyle(hint)}>
      {hint}
    </p>
  </>
);

function greetingOf(config: ClusterState["config"]): Readonly<Record<"welcome" | "hint", string>> {
  const { layouts } = text.story;
  if (config.controlPlane === "managed") return layouts.managed;
  if (config.controlPlane === "shared")
    return layouts[config.masters + config.workers === 1 ? "oneMachine" : "shared"];
  return config.cloud ? text.story : layouts.onPremises;
}

/** True before the first action, if the row above the map is free. */
function useOpensAboveMap(): boolean {
  const isUntouched = useCluster(
    ({ clock, twin, config }) =>
      clock.marks.length === 0 && clock.led === undefined && !twin && !config.empty,
  );
  const isMap = useViewName() === "machines";
  const hasDock = useIsOpen("dock");
  const hasStatusAbove = useStateAbove(false);
  return useCanOfferCourse() && isUntouched && isMap && !hasDock && !hasStatusAbove;
}

/** Shown before the first action: describes the cluster and suggests an action. */
function Greeting(): ReactNode {
  const workload = useCluster((state) => {
    const own = listsOf(state).workloads.map((id) => sceneOf(state)?.workloads[id]);
    return own.find((one) => one !== undefined && !one.system && !one.cron);
  });
  const host = useCluster(
    (state) => workload && sceneOf(state)?.pods[workload.pods[1] ?? workload.pods[0] ?? ""]?.node,
  );
  const config = useCluster((state) => state.config);
  const twin = useCluster((state) => state.twin);
  const acted = useCluster((state) => state.clock.marks.length > 0);
  const follows = useCluster((state) => state.clock.led !== undefined);
  const learns = useBoard((state) => state.board !== null);
  const isUnbuilt = useBuildProgress()?.started === 0;
  const isAbove = useOpensAboveMap();
  if (acted) return null;
  if (isUnbuilt) return <GreetingText welcome={text.story.emptyMachines} hint={text.story.startHint} />;
  if (!workload || !host) return <p className="m-0">{text.story.empty}</p>;
  const words = twin ? text.story : greetingOf(config);
  const welcome = twin
    ? text.story.restored(twin.takenAt === undefined ? "" : momentText(twin.takenAt))
    : words.welcome;
  const invitation = text.story.invite(withShortNames(config)(host));
  const greeting = <GreetingText welcome={welcome} hint={words.hint} />;
  // No suggestion when following a class or a lesson.
  if (follows || learns) return greeting;
  return (
    <div ref={keepFocusOnStage} className="welcome">
      <div>
        {isAbove ? (
          <p className="more" style={lengthStyle(words.hint)}>
            {words.hint}
          </p>
        ) : (
          greeting
        )}
      </div>
      <button
        type="button"
        className="btn filled invitation"
        onClick={ignoreDoubleClick(() => attempt(text.menu.powerOff, run({ type: "power-off", host })))}
      >
        {invitation}
      </button>
      {!twin && isScalable(workload.kind) && (
        <Button tone="filled" className="invitation" onClick={ignoreDoubleClick(() => scaleBy(workload, 1))}>
          {text.story.addReplica}
        </Button>
      )}
      {!twin && !isAbove && <CourseOffer tone="primary" />}
    </div>
  );
}

/** Formatting a twin's date is slow, so it is deferred until the machines are drawn. */
export function Welcome(): ReactNode {
  const isTwin = useCluster((state) => state.twin !== null);
  return isTwin ? (
    <Staggered>
      <Greeting />
    </Staggered>
  ) : (
    <Greeting />
  );
}

/** Passes the text length to CSS, which sizes the font to fit one line (see `.caption`). */
export const lengthStyle = (words: string): CSSProperties => styleVars({ "--letters": words.length });

/** The opening sentence and the way into the course, above the map. */
export function Opening(): ReactNode {
  const config = useCluster((state) => state.config);
  return (
    useOpensAboveMap() && (
      <div ref={keepFocusOnStage} className="opening">
        <p>{greetingOf(config).welcome}</p>
        <CourseOffer tone="primary" />
      </div>
    )
  );
}
