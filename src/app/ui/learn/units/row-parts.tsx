/** The heading and the buttons of a unit's row, in the course and in homework. */
import { clsx } from "clsx";
import {
  BookOpen,
  CircleCheck,
  FileCode,
  ListChecks,
  MousePointerClick,
  Siren,
  type LucideIcon,
} from "lucide-react";
import type { ComponentProps, ReactNode } from "react";
import { courseMessages } from "../../../i18n/course";
import type { Part, Unit } from "../../../lessons/units/units";
import { textsOfUnit } from "./unit-texts";

const ICONS: Readonly<Record<Part["kind"], LucideIcon>> = {
  article: BookOpen,
  lessons: MousePointerClick,
  lab: FileCode,
  incidents: Siren,
  review: ListChecks,
};

interface ButtonProps extends ComponentProps<"button"> {
  readonly kind: Part["kind"];
  readonly isDone: boolean;
  readonly isNext: boolean;
}

/** Its children are its status. */
export function PartButton({ kind, isDone, isNext, className, children, ...rest }: ButtonProps): ReactNode {
  const Icon = isDone ? CircleCheck : ICONS[kind];
  return (
    <button
      type="button"
      className={clsx(
        "grid cursor-pointer grid-cols-[auto_1fr] content-center items-center gap-x-2 rounded-lg border-2 bg-card",
        "px-2.5 py-2.5 text-left shadow-(--shadow)",
        isNext ? "border-ink" : "border-transparent hover:border-line2",
        className,
      )}
      aria-current={isNext ? "step" : undefined}
      data-unit-part={kind}
      data-done={isDone}
      {...rest}
    >
      <Icon size={19} className={isDone ? "text-good" : "text-mut"} aria-hidden />
      <strong className="text-lg font-semibold">{courseMessages().kinds[kind]}</strong>{" "}
      <span className={clsx("col-start-2 wrap-anywhere", isDone ? "text-good" : "text-mut")}>
        {children}
        {isDone && <span className="sr-only">, {courseMessages().done}</span>}
      </span>
    </button>
  );
}

interface HeadingProps {
  readonly unit: Unit;
  /** Replaces the unit's description. */
  readonly note?: ReactNode;
}

export function UnitHeading({ unit, note }: HeadingProps): ReactNode {
  const { title, about } = textsOfUnit(unit);
  return (
    <div className="col-span-full self-center px-2 py-1 xl:col-span-1">
      <h3 id={`unit-${unit.id}`} className="flex text-xl/7 font-semibold">
        <span className="w-6 flex-none text-mut">{unit.number}</span> {title}
      </h3>
      <p className="pl-6 text-mut">{note || about}</p>
    </div>
  );
}
