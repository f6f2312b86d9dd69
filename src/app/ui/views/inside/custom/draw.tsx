/** Inside view of the user's controller: watch, cache, queue, and the calls of its `reconcile`. */
import { useContext, type ReactNode } from "react";
import { NameChip } from "../../../core/components/chip";
import type { CaptionText } from "../../../../i18n/captions";
import { insideMessages } from "../../../../i18n/inside";
import type {
  ControllerStatus,
  CustomPicture,
  ReconcileBrief,
} from "../../../../../scene/inside/custom-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { QueueState } from "../controller/boxes";
import type { Drawing } from "../drawing";
import { RoundChips } from "../lists";
import { Loop } from "../loop";
import { formsOf } from "../picture";
import { StationBox, StationContext } from "../station";
import { CallsBox, type CallsProps } from "./calls";
import "./custom.css";
import { callStationsOf, firstReadOf, problemCaption, triggerStationsOf } from "./stations";

const FORMS = formsOf(56, 26);

function labelOf({ outcome, writes, method, hasFailedCall }: ReconcileBrief): string {
  const { outcomes, wrote, failedCall } = insideMessages().custom;
  if (outcome === "running") return outcomes.running;
  if (outcome !== "returned") return `✕ ${outcomes[outcome]}`;
  if (writes > 0) return wrote(method, writes);
  return hasFailedCall ? failedCall : outcomes.returned;
}

function watchLabel({ stale, picture: { reconcile } }: InsideView<CustomPicture>): string {
  const { custom, controller } = insideMessages();
  if (stale) return custom.behind(stale.missed);
  if (!reconcile) return controller.stations.watch.term;
  const { change, isInitial } = reconcile;
  if (isInitial) return custom.firstList;
  return change ? controller.watched(`${change.kind} ${change.name}`, change.type) : custom.noChange;
}

function CustomLoop({ view, calls }: CallsProps): ReactNode {
  const { custom, controller } = insideMessages();
  const { reconcile, replicas, rounds } = view.picture;
  const { current } = useContext(StationContext);
  const write = calls.findLast((call) => call.request && call === (current ?? call));
  const chips = rounds.map((round) => ({
    ...round,
    label: replicas > 1 ? `${round.pod.split("-").at(-1)}: ${labelOf(round)}` : labelOf(round),
  }));
  return (
    <>
      <Loop
        view={view}
        forms={FORMS}
        className="custom-loop"
        path={["queue", calls[0]?.id ?? ""]}
        watch={{ station: "watch", label: watchLabel(view), isCut: view.stale !== undefined }}
        write={{ station: write?.id ?? "", label: write?.request }}
      >
        <StationBox id="copy">
          {reconcile?.cached.map(({ kind, count }) => (
            <code key={kind}>{firstReadOf(kind, reconcile) ?? `${kind}: ${count}`}</code>
          ))}
        </StationBox>

        <StationBox id="queue">
          {reconcile && <NameChip title={reconcile.key}>{reconcile.key}</NameChip>}
          {reconcile && reconcile.retries > 0 && <small>{controller.attempt(reconcile.retries + 1)}</small>}
          <QueueState {...view.picture} />
        </StationBox>

        <CallsBox view={view} calls={calls} />
      </Loop>
      {chips.length > 0 && (
        <RoundChips view={view} title={custom.runs} rounds={chips} maxChips={replicas > 1 ? 2 : 3} />
      )}
    </>
  );
}

function statusCaption({ state, problem, podStatus }: ControllerStatus): CaptionText | undefined {
  // A throw does not end the container, so it cannot explain a crash.
  if (problem && (problem.type !== "throw" || state === "running")) return problemCaption(problem);
  if (state === "running") return undefined;
  const caption = insideMessages().custom.states[state];
  return podStatus === "" || podStatus === "Running"
    ? caption
    : { ...caption, more: `${podStatus}: ${caption.more}` };
}

export function drawCustom(view: InsideView<CustomPicture>): Drawing {
  const { reconcile, status, rounds, followsNewest } = view.picture;
  const { captions } = insideMessages().custom;
  const calls = reconcile ? callStationsOf(reconcile) : [];
  return {
    stations: [...triggerStationsOf(reconcile, rounds.at(-1)?.id !== view.round?.id), ...calls],
    idle: captions.idle(status?.kinds[0] ?? ""),
    warning: (status && statusCaption(status)) ?? (followsNewest ? captions.manyWrites : undefined),
    picture: <CustomLoop view={view} calls={calls} />,
  };
}
