/** Tells the teacher what the class lacks, above the slide and its hidden bars. */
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

function Notice({ name, children }: { readonly name: string; readonly children: ReactNode }): ReactNode {
  const [isClosed, setClosed] = useState(false);
  if (isClosed) return null;
  return createPortal(
    <div className="class-notice" role="alert" data-class-notice={name}>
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
