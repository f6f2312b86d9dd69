/** The object graph: cards at computed places, over one layer of arrows. */
import { use, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import type { ReactNode } from "react";
import type { CaptionView } from "../../../../scene/model/captions";
import type { Card, ObjectNode, ObjectsView } from "../../../../scene/objects/types";
import { objectsMessages } from "../../../i18n/objects";
import { styleVars } from "../../core/components/style-vars";
import { intoView } from "../../core/hooks/into-view";
import { entityOfMark } from "../../core/navigation/entity-mark";
import { clearSelection } from "../selection/entity";
import { onArrowKey } from "../shared/arrow-keys";
import { FigurePictureContext } from "../shared/figure-picture";
import type { Fit } from "../shared/kit/forms";
import { Frame } from "../shared/kit/frame";
import { useIsOnSlide } from "../shared/on-slide";
import { useBatches } from "../shared/use-batches";
import { Backdrop } from "./backdrop";
import type { Board } from "./board";
import { SQUARE } from "./card-height";
import { cardText, edgeText, headOf, labelTexts } from "./card-text";
import { withChanges, type StepDrawing } from "./changes";
import { CARD_INSET, CHIP, EM } from "./chip-rows";
import { Edges } from "./edges";
import { planOf, type Arrangement, type Medium, type Plan } from "./forms";
import { PlacedObject, type CardItem } from "./object-card";

const SIZES = styleVars({
  "--inset": `${CARD_INSET / EM}em`,
  "--chip-padding": `${CHIP.padding / EM}em`,
  "--chip-gap": `${CHIP.gap / EM}em`,
  "--square": `${SQUARE / EM}em`,
});

const isAbout = ({ about }: CaptionView, { id, mark }: ObjectNode): boolean =>
  about.includes(id) || about.includes(entityOfMark(mark)?.id ?? id);

function narratedCount(card: Card, captions: readonly CaptionView[]): number | undefined {
  const last = captions.findLast((caption) => caption.key.endsWith("-scaled") && isAbout(caption, card));
  return last?.key === "replicaset-scaled" || last?.key === "deployment-scaled"
    ? last.values.before
    : undefined;
}

const nameOf = (card: Card | undefined): string =>
  card?.missing ? cardText(card).join(" ") : card?.folded ? headOf(card) : `${card?.kind} ${card?.shortName}`;

function itemsOf(drawing: StepDrawing, board: Board, captions: readonly CaptionView[]): CardItem[] {
  const cards = new Map(drawing.cards.map((card) => [card.id, card]));
  const { edges } = drawing;
  const outOf = Map.groupBy(edges, ({ from }) => from);
  return [...board.places].flatMap(([id, place]) => {
    const card = cards.get(id);
    if (card === undefined) return [];
    const members: readonly ObjectNode[] = card.folded?.members ?? [card];
    const lit = members.flatMap((one) => (captions.some((caption) => isAbout(caption, one)) ? one.id : []));
    const description = [
      ...(outOf.get(id) ?? []).map((edge) => `${edgeText(edge)} ${nameOf(cards.get(edge.to))}`),
      ...labelTexts(card),
      ...(board.frames.length > 0 ? [`${objectsMessages().namespace} ${card.area}`] : []),
    ].join(", ");
    const earlier = card.was?.summary;
    const countBefore = earlier && "want" in earlier ? earlier.want : narratedCount(card, captions);
    return { card, place, lit, countBefore, description };
  });
}

interface PictureProps {
  readonly drawing: StepDrawing;
  readonly captions: readonly CaptionView[];
  readonly plan: Plan;
  readonly fit: Fit;
  readonly onArranged: (arrangement: Arrangement) => void;
}

function Picture({ drawing, captions, plan, fit, onArranged }: PictureProps): ReactNode {
  const arrangement = useMemo(() => plan.arrange(fit), [plan, fit]);
  useLayoutEffect(() => onArranged(arrangement), [onArranged, arrangement]);
  const { board, top } = arrangement;
  const items = useBatches(useMemo(() => itemsOf(drawing, board, captions), [drawing, board, captions]));
  const ref = useRef<HTMLDivElement>(null);
  const followed = fit.form.startsWith("long") && items.find(({ lit }) => lit.length > 0)?.card.id;
  useEffect(() => {
    if (followed) intoView(ref.current?.querySelector("button[data-lit]"));
  }, [followed]);
  return (
    <div ref={ref} className="objects-board" style={{ top: `${top / EM}em`, height: `${board.h / EM}em` }}>
      <Backdrop board={board} />
      <Edges edges={drawing.edges} items={items} font={fit.font} />
      {items.map((item) => (
        <PlacedObject key={item.card.id} {...item} />
      ))}
    </div>
  );
}

/** Derives each plan from the arrangement that was last displayed. */
function createPlanner(): {
  readonly plan: (drawing: StepDrawing, medium: Medium) => Plan;
  readonly remember: (arrangement: Arrangement) => void;
} {
  let last: Arrangement | undefined;
  return {
    plan: (drawing, medium) => planOf(drawing, medium, last),
    remember: (arrangement) => void (last = arrangement),
  };
}

interface GraphProps {
  readonly view: ObjectsView;
  /** The view at a slide's step before. */
  readonly before: ObjectsView | undefined;
  readonly captions: readonly CaptionView[];
}

export function Graph({ view, before, captions }: GraphProps): ReactNode {
  const isFigure = use(FigurePictureContext) !== null;
  const medium = useIsOnSlide() ? "slide" : isFigure ? "figure" : "app";
  const [planner] = useState(createPlanner);
  const drawing = useMemo(() => withChanges(view, before), [view, before]);
  const plan = useMemo(() => planner.plan(drawing, medium), [planner, drawing, medium]);
  return (
    <Frame
      forms={plan.forms}
      className="objects"
      style={SIZES}
      role="group"
      aria-label={objectsMessages().graph(view.namespace)}
      onClick={({ target }) => target instanceof Element && target.matches(".objects") && clearSelection()}
      onKeyDownCapture={onArrowKey}
    >
      {(fit) => (
        <Picture drawing={drawing} captions={captions} plan={plan} fit={fit} onArranged={planner.remember} />
      )}
    </Frame>
  );
}
