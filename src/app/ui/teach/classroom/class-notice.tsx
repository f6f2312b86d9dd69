/** Tells the teacher what the class lacks, above the slide and its hidden bars. */
import { clsx } from "clsx";
import { hostedPageEntered } from "../../core/settings/hosted-page";
import { useState, type ReactNode } from "react";
import { createPortal } from "react-dom";
import { HostedPageField } from "../../core/components/hosted-page-field";
import { Button } from "../../core/components/button";
import { Cross } from "../../core/components/glyphs";
import { useSlide } from "../../core/session/slide";
import { useUi } from "../../core/settings/ui-store";
import { leadFromHere, useChannelStatus } from "./class-channels";
import { classroomMessages } from "./messages";
import { areLinksTemporary } from "./teaching";

const NOTICE = clsx(
  "fixed inset-x-0 top-0 z-dialog flex items-center justify-center gap-[0.8em] border-b border-gold",
  "bg-acting px-[0.8em] text-reading",
);

/** A notice that addresses only the teacher would cover the slide's title, so it appears with the controls. */
const WITH_CONTROLS = "opacity-0 focus-within:opacity-100 in-data-shows-controls:opacity-100";

function Notice({ name, children }: { readonly name: string; readonly children: ReactNode }): ReactNode {
  const [isClosed, setClosed] = useState(false);
  if (isClosed) return null;
  return createPortal(
    <div className={clsx(NOTICE, name === "links" && WITH_CONTROLS)} role="alert" data-class-notice={name}>
      {children}
      <Button tone="plain" icon label={classroomMessages().close} onClick={() => setClosed(true)}>
        <Cross size={16} />
      </Button>
    </div>,
    document.body,
  );
}

export function ClassNotice(): ReactNode {
  const { connected, elsewhere, taking } = useChannelStatus();
  const isProjected = useUi((state) => state.present);
  const linksEnd = useSlide(({ slide }) => areLinksTemporary(slide));
  const words = classroomMessages();
  if (elsewhere && !taking && isProjected)
    return (
      <Notice key="elsewhere" name="elsewhere">
        <p>{words.elsewhere}</p>
        <Button onClick={leadFromHere}>{words.lead}</Button>
      </Notice>
    );
  if (!connected && !elsewhere)
    return (
      <Notice key="unconnected" name="unconnected">
        <p>
          <b>{words.unconnected}</b> {words.unconnectedHint}
        </p>
      </Notice>
    );
  return (
    linksEnd && (
      <Notice key="links" name="links">
        <p>{words.linksEnd}</p>
        <HostedPageField isInline onEnter={hostedPageEntered} />
      </Notice>
    )
  );
}
