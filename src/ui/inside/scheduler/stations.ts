/** The four stations of a scheduling attempt, each with its caption. */
import type { AttemptView } from "../../../scene/inside/scheduler-types";
import { insideWords } from "../../i18n/inside";
import type { Station } from "../drawing";

type Outcome = Pick<Station, "state" | "said">;

function filtered({ feasibleCount, nodeCount, dropped }: AttemptView): Outcome {
  const { said } = insideWords().scheduler;
  const isMastersOnly =
    dropped.length > 0 && dropped.every(({ reason }) => reason === "control-plane:NoSchedule");
  const hint = dropped.some(({ short }) => short) ? "requests" : isMastersOnly ? "masters" : "other";
  return { state: "done", said: said.filter(feasibleCount, nodeCount, said.hints[hint]) };
}

function scored({ feasibleCount, chosen, decisive }: AttemptView): Outcome {
  const { said, scores } = insideWords().scheduler;
  if (feasibleCount < 2) return { state: "skipped" };
  return {
    state: "done",
    said: decisive === undefined ? said.tie(chosen) : said.wins(chosen, scores[decisive]?.[1] ?? decisive),
  };
}

function bound({ binding, preemption, pod, chosen, error }: AttemptView, isBroken: boolean): Outcome {
  const { scheduler, controller } = insideWords();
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
  const { stations, said } = insideWords().scheduler;
  const station = (id: keyof typeof stations, of: (one: AttemptView) => Outcome): Station => ({
    id,
    ...stations[id],
    ...(attempt ? of(attempt) : { state: "ahead" }),
  });
  return [
    station("queue", ({ pod, number }) => ({ state: "done", said: said.queue(pod, number) })),
    station("filter", filtered),
    station("score", scored),
    station("bind", (one) => bound(one, isBroken)),
  ];
}
