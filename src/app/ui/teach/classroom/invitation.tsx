/** The invitation for the projector: the class's QR code, and its URL and code in large type. */
import { clsx } from "clsx";
import { Dialog } from "radix-ui";
import type { ReactNode } from "react";
import type { ClassOffer } from "../../../../shared/contracts/class-offer";
import { startNewClass, useClassRun } from "../../core/session/class-run";
import { useFittedText } from "../../core/hooks/use-fitted-text";
import { Button } from "../../core/components/button";
import { Cross } from "../../core/components/glyphs";
import { QrCode } from "../../core/components/qr-code";
import { attendance, bringBack, invite, useTeaching } from "./teaching";
import { classroomMessages } from "./messages";

/** Omits the key, and the parts of a URL that browsers add themselves. */
const shortAddress = (address: string): string => new URL(address).origin.replace(/^http:\/\//, "");

/** After a rehearsal, or before a lecture is repeated. */
function NewClassButton(): ReactNode {
  const { sharesSecrets } = useClassRun();
  const { newClass, newClassHint } = classroomMessages();
  return (
    (attendance.hasVotes || sharesSecrets === true) && (
      <Button title={newClassHint} onClick={startNewClass}>
        {newClass}
      </Button>
    )
  );
}

/** As large as fits on one line. */
function Address({ typed }: { readonly typed: string }): ReactNode {
  const box = useFittedText(typed, 12);
  return (
    <div ref={box} translate="no" className="mono text-fitted/[1.35] font-semibold whitespace-nowrap">
      {typed}
    </div>
  );
}

export function Invitation({ address, code }: Pick<ClassOffer, "address" | "code">): ReactNode {
  const { follow, alone } = useTeaching();
  const { join, browser, close, there, bringBack: back, code: codeLabel } = classroomMessages();
  const typed = shortAddress(address);
  return (
    <Dialog.Root open onOpenChange={invite}>
      <Dialog.Portal>
        <Dialog.Content
          className={clsx(
            "fixed inset-0 z-dialog grid grid-cols-1 grid-rows-[auto_minmax(0,1fr)_auto_auto_auto]",
            "justify-items-center gap-[2vh]",
            "bg-bg px-[4vw] py-[3vh] text-center text-panel md:text-projected",
          )}
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            // Focus the dialog itself, since no button is the default.
            event.preventDefault();
            (event.currentTarget as HTMLElement | null)?.focus();
          }}
        >
          <Dialog.Title className="text-largest/[1.2] font-semibold tracking-[-0.02em]">{join}</Dialog.Title>
          <QrCode text={address} />

          <div className="w-full text-largest">
            <div className="text-huge">
              <Address typed={typed} />
            </div>
          </div>
          <p className="text-huge/[1.1]">
            <span className="text-mut">{codeLabel}</span>{" "}
            <b translate="no" className="mono font-semibold whitespace-nowrap">
              {code}
            </b>
          </p>
          <p className="flex flex-wrap items-center justify-center gap-x-[3vw] ">
            <span role="status">{there(follow, alone)}</span>
            <span className="text-mut">{browser}</span>
            {alone > 0 && <Button onClick={bringBack}>{back}</Button>}
            <NewClassButton />
          </p>
          <Dialog.Close asChild>
            <Button tone="plain" icon label={close} className="absolute top-[2vh] right-[2vh] size-11">
              <Cross size={20} />
            </Button>
          </Dialog.Close>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
