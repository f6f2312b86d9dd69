/** A small dialog below the top bar. It is not modal, so the cluster stays visible. */
import { Dialog } from "radix-ui";
import type { ReactNode } from "react";
import { text } from "../../i18n/text";
import { Button } from "../components/button";
import { Cross } from "../components/glyphs";
import { useRestoreFocus } from "../hooks/focus";

interface PanelDialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function PanelDialog({ title, onClose, children }: PanelDialogProps): ReactNode {
  useRestoreFocus();
  return (
    <Dialog.Root open modal={false} onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Content
          className="panel panel-dialog"
          aria-describedby={undefined}
          // The menu or palette that opened the dialog restores its own focus as it closes.
          onFocusOutside={(event) => event.preventDefault()}
        >
          <Dialog.Title className="mb-3 text-[15px] font-semibold">{title}</Dialog.Title>
          {children}
          <Button
            tone="plain"
            icon
            className="absolute top-3 right-3"
            label={text.help.close}
            onClick={onClose}
          >
            <Cross />
          </Button>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
