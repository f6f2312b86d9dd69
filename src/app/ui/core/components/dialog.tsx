/** Radix dialogs with the app's frame. A dialog is open while it is mounted. */
import { clsx } from "clsx";
import { Dialog } from "radix-ui";
import type { ComponentProps, CSSProperties, ReactNode } from "react";
import { text } from "../../../i18n/text";
import { useRestoreFocus } from "../hooks/focus";
import { CloseButton } from "./button";
import { FloatingCard } from "./card";

export const DIALOG_OVERLAY = "fixed inset-0 z-dialog bg-bg/60";

interface DialogProps extends ComponentProps<typeof Dialog.Content> {
  readonly title: string;
  readonly onClose: () => void;
}

interface ModalDialogProps extends DialogProps {
  /** Makes the dialog a question, which has its own buttons instead of a close button. */
  readonly question?: string;
  /** Controls between the title and the close button. */
  readonly tools?: ReactNode;
}

/** A centred dialog above an overlay. The caller sets its size and vertical position. */
export function ModalDialog(props: ModalDialogProps): ReactNode {
  const { title, onClose, question, tools, className, children, ...rest } = props;
  useRestoreFocus();
  return (
    <Dialog.Root open onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Overlay className={DIALOG_OVERLAY} />
        <FloatingCard
          as={Dialog.Content}
          className={clsx("fixed inset-x-0 z-dialog mx-auto max-w-[94%] overflow-auto", className)}
          {...(question === undefined && { "aria-describedby": undefined })}
          {...rest}
        >
          <div className="flex items-start">
            <Dialog.Title className="mr-auto text-xl font-semibold">{title}</Dialog.Title>
            {tools}
            {question === undefined && <CloseButton label={text.help.close} onClick={onClose} data-close />}
          </div>
          {question !== undefined && <Dialog.Description className="text-mut">{question}</Dialog.Description>}
          {children}
        </FloatingCard>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** Centres a panel below a button, or above one in the window's lower half, and keeps it within the window. */
const beside = ({ x, width, top, bottom }: DOMRect): CSSProperties => ({
  left: `clamp(8px, ${x + width / 2}px - 200px, 100vw - 408px)`,
  ...(top < innerHeight / 2 ? { top: bottom + 8 } : { top: "auto", bottom: innerHeight - top + 8 }),
});

/** A small dialog at `anchor`, or else below the top bar. It is not modal, so the cluster stays visible. */
export function PanelDialog({
  title,
  onClose,
  anchor,
  children,
}: DialogProps & { readonly anchor?: DOMRect | undefined }): ReactNode {
  useRestoreFocus();
  return (
    <Dialog.Root open modal={false} onOpenChange={onClose}>
      <Dialog.Portal>
        <FloatingCard
          as={Dialog.Content}
          className={clsx(
            "fixed top-[calc(3.6*var(--bar-font))] left-2 z-dialog",
            "max-h-[80vh] w-[min(400px,100vw-16px)] overflow-auto p-4",
          )}
          style={anchor && beside(anchor)}
          aria-describedby={undefined}
          // The menu or palette that opened the dialog restores its own focus as it closes.
          onFocusOutside={(event: Event) => event.preventDefault()}
        >
          <Dialog.Title className="mb-3 text-md font-semibold">{title}</Dialog.Title>
          {children}
          <CloseButton className="absolute top-3 right-3" label={text.help.close} onClick={onClose} />
        </FloatingCard>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
