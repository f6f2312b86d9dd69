/** The four stations of a scheduling attempt, each with its caption. */
import type { AttemptView } from "../../../scene/inside/scheduler-types";
import { insideMessages } from "../../../i18n/inside";
import type { Station } from "../drawing";

type StationStatus = Pick<Station, "state" | "said">;

function filterStatus({ feasibleCount, nodeCount, dropped }: AttemptView): StationStatus {
  const { said } = insideMessages().scheduler;
  const isMastersOnly =
    dropped.length > 0 && dropped.every(({ reason }) => reason === "control-plane:NoSchedule");
  const hint = dropped.some(({ short }) => short) ? "requests" : isMastersOnly ? "masters" : "other";
  return { state: "done", said: said.filter(feasibleCount, nodeCount, said.hints[hint]) };
}

function scoreStatus({ feasibleCount, chosen, decisive }: AttemptView): StationStatus {
  const { said, scores } = insideMessages().scheduler;
  if (feasibleCount < 2) return { state: "skipped" };
  return {
    state: "done",
    said: decisive === undefined ? said.tie(chosen) : said.wins(chosen, scores[decisive]?.[1] ?? decisive),
  };
}

function bindStatus(
  { binding, preemption, pod, chosen, error }: AttemptView,
  isBroken: boolean,
): StationStatus {
  const { scheduler, controller } = insideMessages();
  const { said } = scheduler;
  if (preemption) {
    const { node, victims } = preemption;
    return { state: "done", said: said.preempts(node, victims.length, victims.slice(0, 3).join(", ")) };
  }
  if (binding === undefined) return { state: "failed", said: said.waits(pod) };
  if (binding === "written") return { state: "done", said: said.written(chosen) };
  if (binding === "failed") return { state: "failed", said: said.failed(error) };
  return isBroken
    ? { state: "failed", said: controller.said.broken }
    : { state: "waiting", said: said[binding] };
}

export function stationsOf(attempt: AttemptView | undefined, isBroken: boolean): Station[] {
  const { stations, said } = insideMessages().scheduler;
  const station = (id: keyof typeof stations, of: (one: AttemptView) => StationStatus): Station => ({
    id,
    ...stations[id],
    ...(attempt ? of(attempt) : { state: "ahead" }),
  });
  return [
    station("queue", ({ pod, number }) => ({ state: "done", said: said.queue(pod, number) })),
    station("filter", filterStatus),
    station("score", scoreStatus),
    station("bind", (one) => bindStatus(one, isBroken)),
  ];
}
