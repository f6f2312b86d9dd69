/** The phone's map as the picture of a slide or figure: fitted into its frame, with the step's arrows. */
import { useMemo, type ReactNode, type RefObject } from "react";
import { firstPart } from "../../../../../shared/text/path";
import { useFlight } from "../../../core/scene/flight";
import { useUi } from "../../../core/settings/ui-store";
import { useApplyHighlight, useHighlight } from "../../selection/use-highlight";
import type { Form } from "../../shared/kit/forms";
import { Frame } from "../../shared/kit/frame";
import { PhoneBeat, PhoneNote } from "./phone-beat";
import { PhoneMap, useColumns } from "./phone-map";
import { requestLinks, stepLinks } from "./step-links";

/** The least width of a column of cards with its gap (em). */
const COLUMN = 10.5;

export function FramedMap({ stage }: { readonly stage: RefObject<HTMLElement | null> }): ReactNode {
  const lit = useHighlight();
  useApplyHighlight(stage, lit);
  const request = useUi((state) => state.explained?.request);
  const traced = useMemo(() => request && requestLinks(request), [request]);
  // The map has the same hosts while the tokens travel as afterwards.
  const flying = useFlight(({ position }) => position?.beat);
  const step = flying ? { captions: [flying], first: undefined } : lit;
  const links = traced ?? (step ? stepLinks(step) : []);
  const { masters, workers } = useColumns();
  const forms: Form[] = [
    { name: "wide", w: COLUMN * Math.max(4, masters + workers) },
    { name: "upright", w: COLUMN * Math.max(2, masters, workers), maxScale: 2 },
  ];
  const ends = links.flatMap(({ from, to }) => [from, to].map(firstPart));
  return (
    <Frame className="phone-map" forms={forms}>
      <PhoneMap mode="framed" outside={["workstation", "users", ...ends]} note={!request && <PhoneNote />} />
      <PhoneBeat request={traced} />
    </Frame>
  );
}
