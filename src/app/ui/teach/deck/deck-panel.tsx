/** The panel that lists a deck, and edits the user's own. */
import { useEffect, useRef, type ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { persistenceMessages } from "../../../i18n/persistence";
import { text } from "../../../i18n/text";
import { attempt, toastError } from "../../core/actions/requests";
import { Button, CloseButton } from "../../core/components/button";
import { usePresentScale } from "../../learn/help/present-scale";
import { useRestoreFocus } from "../../core/hooks/focus";
import { readTextFile } from "../../core/persistence/files";
import { Select } from "../../core/components/field";
import { closeLayer, openLayer, useLayer } from "../../core/navigation/navigation";
import { listDeck, listedDeck, ownMoments, useCatalog } from "./catalog";
import { keepAsSlide, openDeckFile } from "./commands";
import { addMoments, loadDeck, undoEdit, useDeck } from "./deck-store";
import { newMomentId, type DeckMoment } from "./edits";
import { MomentRow } from "./moment-row";
import { presentDeck } from "./presentation";
import { downloadDeck, sensitiveContentOf } from "./sharing";
import "./deck.css";

// The page loads both through one import, which keeps its first chunk small.
export { DeckBar } from "./deck-bar";

const writtenCaptions = (moment: DeckMoment | undefined): number =>
  moment?.plays?.steps?.filter((step) => step.text).length ?? 0;

function UndoNote(): ReactNode {
  const words = deckMessages();
  const last = useDeck(({ undoable }) => undoable.at(-1));
  const edited = useCatalog(() => ownMoments().find(({ id }) => id === last?.moment.id));
  const lost = edited ? writtenCaptions(last?.moment) - writtenCaptions(edited) : 0;
  const button = useRef<HTMLButtonElement>(null);
  // The button that had the focus was removed with its row.
  useEffect(() => {
    if (last && document.activeElement === document.body) button.current?.focus();
  }, [last]);
  return (
    <div className="deck-undo" role="status">
      {last && (
        <>
          <span>
            {words[last.kind](last.moment.title)}
            {lost > 0 && `. ${words.lostCaptions(lost)}`}
          </span>
          <Button ref={button} onClick={() => attempt(words.undo, undoEdit())}>
            {words.undo}
          </Button>
        </>
      )}
    </div>
  );
}

async function openFile(name: string, read: () => Promise<string> | string): Promise<void> {
  try {
    openDeckFile(name, await read());
  } catch (error) {
    toastError(persistenceMessages().notOpened(name), error);
  }
}

function useDroppedFile(): void {
  const file = useLayer("deck")?.file;
  useEffect(() => {
    if (!file) return;
    openLayer({ name: "deck" });
    void openFile(file.name, () => file.content);
  }, [file]);
}

function FileButtons({ moments }: { readonly moments: readonly DeckMoment[] }): ReactNode {
  const words = deckMessages();
  const picker = useRef<HTMLInputElement>(null);
  const sensitive = sensitiveContentOf(moments);
  const canSave = moments.length > 0;
  const { inside, readable } = persistenceMessages();
  return (
    <>
      {sensitive.length > 0 && (
        <p className="deck-warning" role="alert">
          {words.beforeSharing} {sensitive.map((what) => inside[what]).join(" ")} {readable}
        </p>
      )}
      <div className="deck-buttons">
        <Button disabled={!canSave} onClick={() => openLayer({ name: "export" })}>
          {words.export}
        </Button>
        <Button disabled={!canSave} onClick={() => downloadDeck(moments)}>
          {words.download}
        </Button>
        <Button onClick={() => picker.current?.click()}>{words.open}</Button>
        <input
          ref={picker}
          type="file"
          hidden
          onChange={({ target }) => {
            for (const file of target.files ?? [])
              void openFile(file.name, async () => (await readTextFile(file)).content);
            // Allows picking the same file again.
            target.value = "";
          }}
        />
      </div>
    </>
  );
}

function DeckChoice(): ReactNode {
  const words = deckMessages();
  const { decks, listedId } = useCatalog();
  return (
    <Select
      className="flex-none font-sans"
      aria-label={words.choose}
      value={listedId}
      onChange={({ target }) => listDeck(target.value)}
    >
      {Object.values(decks).map(({ id, kind, name }) => (
        <option key={id} value={id}>
          {kind === "own" ? words.own : name}
        </option>
      ))}
    </Select>
  );
}

export function DeckPanel(): ReactNode {
  const words = deckMessages();
  const { isLoaded, storageError } = useDeck();
  const { kind, name, moments } = useCatalog(listedDeck);
  const opened = kind !== "own";
  const panel = useRef<HTMLElement>(null);
  useRestoreFocus();
  useDroppedFile();
  useEffect(() => {
    panel.current?.focus();
    void loadDeck();
  }, []);
  const copy = (): void =>
    attempt(words.add, addMoments(moments.map((moment) => ({ ...moment, id: newMomentId() }))));
  return (
    <section
      ref={panel}
      className="deck-panel"
      style={{ zoom: usePresentScale() }}
      aria-labelledby="deck-title"
      tabIndex={-1}
      data-deck={opened ? "opened" : "own"}
    >
      <header>
        <h2 id="deck-title">{opened ? name : words.own}</h2>
        <CloseButton small label={words.close} onClick={() => closeLayer("deck")} />
      </header>
      <DeckChoice />
      <div className="deck-buttons">
        <Button
          tone="primary"
          disabled={moments.length === 0}
          onClick={() => attempt(words.present, presentDeck())}
        >
          {words.present}
        </Button>
        {opened ? (
          <Button onClick={copy}>{words.add}</Button>
        ) : (
          <Button onClick={() => attempt(text.top.keepMoment, keepAsSlide())}>{text.top.keepMoment}</Button>
        )}
      </div>
      {storageError !== null && (
        <p className="deck-warning" role="alert">
          {words.notStored}. {storageError}
        </p>
      )}
      {isLoaded && moments.length === 0 && <p className="deck-empty">{words.empty}</p>}
      <ol>
        {moments.map((moment, index) => (
          <MomentRow
            key={moment.id}
            {...{ moment, index }}
            isLast={index === moments.length - 1}
            isEditable={!opened}
          />
        ))}
      </ol>
      {!opened && <UndoNote />}
      <FileButtons moments={moments} />
    </section>
  );
}
