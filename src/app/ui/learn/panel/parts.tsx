/** The parts of the panel's head, body and foot. */
import { clsx } from "clsx";
import type { ComponentProps, ReactNode } from "react";
import { Button } from "../../core/components/button";

type ButtonProps = Omit<ComponentProps<typeof Button>, "tone">;

const FOOT_BUTTON =
  "h-auto min-h-[2.4em] rounded-em-md text-smaller/tight phone:min-h-11 present:min-h-[2em]";

export const QuietButton = ({ className, ...rest }: ButtonProps): ReactNode => (
  <Button
    tone="plain"
    className={clsx(FOOT_BUTTON, "px-[0.5em] font-semibold text-ink first:-ml-[0.5em]", className)}
    {...rest}
  />
);

/** A screen has one. The next screen's takes its place, so it ignores the second click of a double click. */
export const MainButton = ({ className, onClick, ...rest }: ButtonProps): ReactNode => (
  <Button
    tone="primary"
    className={clsx(FOOT_BUTTON, "order-1 ml-auto px-[0.9em] py-1 whitespace-normal", className)}
    onClick={(event) => (event.detail > 1 ? event.preventDefault() : onClick?.(event))}
    {...rest}
  />
);

/** A line of text above the foot's buttons. */
export const FootNote = ({ className, ...rest }: ComponentProps<"p">): ReactNode => (
  <p className={clsx("basis-full pb-1 text-smaller phone:pb-0", className)} {...rest} />
);

interface SectionProps extends ComponentProps<"section"> {
  readonly label: ReactNode;
}

/** A part of the body below a small label, such as "Why". */
export const Section = ({ label, className, children, ...rest }: SectionProps): ReactNode => (
  <section className={clsx("grid grid-cols-1 gap-[0.3em] present:gap-[0.15em]", className)} {...rest}>
    <h3 className="text-smaller/tight font-semibold text-mut">{label}</h3>
    {children}
  </section>
);

/** A hint or a notice in the body. */
export const Notice = ({ className, ...rest }: ComponentProps<"div">): ReactNode => (
  <div
    className={clsx(
      "grid grid-cols-1 gap-2 rounded-em-md border border-line2 px-[0.75em] py-[0.55em] wrap-anywhere",
      "*:[.btn]:justify-self-start",
      className,
    )}
    {...rest}
  />
);

export interface ProgressStep {
  readonly label: string;
  readonly isDone: boolean;
  readonly isCurrent: boolean;
  readonly onSelect: () => void;
}

interface ProgressProps {
  readonly label: string;
  readonly steps: readonly ProgressStep[];
}

/** One bar for each step or task. The current one is thicker. */
export const Progress = ({ label, steps }: ProgressProps): ReactNode => (
  <nav className="lesson-steps -mb-2 flex gap-1 phone:-mt-1 phone:-mb-3" aria-label={label}>
    {steps.map((step, i) => (
      <button
        key={i}
        type="button"
        className="group flex h-6 min-w-0 flex-1 items-center rounded-sm -outline-offset-2"
        data-state={step.isCurrent ? "now" : step.isDone ? "done" : "later"}
        aria-current={step.isCurrent ? "step" : undefined}
        aria-label={step.label}
        title={step.label}
        onClick={step.onSelect}
      >
        <span
          className={clsx(
            "flex-1 rounded-full forced-color-adjust-none group-hover:bg-ink",
            step.isCurrent ? "h-2" : "h-1",
            step.isDone ? "bg-pull" : step.isCurrent ? "bg-mut" : "bg-(--track)",
          )}
        />
      </button>
    ))}
  </nav>
);
