import { clsx } from "clsx";
import { useId, type ReactNode } from "react";
import { Card } from "../../core/components/card";

interface SectionProps {
  readonly title: string;
  readonly className?: string;
  readonly children: ReactNode;
}

/** A titled card of the console. */
export function Section({ title, className, children }: SectionProps): ReactNode {
  const id = useId();
  return (
    <Card
      as="section"
      className={clsx("grid flex-none gap-[0.5em] p-[0.9em] pt-[0.7em]", className)}
      aria-labelledby={id}
    >
      <h2 id={id} className="text-smallest font-semibold tracking-wider text-dim uppercase">
        {title}
      </h2>
      {children}
    </Card>
  );
}
