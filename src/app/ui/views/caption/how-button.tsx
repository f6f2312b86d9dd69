/** Opens the picture that explains a row of the story's list, if there is one. */
import type { ReactNode } from "react";
import type { CaptionView } from "../../../worker/protocol/protocol";
import { openInside } from "../../core/actions/inside-actions";
import { Button } from "../../core/components/button";
import { text } from "../../../i18n/text";
import { currentScene } from "../../core/scene/cluster-store";
import { placeOfCaption } from "./caption-place";

export function HowButton({ caption }: { readonly caption: CaptionView }): ReactNode {
  const scene = currentScene();
  const place = scene && placeOfCaption(caption, scene);
  return (
    place && (
      <Button tone="plain" className="h-6 flex-none" onClick={() => openInside(place)}>
        {text.story.how}
      </Button>
    )
  );
}
