/** Lists a deck's slides with their planned times, and orders, adds and deletes those of a personal deck. */
import { clsx } from "clsx";
import { ArrowDown, ArrowUp, ListX, Plus, Replace, Trash2 } from "lucide-react";
import { useEffect, useRef, useState, type DragEvent, type KeyboardEvent, type ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { deckEditorMessages } from "../../../i18n/deck-editor";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { listedDeck, type Deck, type DeckSlide } from "../deck/deck-list";
import { removeSteps, replaceWithDisplayed } from "../deck/commands";
import { hasSteps } from "../deck/kept-slide";
import { addSlide, deleteSlide, reorderSlide, unusedTitle } from "../deck/own-decks";
import { leaveDeck } from "../deck/presentation";
import { usePresentation } from "../deck/presentation-store";
import { loadMoment } from "../deck/slide-moments";
import { minutesOf } from "../deck/speaker-cue";
import { editSlideAt, useEditedPart } from "./edited-part";
import { FaultMarker, FaultNote } from "./fault-note";
import { showSlideAt } from "./slide-editor";
import { useFaults, type SlideFault } from "./slide-faults";
import { SlideThumbnail } from "./slide-thumbnail";

const DRAG_TYPE = "application/x-kubarium-moment";
const ROW_BUTTON = "flex w-full cursor-pointer gap-1.5 rounded-md p-1.5 text-left -outline-offset-2";
const CURRENT = "aria-[current=true]:bg-card2 aria-[current=true]:shadow-[inset_3px_0_var(--gold)]";

interface ListProps {
  readonly deck: Deck;
  /** Called when the user has chosen a slide to edit. */
  readonly onChosen: () => void;
}

interface RowProps extends ListProps {
  readonly slide: DeckSlide;
  readonly index: number;
  /** The minutes that are planned before this slide. */
  readonly start: number;
  readonly fault: SlideFault | undefined;
}

/** True for a kept slide that has steps, which only its session records. */
function useHasKeptSteps(slide: DeckSlide): boolean {
  const [withSteps, setWithSteps] = useState<string>();
  const { session } = slide.presented;
  useEffect(() => {
    if (session === undefined) return;
    loadMoment(slide).then(
      (moment) => setWithSteps(hasSteps(moment) ? session : undefined),
      // The slide reports a session that cannot be read.
      () => undefined,
    );
  }, [slide, session]);
  return session !== undefined && withSteps === session;
}

function Tools({ deck, slide, index, plays }: RowProps & { readonly plays: boolean }): ReactNode {
  const words = deckEditorMessages();
  const tool = (label: string, Icon: typeof Trash2, run: () => Promise<void>, isOff = false): ReactNode => (
    <Button
      tone="plain"
      icon
      small
      className="aria-disabled:opacity-40"
      label={label}
      aria-disabled={isOff}
      onClick={() => isOff || attempt(label, run())}
    >
      <Icon size={14} />
    </Button>
  );
  const moveTo = (to: number) => (): Promise<void> => reorderSlide(deck.id, slide.id, to);
  const remove = async (): Promise<void> => {
    const isShown = usePresentation.getState().shown?.id === slide.id;
    await deleteSlide(deck.id, slide.id);
    const { length } = listedDeck().slides;
    if (isShown) await (length > 0 ? showSlideAt(Math.min(index, length - 1)) : leaveDeck());
  };
  return (
    <>
      {slide.written.session !== undefined &&
        tool(words.replace, Replace, () => replaceWithDisplayed(deck.id, slide))}
      {plays && tool(words.removeSteps, ListX, () => removeSteps(deck.id, slide))}
      {tool(words.up, ArrowUp, moveTo(index - 1), index === 0)}
      {tool(words.down, ArrowDown, moveTo(index + 1), index === deck.slides.length - 1)}
      {tool(words.delete, Trash2, remove)}
    </>
  );
}

function SlideRow(props: RowProps): ReactNode {
  const { deck, slide, index, start, fault, onChosen } = props;
  const { id, title, minutes } = slide;
  const words = deckEditorMessages();
  const isEditable = deck.kind === "own";
  const isCurrent = useEditedPart(({ slideId }) => slideId === id);
  const plays = useHasKeptSteps(slide);
  const [isDropTarget, setDropTarget] = useState(false);
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isCurrent) row.current?.scrollIntoView({ block: "nearest" });
  }, [isCurrent]);
  const onDragOver = (event: DragEvent): void => {
    if (!event.dataTransfer.types.includes(DRAG_TYPE)) return;
    event.preventDefault();
    setDropTarget(true);
  };
  const onDrop = ({ dataTransfer }: DragEvent): void => {
    setDropTarget(false);
    void reorderSlide(deck.id, dataTransfer.getData(DRAG_TYPE), index);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!isEditable || !event.altKey || !["ArrowUp", "ArrowDown"].includes(event.key)) return;
    event.preventDefault();
    void reorderSlide(deck.id, id, index + (event.key === "ArrowUp" ? -1 : 1));
  };
  const choose = (): void => {
    editSlideAt(index);
    onChosen();
    void showSlideAt(index);
  };
  return (
    <li
      ref={row}
      className={clsx(
        "rounded-md",
        CURRENT,
        isDropTarget && "outline-2 -outline-offset-2 outline-gold outline-dashed",
      )}
      data-deck-moment={index}
      data-plays={plays || undefined}
      aria-current={isCurrent}
      draggable={isEditable}
      onDragStart={({ dataTransfer }) => dataTransfer.setData(DRAG_TYPE, id)}
      onDragOver={onDragOver}
      onDrop={onDrop}
      onDragLeave={() => setDropTarget(false)}
    >
      <button
        type="button"
        className={clsx(ROW_BUTTON, "pb-0")}
        aria-keyshortcuts={isEditable ? "Alt+ArrowUp Alt+ArrowDown" : undefined}
        onClick={choose}
        onKeyDown={onKeyDown}
      >
        <span className="min-w-4 flex-none text-right text-mut tabular-nums">{index + 1}</span>{" "}
        <span className="line-clamp-3 min-h-6 min-w-0 flex-1 font-medium wrap-anywhere">{title}</span>
        {fault && <FaultMarker isError={fault.isError} />}
        <SlideThumbnail slide={slide} />
      </button>
      {fault && <FaultNote deck={deck} slide={slide} fault={fault} isCurrent={isCurrent} />}
      <div className="flex flex-wrap items-center justify-end pr-1 pb-0.5 pl-7">
        <span className="flex-1 text-xs whitespace-nowrap text-mut">
          {slide.isSkipped
            ? deckMessages().skipped
            : minutes !== undefined && words.planned(start, start + minutes)}
        </span>
        {isEditable && <Tools {...props} plays={plays} />}
      </div>
    </li>
  );
}

export function SlideList({ deck, onChosen }: ListProps): ReactNode {
  const words = deckEditorMessages();
  const { slides } = deck;
  const faults = useFaults(deck);
  const isInFrontMatter = useEditedPart(({ index }) => index < 0);
  const add = async (starter: string): Promise<void> => {
    // `cluster: from TITLE` must be able to tell the slides apart.
    const titles = slides.map(({ title }) => title);
    const text = starter.replace(/^## (.*)/, (_, title: string) => `## ${unusedTitle(title, titles)}`);
    const index = useEditedPart.getState().index + 1;
    await addSlide(deck.id, { text, attachments: {} }, index);
    if (listedDeck().id !== deck.id) return;
    editSlideAt(index);
    onChosen();
    await showSlideAt(index);
  };
  return (
    <>
      <p className="flex min-h-9 flex-none items-center border-b border-line px-2.5 font-semibold">
        {words.total(slides.length, minutesOf(slides))}
      </p>
      <div className="relative min-h-16 flex-1 overflow-auto p-1">
        {deck.text !== "" && (
          <button
            type="button"
            className={clsx(ROW_BUTTON, CURRENT, "justify-between pl-7 text-mut")}
            aria-current={isInFrontMatter}
            onClick={() => {
              editSlideAt(-1);
              onChosen();
            }}
          >
            {words.editor.frontMatter}
            {deck.problems.length > 0 && <FaultMarker isError />}
          </button>
        )}
        <ol>
          {slides.map((slide, index) => (
            <SlideRow
              key={slide.id}
              deck={deck}
              slide={slide}
              index={index}
              fault={faults[index]}
              onChosen={onChosen}
              start={minutesOf(slides.slice(0, index))}
            />
          ))}
        </ol>
      </div>
      {deck.kind === "own" && (
        <div className="flex flex-none flex-wrap gap-1 border-t border-line p-1">
          {(["text", "cluster"] as const).map((kind) => (
            <Button
              key={kind}
              className="flex-auto gap-0.5 px-1"
              label={words.addSlide[kind]}
              onClick={() => attempt(words.addSlide[kind], add(words.starter[kind]))}
            >
              <Plus aria-hidden size={13} />
              {words.slideKinds[kind]}
            </Button>
          ))}
        </div>
      )}
    </>
  );
}
