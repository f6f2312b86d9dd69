/** The objects that the controller manages, and how they compare with the exercise's goal. */
import { clsx } from "clsx";
import { useCallback, type ReactNode } from "react";
import { Chip } from "../../core/components/chip";
import { MIRROR_LABELS, SCHEDULER_NAME } from "../../../../engine/controller-tests/exercises";
import { editorMessages } from "../../../i18n/controller-editor";
import type { ControllerGoal, ManagedObject, ObjectGroup } from "../../../worker/protocol/protocol";
import type { ExerciseChoice } from "../../core/navigation/layers";
import { send } from "../../core/session/session-transport";
import { useQuery } from "../../core/scene/use-query";

const GOALS: Readonly<Record<ExerciseChoice, ControllerGoal>> = {
  site: { type: "site" },
  scheduler: { type: "scheduler", schedulerName: SCHEDULER_NAME },
  mirror: { type: "mirror", labels: MIRROR_LABELS },
  own: { type: "none" },
};

function ObjectTag({ object }: { readonly object: ManagedObject }): ReactNode {
  const { name, status, detail, problem } = object;
  const notes = [detail, problem ? editorMessages().result.problems[problem] : status].filter(Boolean);
  return (
    <Chip as="li" className={clsx("wrap-anywhere", problem && "border! border-dashed border-bad!")}>
      <code>{name}</code>{" "}
      {notes.length > 0 && <span className={clsx(!problem && "text-mut")}>{notes.join(" · ")}</span>}
    </Chip>
  );
}

function Group({ group }: { readonly group: ObjectGroup }): ReactNode {
  const messages = editorMessages().result;
  const { type, subject, count, goal, objects, unlistedObjects } = group;
  return (
    <div
      className={clsx(
        "rounded-em-sm border-l-4 bg-card2 px-[0.6em] pt-[0.25em] pb-[0.35em] [--control:var(--card)]",
        goal ? (goal.isMet ? "border-good" : "border-bad") : "border-line2",
      )}
      data-goal-met={goal?.isMet}
    >
      <b className={clsx("wrap-anywhere", goal && (goal.isMet ? "text-good" : "text-bad"))}>
        {goal && (
          <span role="img" aria-label={goal.isMet ? messages.met : messages.notMet}>
            {goal.isMet ? "✓ " : "✗ "}
          </span>
        )}
        {messages.counts[type](count, subject)}
        {goal && `, ${messages.wanted(goal.wanted)}`}
      </b>
      <ul className="flex flex-wrap gap-x-[0.3em] gap-y-[0.2em] text-smaller">
        {objects.map((object) => (
          <ObjectTag key={object.name} object={object} />
        ))}
        {unlistedObjects > 0 && (
          <li className="px-[0.35em] py-px text-mut">{messages.more(unlistedObjects)}</li>
        )}
      </ul>
    </div>
  );
}

export function ManagedObjects({ exercise }: { readonly exercise: ExerciseChoice }): ReactNode {
  const result = useQuery(
    useCallback((at?: number) => send({ t: "controller-result", goal: GOALS[exercise], at }), [exercise]),
  );
  if (result === undefined || result instanceof Error) return null;
  const messages = editorMessages().result;
  const { groups, unlistedGroups } = result;
  const isMet = groups[0]?.goal?.isMet;
  return (
    <div
      className="grid max-h-[24vh] gap-[0.3em] overflow-auto"
      role="group"
      aria-label={messages.label}
      tabIndex={0}
    >
      {groups.map((group) => (
        <Group key={`${group.type} ${group.subject}`} group={group} />
      ))}
      {groups.length === 0 && <p>{messages.empty}</p>}
      {unlistedGroups > 0 && <p>{messages.more(unlistedGroups)}</p>}
      {/* The counts change too often to be announced. */}
      <span className="sr-only" role="status">
        {isMet !== undefined && (isMet ? messages.met : messages.notMet)}
      </span>
    </div>
  );
}
