/** The frame of the course, a review and homework: a scrolling page with a pinned foot, which covers the app. */
import { clsx } from "clsx";
import { ChevronLeft } from "lucide-react";
import { Dialog } from "radix-ui";
import type { ComponentProps, ReactNode } from "react";
import { courseMessages } from "../../../i18n/course";
import { Button, CloseButton } from "../../core/components/button";
import { closeLayer, openLayer } from "../../core/navigation/navigation";

export const closeCourse = (): void => closeLayer("course");
export const showUnits = (): void => openLayer({ name: "course" });

/** A ref for the element with which a page begins. */
export const takeFocus = (element: HTMLElement | null): void => element?.focus({ preventScroll: true });

export const PageButton = ({ className, ...rest }: ComponentProps<typeof Button>): ReactNode => (
  <Button className={clsx("h-auto! min-h-10 px-4! py-1! text-lg! whitespace-normal!", className)} {...rest} />
);

export const BackToUnits = (): ReactNode => (
  <Button tone="plain" className="-ml-2 gap-0.5 pl-1" data-action="to-course" onClick={showUnits}>
    <ChevronLeft size={16} aria-hidden /> {courseMessages().back}
  </Button>
);

interface Props extends Omit<ComponentProps<"div">, "title"> {
  readonly title: string;
  readonly closeLabel?: string;
  /** Beside the title. */
  readonly action?: ReactNode;
  /** Above the title. */
  readonly back?: ReactNode;
  readonly foot?: ReactNode;
  /** For running text. */
  readonly isNarrow?: boolean;
}

export function PageFrame(props: Props): ReactNode {
  const {
    title,
    closeLabel = courseMessages().close,
    action,
    back,
    foot,
    isNarrow,
    children,
    ...rest
  } = props;
  const column = clsx("mx-auto px-3 sm:px-6", isNarrow ? "max-w-190" : "max-w-310");
  return (
    <div className="flex h-full flex-col" {...rest}>
      <div className="min-h-0 flex-1 overflow-y-auto">
        <div
          className={clsx(column, "relative grid grid-cols-1 gap-4 pt-4 pb-10 sm:pt-6 low:gap-2 low:pt-2")}
        >
          <header className="flex flex-wrap items-center gap-x-3 gap-y-2">
            <div className="min-w-0 flex-1">
              {back}
              <Dialog.Title className="text-huge/tight font-bold tracking-tight max-sm:text-xl low:text-xl">
                {title}
              </Dialog.Title>
            </div>
            {action && <div className="grid max-sm:order-last max-sm:w-full sm:max-w-1/2">{action}</div>}
            <CloseButton
              className="size-10! [&_svg]:size-5"
              label={closeLabel}
              data-close
              onClick={closeCourse}
            />
          </header>
          {children}
        </div>
      </div>
      {foot && (
        <footer className="max-h-1/2 flex-none overflow-y-auto border-t border-line bg-bg2 py-3 low:py-1.5">
          <div className={column}>{foot}</div>
        </footer>
      )}
    </div>
  );
}
