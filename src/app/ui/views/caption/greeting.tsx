/** The caption before the first action: describes the cluster, and offers the course. */
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { momentText } from "../../../i18n/units";
import { Staggered } from "../../core/components/staggered";
import { keepFocusOnStage } from "../../core/hooks/focus";
import { useBuildProgress } from "../../core/scene/build-progress";
import { listsOf, sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { useBoard } from "../../core/session/board";
import { FittedLines } from "../shared/fitted-lines";
import { CourseOffer } from "./course-offer";

/** @param isGuided a lesson or a teacher says what to do */
function greetingOf(config: ClusterState["config"], isGuided: boolean): string {
  const { layouts, welcome, hint, invitation } = text.story;
  const layout =
    config.controlPlane === "managed"
      ? layouts.managed
      : config.controlPlane === "shared"
        ? layouts[config.masters + config.workers === 1 ? "oneMachine" : "shared"]
        : config.cloud
          ? { welcome, hint: isGuided ? hint : invitation }
          : layouts.onPremises;
  return `${layout.welcome} ${layout.hint}`;
}

function hasOwnPod(state: ClusterState): boolean {
  const scene = sceneOf(state);
  return listsOf(state).workloads.some((id) => {
    const workload = scene?.workloads[id];
    return workload && !workload.system && !workload.cron && workload.pods.length > 0;
  });
}

function Greeting(): ReactNode {
  const isInUse = useCluster(hasOwnPod);
  const config = useCluster((state) => state.config);
  const twin = useCluster((state) => state.twin);
  const acted = useCluster((state) => state.clock.marks.length > 0);
  const follows = useCluster((state) => state.clock.led !== undefined);
  const isGuided = useBoard((state) => state.board !== null) || follows;
  const isUnbuilt = useBuildProgress()?.started === 0;
  if (acted) return null;
  const { emptyMachines, empty, restored } = text.story;
  const sentence = isUnbuilt
    ? emptyMachines
    : !isInUse
      ? empty
      : twin
        ? restored(twin.takenAt === undefined ? "" : momentText(twin.takenAt))
        : greetingOf(config, isGuided);
  return (
    <>
      <FittedLines caption={{ sentence, more: "" }}>
        <p className="message font-normal">{sentence}</p>
      </FittedLines>
      {isInUse && !isGuided && !twin && !config.empty && (
        <span ref={keepFocusOnStage} className="contents">
          <CourseOffer tone="primary" />
        </span>
      )}
    </>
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
