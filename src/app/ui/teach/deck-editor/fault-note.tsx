/** Marks a faulty slide in the list, and names the cause. */
import { CircleAlert, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import { deckEditorMessages } from "../../../i18n/deck-editor";
import { Button } from "../../core/components/button";
import { acceptStart, withSource } from "../deck/continuations";
import type { Deck, DeckSlide } from "../deck/deck-list";
import { editDeck } from "../deck/own-decks";
import { changeText, type SlideFault } from "./slide-faults";

export function FaultMarker({ isError }: { readonly isError: boolean }): ReactNode {
  const words = deckEditorMessages();
  const Icon = isError ? CircleAlert : TriangleAlert;
  return (
    <Icon
      role="img"
      aria-label={isError ? words.hasErrors : words.hasWarnings}
      size={14}
      className={isError ? "mt-0.5 flex-none text-bad" : "mt-0.5 flex-none text-gold"}
    />
  );
}

interface Props {
  readonly deck: Deck;
  readonly slide: DeckSlide;
  readonly fault: SlideFault;
  /** The editor lists the messages of its slide, where they do not move the list with each keystroke. */
  readonly isCurrent: boolean;
}

export function FaultNote({ deck, slide, fault: { change, message }, isCurrent }: Props): ReactNode {
  const words = deckEditorMessages().start;
  const { continues, problems } = slide.written;
  const source = problems.length === 0 ? deck.slides[continues?.index ?? -1] : undefined;
  if (isCurrent && !change) return null;
  const cause = change ? changeText(change) : source && words.continues(source.title);
  const returnTo = (title: string): void =>
    void editDeck(deck.id, (text) => withSource(text, deck.slides.indexOf(slide), title));
  return (
    <div className="grid gap-1 pr-1.5 pb-1 pl-7 text-xs wrap-anywhere">
      {cause && <p>{cause}</p>}
      {message && !isCurrent && <p className="text-(--bad-text) first-letter:uppercase">{message}</p>}
      {change?.kind === "replaced" && (
        <div className="flex flex-wrap gap-1">
          {change.canReturn && <Button onClick={() => returnTo(change.before)}>{words.restore}</Button>}
          <Button onClick={() => acceptStart(deck, slide)}>{words.accept}</Button>
        </div>
      )}
    </div>
  );
}
