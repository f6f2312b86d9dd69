/** A unit's row of the course with only the assigned parts, and below them each lesson and incident. */
import { clsx } from "clsx";
import { Circle, CircleCheck } from "lucide-react";
import type { ReactNode } from "react";
import { courseMessages } from "../../../i18n/course";
import { learningMessages } from "../../../i18n/learning";
import { findLecture } from "../../../lessons/units/lectures";
import { assignmentsOfUnit, type Unit } from "../../../lessons/units/units";
import { useProgress } from "../../core/progress/progress-store";
import { articleLink } from "../units/article-link";
import { titleOfPart } from "../units/open-part";
import { PartButton, UnitHeading } from "../units/row-parts";
import { lessonMessages } from "../lessons/messages";
import { nextTask, type Task } from "./homework-parts";

/** The homework stays open beside the article. */
function ArticleButton({ unit }: { readonly unit: Unit }): ReactNode {
  const words = courseMessages();
  const isRead = useProgress(({ read }) => read.includes(unit.id));
  const lecture = findLecture(unit.id);
  if (!lecture) return null;
  return (
    <PartButton
      kind="article"
      isDone={isRead}
      isNext={false}
      title={titleOfPart({ unit, kind: "article" })}
      onClick={() => window.open(articleLink(lecture), "_blank", "noopener")}
    >
      {isRead ? words.read : `${lessonMessages().minutes(unit.minutes)}, ${words.notInResult}`}
    </PartButton>
  );
}

interface TasksProps {
  readonly tasks: readonly Task[];
  /** Of the whole homework. */
  readonly next: Task | undefined;
}

function KindButton({ kind, tasks, next }: TasksProps & Pick<Task, "kind">): ReactNode {
  const progress = useProgress();
  const all = tasks.filter((task) => task.kind === kind);
  const [first] = all;
  if (!first) return null;
  const doneCount = all.filter(({ isDone }) => isDone).length;
  const count = learningMessages().countOf(doneCount, all.length);
  const statuses = {
    lessons: count,
    lab: all.length > 1 ? count : first.status,
    incidents: courseMessages().solved(count),
  };
  const target = nextTask(all, progress) ?? first;
  return (
    <PartButton
      kind={kind}
      isDone={doneCount === all.length}
      isNext={next === target}
      title={target.title}
      onClick={target.open}
    >
      {statuses[kind]}
    </PartButton>
  );
}

function TaskButton({ task }: { readonly task: Task }): ReactNode {
  const { kind, id, title, status, isDone, open } = task;
  const Icon = isDone ? CircleCheck : Circle;
  return (
    <button
      type="button"
      className={clsx(
        "flex min-h-9 w-full cursor-pointer items-baseline gap-2 rounded-md px-2 py-1.5 text-left",
        "hover:bg-card max-sm:py-2.5",
      )}
      data-assigned-lab={kind === "lab" ? id : undefined}
      data-assigned-incident={kind === "incidents" ? id : undefined}
      onClick={open}
    >
      <Icon
        size={16}
        className={clsx("flex-none translate-y-0.75", isDone ? "text-good" : "text-mut")}
        aria-hidden
      />
      <span className="min-w-0 font-medium wrap-anywhere">{title}</span>{" "}
      <span
        className={clsx("ml-auto max-w-1/2 flex-none text-right text-md", isDone ? "text-good" : "text-mut")}
      >
        {status}
      </span>
    </button>
  );
}

interface Props extends TasksProps {
  /** Undefined for the items that belong to no unit. */
  readonly unit: Unit | undefined;
  readonly items: readonly string[];
}

export function HomeworkRow({ unit, items, tasks, next }: Props): ReactNode {
  const isWhole = unit && assignmentsOfUnit(unit).some((all) => all.every((item) => items.includes(item)));
  return (
    <li className="grid grid-cols-1 gap-2 rounded-lg bg-zone p-2" data-unit={unit?.id}>
      <div className="grid grid-cols-2 gap-2 md:grid-cols-4 xl:min-h-19 xl:grid-cols-[1.6fr_repeat(4,1fr)]">
        {unit ? (
          <UnitHeading unit={unit} />
        ) : (
          <h3 className="col-span-full self-center px-2 py-1 text-xl/7 font-semibold xl:col-span-1">
            {courseMessages().homework.others}
          </h3>
        )}
        {isWhole && <ArticleButton unit={unit} />}
        {(["lessons", "lab", "incidents"] as const).map((kind) => (
          <KindButton key={kind} kind={kind} tasks={tasks} next={next} />
        ))}
      </div>
      <ol className="gap-x-6 *:break-inside-avoid md:columns-2 xl:columns-3" data-lessons>
        {tasks.map((task) => (
          <li key={`${task.item} ${task.id}`}>
            <TaskButton task={task} />
          </li>
        ))}
      </ol>
    </li>
  );
}
