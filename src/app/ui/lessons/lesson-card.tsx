import { Check } from "lucide-react";
import type { ReactNode } from "react";
import { Card } from "../components/card";

interface LessonCardProps {
  readonly description: ReactNode;
  /** The "completed" label, or false if the item is unfinished. */
  readonly done: string | false;
  readonly onOpen: () => void;
  readonly children: ReactNode;
}

/** A list item that opens a lesson or an exercise. */
export const LessonCard = ({ description, done, onOpen, children }: LessonCardProps): ReactNode => (
  <li>
    <Card
      as="button"
      type="button"
      className="grid w-full grid-cols-[1fr_auto] gap-x-2.5 gap-y-0.5 px-3 py-2.5 text-left hover:border-line2"
      onClick={onOpen}
    >
      {children}
      <span className="col-span-full text-[13px] text-mut empty:hidden">{description}</span>
      {done && (
        <span className="inline-flex items-center gap-1 text-[13px] text-good">
          <Check size={13} aria-hidden /> {done}
        </span>
      )}
    </Card>
  </li>
);
