/** Opens the round that produced a caption. */
import type { ReactNode } from "react";
import type { CaptionView } from "../../../worker/protocol/protocol";
import { openInside, placeOfCaption } from "../../core/actions/inside-actions";
import { Button } from "../../core/components/button";
import { text } from "../../../i18n/text";

export const HowButton = ({ caption }: { readonly caption: CaptionView }): ReactNode => (
  <Button className="how" onClick={() => openInside(placeOfCaption(caption))}>
    {text.story.how}
  </Button>
);
