/** The invitation for the projector: the class's URL in large type and as a QR code. */
import { Dialog } from "radix-ui";
import { useMemo } from "react";
import type { ReactNode } from "react";
import { styleVars } from "../components/style-vars";
import { encode } from "uqr";
import { Button } from "../components/button";
import { Cross } from "../components/glyphs";
import { bringBack, invite, useTeaching } from "./teaching";
import { classroomMessages } from "./messages";

/** Dark on white with a margin in every theme, as scanners need. */
function QrCode({ text }: { readonly text: string }): ReactNode {
  const { size, path } = useMemo(() => {
    const { data, size } = encode(text, { ecc: "M", border: 3 });
    const path = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : "")));
    return { size, path: path.join("") };
  }, [text]);
  return (
    <svg className="qr-code" viewBox={`0 0 ${size} ${size}`} shapeRendering="crispEdges" aria-hidden>
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}

/** Omits the parts of a URL that browsers add themselves. */
const shortAddress = (address: string): string => address.replace(/^http:\/\//, "").replace(/\/$/, "");

export function Invitation({ address }: { readonly address: string }): ReactNode {
  const { follow, alone } = useTeaching();
  const { join, browser, close, there, bringBack: back } = classroomMessages();
  const typed = shortAddress(address);
  return (
    <Dialog.Root open onOpenChange={invite}>
      <Dialog.Portal>
        <Dialog.Content
          className="invitation-sheet"
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            // Focus the dialog itself, since no button is the default.
            event.preventDefault();
            (event.currentTarget as HTMLElement | null)?.focus();
          }}
        >
          <Dialog.Title>{join}</Dialog.Title>
          <QrCode text={address} />
          <p className="invitation-address" style={styleVars({ "--letters": typed.length })}>
            {typed}
          </p>
          <p className="invitation-there">
            <span role="status">{there(follow, alone)}</span>
            <small>{browser}</small>
          </p>
          {alone > 0 && <Button onClick={bringBack}>{back}</Button>}
          <Dialog.Close asChild>
            <Button tone="plain" icon label={close} className="invitation-close">
              <Cross size={20} />
            </Button>
          </Dialog.Close>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
