/** Inside view of the kubelet's loop: desired pods, sync steps, running pods and status report. */
import type { ReactNode } from "react";
import type { KubeletPicture } from "../../../../scene/inside/kubelet-types";
import type { InsideView } from "../../../../scene/inside/types";
import { insideMessages } from "../../../i18n/inside";
import type { Drawing } from "../drawing";
import { RoundChips } from "../lists";
import { Loop, stalledWatchLabel } from "../loop";
import { Arrow } from "../station";
import { SyncStepsBox, StatusReportBox, RunningPodsBox, DesiredPodsBox, type KubeletProps } from "./boxes";
import "./kubelet.css";
import { stationsOf } from "./stations";

function KubeletLoop({ view }: KubeletProps): ReactNode {
  const { kubelet: words, controller } = insideMessages();
  const { stale, host } = view;
  const { sync, rounds, lease } = view.picture;
  return (
    <>
      <Loop
        watch={{
          station: "should",
          label: stale ? stalledWatchLabel(view) : words.watch(host),
          isCut: stale !== undefined,
        }}
        write={{
          station: "report",
          label: sync?.report.state === "deleted" ? "PATCH status, DELETE" : "PATCH status",
          isCut: lease?.isLate === true,
        }}
      >
        <DesiredPodsBox view={view} />
        <Arrow to={sync?.steps[0]?.id ?? "runs"} />
        <SyncStepsBox view={view} />
        <Arrow to={sync?.steps[1]?.id ?? "runs"} />
        <RunningPodsBox view={view} />
        <Arrow to="report" />
        <StatusReportBox view={view} />
      </Loop>
      <RoundChips
        view={view}
        title={controller.rounds}
        rounds={rounds.map((round) => ({ ...round, label: `${round.name}: ${words.reasons[round.why]}` }))}
      />
    </>
  );
}

export function drawKubelet(view: InsideView<KubeletPicture>): Drawing {
  const { idle, runtimeDown, leaseOverdue } = insideMessages().kubelet;
  const { sync, isRuntimeDown, lease } = view.picture;
  const stations = stationsOf(sync);
  const failure = stations.findLast(({ state }) => state === "failed")?.caption;
  return {
    stations,
    idle,
    warning: isRuntimeDown ? runtimeDown : (failure ?? (lease?.isLate ? leaseOverdue(lease.age) : undefined)),
    picture: <KubeletLoop view={view} />,
  };
}
