/** Finds the move of an injection that has made each fault's cause, among those that only prepare or expose it. */
import { namesComponent, type IncidentObject } from "../../shared/contracts/incidents";
import { deepEqual } from "../../shared/data/deep-equal";
import type { Incident, IncidentPart } from "../lessons/format/incident";
import type { Move } from "../lessons/format/move";
import { moveText } from "../lessons/format/version";
import { withNames, type Names } from "../lessons/judge/check-evaluator";
import type { CauseMove } from "./results";
import { causesOf } from "./score-cause";

export interface InjectedMove extends CauseMove {
  readonly move: Move;
  readonly before: readonly IncidentObject[];
  readonly after: readonly IncidentObject[];
}

const manifestOf = (objects: readonly IncidentObject[], id: string): unknown =>
  objects.find((one) => one.id === id)?.manifest;

/** The last action that has changed the first changed cause, or that names its machine. */
function causeMoveOf(
  part: IncidentPart,
  moves: readonly InjectedMove[],
  names: Names,
): InjectedMove | undefined {
  const actions = moves.filter(({ move }) => move.kind === "typed" || move.kind === "done");
  const [found] = causesOf(part, names).flatMap((cause) => {
    const { object } = cause;
    const isCause = ({ move, before, after }: InjectedMove): boolean =>
      namesComponent(cause)
        ? withNames(moveText(move), names)
            .split(/\s+/)
            .some((word) => object.startsWith(`${word}/`))
        : !deepEqual(manifestOf(before, object), manifestOf(after, object));
    return actions.findLast(isCause) ?? [];
  });
  return found ?? actions.at(-1) ?? moves[0];
}

/** @param moves those of the injection, which begins with the last part's. @returns by part */
export function causeMovesOf(
  { parts }: Incident,
  moves: readonly InjectedMove[],
  names: Names,
): readonly CauseMove[] {
  return parts.map((part, index) => {
    const start = parts.slice(index + 1).flatMap(({ injection }) => injection).length;
    const { from = 0, to = 0 } =
      causeMoveOf(part, moves.slice(start, start + part.injection.length), names) ?? {};
    return { from, to };
  });
}
