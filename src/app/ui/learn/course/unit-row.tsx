/** A unit of the course, with a button for each of its parts. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { courseMessages } from "../../../i18n/course";
import { learningMessages } from "../../../i18n/learning";
import { keyOfPart, type Part, type Unit } from "../../../lessons/units/units";
import { openPart, titleOfPart } from "../units/open-part";
import { lessonMessages } from "../lessons/messages";
import type { PartState } from "./part-states";
import { PartButton, UnitHeading } from "../units/row-parts";

/** The unit's title, and a column for each kind of part. */
export const COLUMNS = "grid grid-cols-2 gap-2 px-2 md:grid-cols-5 xl:grid-cols-[1.6fr_repeat(5,1fr)]";

function statusOf({ unit, kind, count, all, isBegun, isDone }: PartState): ReactNode {
  const words = courseMessages();
  const { minutes } = lessonMessages();
  const { countOf, tasksPassed } = learningMessages();
  switch (kind) {
    case "article":
      return isDone ? words.read : minutes(unit.minutes);
    case "lessons":
      return countOf(count, all);
    case "lab":
      return isBegun ? tasksPassed(count, all) : minutes(unit.lab?.minutes ?? 0);
    case "incidents":
      return words.solved(isDone ? String(count) : countOf(count, all));
    case "review":
      if (all === 0) return words.review.noGuesses;
      return (
        <>
          {words.review.understood(count)}{" "}
          {count < all && <b className="block font-semibold text-bad">{words.review.open(all - count)}</b>}
        </>
      );
  }
}

const PLACES: Readonly<Record<Part["kind"], string>> = {
  article: "md:-col-start-6",
  lessons: "md:-col-start-5",
  lab: "md:-col-start-4",
  incidents: "md:-col-start-3",
  review: "md:-col-start-2",
};

interface Props {
  readonly unit: Unit;
  readonly states: readonly PartState[];
  readonly next: Part | undefined;
}

export function UnitRow({ unit, states, next }: Props): ReactNode {
  const note = states.every(({ isDone }) => isDone) && (
    <b className="font-semibold text-good">{courseMessages().review.complete}</b>
  );
  return (
    <li className="rounded-lg bg-zone py-2" data-unit={unit.id}>
      <div className={clsx(COLUMNS, "xl:min-h-19")} role="group" aria-labelledby={`unit-${unit.id}`}>
        <UnitHeading unit={unit} note={note} />
        {states.map((state) => (
          <PartButton
            key={state.kind}
            kind={state.kind}
            isDone={state.isDone}
            isNext={keyOfPart(state) === (next && keyOfPart(next))}
            // The columns stay in place in a unit without a lab.
            className={clsx(PLACES[state.kind], "max-md:last:even:col-span-2")}
            title={titleOfPart(state)}
            data-action={state.kind === "review" ? "review" : undefined}
            onClick={() => openPart(state)}
          >
            {statusOf(state)}
          </PartButton>
        ))}
      </div>
    </li>
  );
}
