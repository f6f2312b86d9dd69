/** Asks the teacher, once in a class, whether it may receive their own secret values. */
import type { ReactNode } from "react";
import { Button, ButtonRow } from "../../core/components/button";
import { ModalDialog } from "../../core/components/dialog";
import { shareSecrets } from "../../core/session/class-run";
import { classroomMessages } from "./messages";

const refuse = (): void => shareSecrets(false);

export function SecretQuestion(): ReactNode {
  const { title, question, ifRefused, no, yes } = classroomMessages().secrets;
  return (
    <ModalDialog
      title={title}
      question={question}
      onClose={refuse}
      className="top-[12vh] grid max-h-[80dvh] w-[560px] gap-3 p-5"
      // The dialog may open while the teacher types. Those keys must not reach the page's shortcuts.
      onKeyDown={(event) => event.stopPropagation()}
    >
      <p className="text-mut">{ifRefused}</p>
      <ButtonRow>
        <Button onClick={refuse}>{no}</Button>
        <Button tone="primary" onClick={() => shareSecrets(true)}>
          {yes}
        </Button>
      </ButtonRow>
    </ModalDialog>
  );
}
