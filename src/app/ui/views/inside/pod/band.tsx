/** The headline below a pod's picture. */
import type { ReactNode } from "react";
import { podMessages } from "../../../../i18n/pod";
import type { PodIdentity, PodQuery } from "../../../../../scene/pod/types";
import { Button } from "../../../core/components/button";
import { Message } from "../../../core/components/caption-lines";
import { lookInside } from "../../../core/navigation/inside";
import { getLayer } from "../../../core/navigation/navigation";
import type { Headline } from "./headline";
import type { PodResponse } from "./use-pod";

export const missingHeadline = ({ name, namespace }: PodQuery, response: PodResponse | Error): Headline =>
  response instanceof Error
    ? { sentence: response.message, more: "" }
    : { sentence: podMessages().unknown(name, namespace), more: podMessages().unknownHint };

/** Stays on the same tab. */
function openReplacement({ namespace, name }: PodIdentity): void {
  const place = getLayer("inside")?.place;
  if (place) lookInside({ ...place, pod: { namespace, name } });
}

interface BandProps extends Pick<Headline, "sentence" | "more"> {
  readonly replacement: PodIdentity | undefined;
}

export const Band = ({ sentence, more, replacement }: BandProps): ReactNode => (
  <div className="band">
    <div data-inside-caption>
      <Message letters={sentence.length} aria-live="polite">
        {sentence}
      </Message>
      <p className="more">{more}</p>
    </div>
    {replacement && (
      <Button data-action="open-replacement" onClick={() => openReplacement(replacement)}>
        {podMessages().buttons.replacement}
      </Button>
    )}
  </div>
);
