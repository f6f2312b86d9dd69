/** Opens the round that produced a caption. */
import type { ReactNode } from "react";
import type { CaptionView } from "../../worker/protocol/protocol";
import { openInside, placeBehind } from "../actions/inside-actions";
import { Button } from "../components/button";
import { text } from "../i18n/text";

export const How = ({ caption }: { readonly caption: CaptionView }): ReactNode => (
  <Button className="how" onClick={() => openInside(placeBehind(caption))}>
    {text.story.how}
  </Button>
);
