/** The column that lists the decks, and edits a personal one beside its live slide. */
import { clsx } from "clsx";
import { useEffect, useMemo, useRef, useState, type ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { deckEditorMessages } from "../../../i18n/deck-editor";
import { persistenceMessages } from "../../../i18n/persistence";
import { text } from "../../../i18n/text";
import { attempt } from "../../core/actions/requests";
import { Button, CloseButton } from "../../core/components/button";
import { useRestoreFocus } from "../../core/hooks/focus";
import { useMedia } from "../../core/hooks/use-media";
import { closeLayer, openLayer, useLayer } from "../../core/navigation/navigation";
import type { SensitiveContent } from "../../core/persistence/sensitive-content";
import { listedDeck, useDeckList, type Deck } from "../deck/deck-list";
import { keepAsSlide } from "../deck/commands";
import { loadDeck, storedDeck, useDeck } from "../deck/deck-store";
import { duplicateDeck, undoEdit, useUndoable } from "../deck/own-decks";
import { isPreviewPending, presentDeck } from "../deck/presentation";
import type { Presentation } from "../deck/presentation-reducer";
import { usePresentation } from "../deck/presentation-store";
import { downloadDeck, sensitiveContentOf } from "../deck/sharing";
import { addLectureToDeckList, LECTURES } from "../lecture/open";
import { DeckButtons, DeckChoice, openDeckFiles } from "./deck-buttons";
import { editedDeck, editSlideAt, useEditedPart } from "./edited-part";
import { SlideEditor } from "./slide-editor";
import { SlideList } from "./slide-list";

/** The list, the editor and the stage do not fit side by side, so one of them is shown at a time. */
const NARROW = "(width < 1000px)";
const PANES = ["slides", "text", "stage"] as const;
const BUTTONS = "flex flex-none flex-wrap gap-1.5 px-2.5";
const WARNING = "flex-none px-2.5 pt-1.5 font-semibold text-(--bad-text)";

function UndoNote(): ReactNode {
  const words = deckEditorMessages();
  const last = useUndoable(({ edits }) => edits.at(-1));
  const button = useRef<HTMLButtonElement>(null);
  // The button that had the focus was removed with its row.
  useEffect(() => {
    if (last && document.activeElement === document.body) button.current?.focus();
  }, [last]);
  return (
    <div className="flex flex-none items-center justify-between gap-2 px-2.5 not-empty:pt-1.5" role="status">
      {last && (
        <>
          <span className="line-clamp-2">{words[last.kind](last.title)}</span>
          <Button ref={button} onClick={() => attempt(words.undo, undoEdit())}>
            {words.undo}
          </Button>
        </>
      )}
    </div>
  );
}

function Warnings({ deck }: { readonly deck: Deck }): ReactNode {
  const words = deckEditorMessages();
  const { inside, readable } = persistenceMessages();
  const storageError = useDeck((state) => state.storageError);
  const [sensitive, setSensitive] = useState<readonly SensitiveContent[]>([]);
  useEffect(() => {
    let isCurrent = true;
    void sensitiveContentOf(deck).then((found) => isCurrent && setSensitive(found));
    return () => void (isCurrent = false);
  }, [deck]);
  return (
    <>
      {storageError !== null && (
        <p className={WARNING} role="alert">
          {deckMessages().notStored}. {storageError}
        </p>
      )}
      {sensitive.length > 0 && (
        <p className={WARNING} role="alert">
          {words.beforeSharing} {sensitive.map((what) => inside[what]).join(" ")} {readable}
        </p>
      )}
    </>
  );
}

function useDroppedFile(): void {
  const { file, assets } = useLayer("deck") ?? {};
  useEffect(() => {
    if (!file && !assets) return;
    openLayer({ name: "deck" });
    openDeckFiles({ file, assets });
  }, [file, assets]);
}

/** Edits the slide that the stage has moved to, unless the editor has moved the stage, or the user is typing. */
function followStage({ shown }: Presentation, before: Presentation): void {
  const isTyping = document.activeElement?.closest("[data-deck-editor]");
  if (shown?.id !== before.shown?.id && !isPreviewPending() && !isTyping) editShownSlide();
}

function editShownSlide(): void {
  const shownId = usePresentation.getState().shown?.id;
  const index = editedDeck().slides.findIndex(({ id }) => id === shownId);
  if (index >= 0 && useEditedPart.getState().slideId !== shownId) editSlideAt(index);
}

async function keepAndEdit(): Promise<void> {
  await keepAsSlide();
  editSlideAt(editedDeck().slides.length - 1);
}

function MainButtons({ deck }: { readonly deck: Deck }): ReactNode {
  const words = deckEditorMessages();
  const isEmpty = deck.slides.length === 0;
  return (
    <div className={clsx(BUTTONS, "py-1.5")}>
      <Button
        tone="primary"
        disabled={isEmpty}
        onClick={() => attempt(deckMessages().present, presentDeck())}
      >
        {deckMessages().present}
      </Button>
      {deck.kind === "own" ? (
        <Button onClick={() => attempt(text.top.keepMoment, keepAndEdit())}>{text.top.keepMoment}</Button>
      ) : (
        <Button onClick={() => attempt(words.add, duplicateDeck(deck))}>{words.add}</Button>
      )}
      <Button
        disabled={deck.text === ""}
        title={words.downloadHint}
        onClick={() => attempt(words.download, downloadDeck(deck))}
      >
        {words.download}
      </Button>
      <Button disabled={isEmpty} onClick={() => openLayer({ name: "export" })}>
        {words.export}
      </Button>
    </div>
  );
}

export function DeckPanel(): ReactNode {
  const words = deckEditorMessages();
  const isLoaded = useDeck((state) => state.isLoaded);
  const listed = useDeckList(listedDeck);
  const deck = useMemo(() => editedDeck(listed), [listed]);
  const isNarrow = useMedia(NARROW);
  const [pane, setPane] = useState<(typeof PANES)[number]>("slides");
  const shows = (name: typeof pane): boolean => !isNarrow || pane === name;
  const panel = useRef<HTMLElement>(null);
  useRestoreFocus();
  useDroppedFile();
  useEffect(() => {
    editShownSlide();
    return usePresentation.subscribe(followStage);
  }, []);
  useEffect(() => {
    panel.current?.focus();
    void loadDeck();
    // The button that copies a lecture reports a failed load. One at a time keeps their order.
    void (async () => {
      for (const lecture of LECTURES) await addLectureToDeckList(lecture).catch(() => undefined);
    })();
  }, []);
  return (
    <section
      ref={panel}
      className={clsx(
        "z-panel flex min-h-0 flex-none flex-col overflow-auto bg-bg2 text-sm outline-none",
        "border-line",
        isNarrow ? "order-first w-full border-b" : "w-[min(50%,900px)] border-l",
        isNarrow && pane !== "stage" && "absolute inset-0",
      )}
      aria-labelledby="deck-title"
      tabIndex={-1}
      data-deck={deck.kind === "own" ? "own" : "opened"}
      data-covers={(isNarrow && pane !== "stage") || undefined}
    >
      <header className="flex flex-none items-center gap-2.5 px-2.5 py-1.5">
        <h2 id="deck-title" className="text-md font-semibold">
          {words.kinds.own}
        </h2>
        <DeckChoice />
        <CloseButton small label={words.close} onClick={() => closeLayer("deck")} />
      </header>
      {isNarrow && (
        <div className={clsx(BUTTONS, "pb-1.5")}>
          {PANES.map((name) => (
            <Button key={name} className="flex-1" aria-pressed={pane === name} onClick={() => setPane(name)}>
              {words.panes[name]}
            </Button>
          ))}
        </div>
      )}
      {shows("slides") && (
        <div className={clsx(BUTTONS, "pb-1.5")}>
          <DeckButtons deck={deck} />
        </div>
      )}
      <div className="flex min-h-40 flex-1 border-y border-line" hidden={isNarrow && pane === "stage"}>
        <div
          className={clsx(
            "flex flex-col",
            isNarrow ? "w-full" : "w-[max(220px,30%)] flex-none border-r border-line",
          )}
          hidden={!shows("slides")}
        >
          <SlideList deck={deck} onChosen={() => setPane("text")} />
        </div>
        <div className="flex min-w-0 flex-1 flex-col" hidden={!shows("text")}>
          {deck.kind !== "own" || storedDeck(deck.id) ? (
            <SlideEditor deck={deck} />
          ) : (
            isLoaded && <p className="p-3 text-mut">{words.empty}</p>
          )}
        </div>
      </div>
      <UndoNote />
      <Warnings deck={deck} />
      {shows("slides") && <MainButtons deck={deck} />}
    </section>
  );
}
