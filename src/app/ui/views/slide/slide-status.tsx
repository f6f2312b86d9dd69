/** The cluster's worst problem, and whether users notice it. A healthy cluster shows nothing. */
import type { ReactNode } from "react";
import { isTrafficFailing } from "../../../../shared/contracts/traffic";
import { deckMessages } from "../../../i18n/deck";
import { statusOf } from "../../../i18n/problems";
import { sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { useProblems } from "../../core/scene/problems";
import { areUsersPodsOff } from "../../core/scene/user-services";
import { useSlide } from "../../core/session/slide";

function areUsersServed(state: ClusterState): boolean {
  const scene = sceneOf(state);
  if (!scene || areUsersPodsOff(scene)) return false;
  const { traffic } = scene;
  return traffic.okShare === 1 && !traffic.hasNoAddress && !isTrafficFailing(traffic);
}

/** The live region exists even while it is empty, so that its first text is announced. */
export function SlideStatus({ isShown }: { readonly isShown: boolean }): ReactNode {
  const { tone, title } = statusOf(useProblems() ?? []);
  const isServing = useCluster(areUsersServed);
  // A step's caption already describes the change that is in progress.
  const isInterrupted = useSlide(({ slide }) => slide?.isInterrupted === true);
  return (
    <div className="slide-status" role="status">
      {isShown && tone !== "good" && (tone !== "busy" || isInterrupted) && (
        <p data-tone={tone}>
          <i className={`dot ${tone}`} />
          {title}
        </p>
      )}
      {isShown && tone === "bad" && isServing && (
        <p data-tone="good">
          <i className="dot" />
          {deckMessages().slide.served}
        </p>
      )}
    </div>
  );
}
