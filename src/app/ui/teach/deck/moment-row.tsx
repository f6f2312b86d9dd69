/** One moment in the deck panel. */
import { clsx } from "clsx";
import { ArrowDown, ArrowUp, Captions, ListX, NotebookPen, Play, Replace, Trash2 } from "lucide-react";
import { useState, type DragEvent, type ReactNode } from "react";
import type { SlideText } from "../../../../shared/contracts/slides";
import { deckMessages } from "../../../i18n/deck";
import { text } from "../../../i18n/text";
import { attempt, toastError } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { replaceWithDisplayed } from "./commands";
import { deleteMoment, editDeck, editText, replaceMoment } from "./deck-store";
import {
  change,
  hasSteps,
  withoutSteps,
  MAX_NOTES_LENGTH,
  MAX_SENTENCE_LENGTH,
  MAX_TITLE_LENGTH,
  move,
  type DeckMoment,
} from "./edits";
import { showMomentAt } from "./presentation";
import { usePresentation } from "./presentation-store";

/** Characters in a line of a title. Only browsers without `field-sizing` need this estimate. */
const TITLE_COLUMNS = 20;

const DRAG_TYPE = "application/x-kubarium-moment";

interface RowProps {
  readonly moment: DeckMoment;
  readonly index: number;
  readonly isLast: boolean;
  readonly isEditable: boolean;
}

function SentenceFields({ moment }: Pick<RowProps, "moment">): ReactNode {
  const words = deckMessages().sentences;
  const edit = (line: keyof SlideText, value: string): void => {
    const edited = { sentence: "", more: "", ...moment.text, [line]: value.replaceAll("\n", " ") };
    editText(change(moment.id, { text: edited.sentence + edited.more === "" ? undefined : edited }));
  };
  return (["sentence", "more"] as const).map((line) => (
    <textarea
      key={line}
      className="moment-notes"
      aria-label={words[line]}
      placeholder={words[line]}
      value={moment.text?.[line] ?? ""}
      maxLength={MAX_SENTENCE_LENGTH}
      rows={2}
      onChange={({ target }) => edit(line, target.value)}
    />
  ));
}

function Editor({ moment, index, isLast }: RowProps): ReactNode {
  const { id, title, notes } = moment;
  const [showsSentences, setShowsSentences] = useState(false);
  const words = deckMessages();
  const [showsNotes, setShowsNotes] = useState(false);
  const tool = (label: string, icon: ReactNode, onClick: () => unknown, more?: object): ReactNode => (
    <Button tone="plain" icon label={label} onClick={onClick} {...more}>
      {icon}
    </Button>
  );
  const moveTo = (to: number) => (): Promise<void> => editDeck(move(id, to));
  return (
    <>
      <textarea
        className="moment-title"
        aria-label={words.titleOf(index + 1)}
        value={title}
        rows={Math.ceil((title.length + 1) / TITLE_COLUMNS)}
        maxLength={MAX_TITLE_LENGTH}
        onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
        onChange={({ target }) => editText(change(id, { title: target.value.replaceAll("\n", " ") }))}
      />
      <div className="moment-tools">
        {tool(words.up, <ArrowUp size={15} />, moveTo(index - 1), { "aria-disabled": index === 0 })}
        {tool(words.down, <ArrowDown size={15} />, moveTo(index + 1), { "aria-disabled": isLast })}
        {tool(words.sentences.title, <Captions size={15} />, () => setShowsSentences(!showsSentences), {
          "aria-expanded": showsSentences,
          "data-filled": moment.text !== undefined,
        })}
        {tool(words.notes, <NotebookPen size={15} />, () => setShowsNotes(!showsNotes), {
          "aria-expanded": showsNotes,
          "data-filled": notes !== "",
        })}
        {tool(words.replace, <Replace size={15} />, () => attempt(words.replace, replaceWithDisplayed(id)))}
        {hasSteps(moment) &&
          tool(words.removeSteps, <ListX size={15} />, () => replaceMoment(id, withoutSteps(moment)))}
        {tool(words.delete, <Trash2 size={15} />, () => deleteMoment(id))}
      </div>
      {showsSentences && <SentenceFields moment={moment} />}
      {showsNotes && (
        <textarea
          className="moment-notes"
          aria-label={words.notes}
          placeholder={words.notesHint}
          value={notes}
          maxLength={MAX_NOTES_LENGTH}
          rows={4}
          onChange={({ target }) => editText(change(id, { notes: target.value }))}
        />
      )}
    </>
  );
}

export function MomentRow(props: RowProps): ReactNode {
  const { moment, index, isEditable } = props;
  const { id, title, notes, thumbnail, view } = moment;
  const plays = moment.plays !== undefined && hasSteps(moment);
  const words = deckMessages();
  const isShown = usePresentation(({ shown }) => shown?.id === id);
  const [isDropTarget, setDropTarget] = useState(false);
  const onDragOver = (event: DragEvent): void => {
    if (!event.dataTransfer.types.includes(DRAG_TYPE)) return;
    event.preventDefault();
    setDropTarget(true);
  };
  const onDrop = ({ dataTransfer }: DragEvent): void => {
    setDropTarget(false);
    void editDeck(move(dataTransfer.getData(DRAG_TYPE), index));
  };
  const show = (): void =>
    void showMomentAt(index).catch((error: unknown) => toastError(words.notShown(title), error));
  return (
    <li
      data-deck-moment={index}
      data-drop-target={isDropTarget || undefined}
      data-plays={plays || undefined}
      aria-current={isShown}
      {...{ onDragOver, onDrop, onDragLeave: () => setDropTarget(false) }}
    >
      <button
        type="button"
        className="moment-picture"
        aria-label={words.show(index + 1, title)}
        title={plays ? words.playsHint : undefined}
        draggable={isEditable}
        onDragStart={({ dataTransfer }) => dataTransfer.setData(DRAG_TYPE, id)}
        onClick={show}
      >
        {thumbnail ? (
          <img src={thumbnail} alt="" draggable={false} />
        ) : (
          isEditable && text.top.views[view.diagram.view]
        )}
        <b>{index + 1}</b>
        {plays && (
          <Play
            aria-hidden
            className={clsx(
              "absolute top-0 right-0 fill-current text-gold",
              thumbnail || isEditable ? "size-5 rounded-bl-md bg-card2 p-1" : "size-3 p-0.5",
            )}
          />
        )}
      </button>
      {isEditable ? <Editor {...props} /> : <p className="moment-title">{title}</p>}
      {!isEditable && isShown && notes !== "" && <p className="moment-notes">{notes}</p>}
    </li>
  );
}
