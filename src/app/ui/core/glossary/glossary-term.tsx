/** A glossary term that opens its definition in a popover. */
import { Popover } from "radix-ui";
import { useId, useState, type ReactNode } from "react";
import { FloatingCard } from "../components/card";
import { InlineIcon } from "../components/component-icon";
import type { Glossary, Word } from "../../../i18n/en/glossary";
import { text } from "../../../i18n/text";
import { componentOf } from "./entity-terms";
import { LessonLink } from "./lesson-link";
import "../theme/glossary.css";

interface Props {
  readonly glossary: Glossary;
  readonly word: Word;
  /** The term as it appears in the text. */
  readonly children: string;
  /** Called when the popover opens or closes. */
  readonly onDefinitionToggle?: ((isOpen: boolean) => void) | undefined;
}

/** Distance between the term and its popover. */
const GAP = 6;

/** Captions are at the bottom edge, so the popover opens above and must clear all their lines. */
function gapFor(word: HTMLElement): number {
  const caption = word.closest(".caption");
  return caption ? word.getBoundingClientRect().top - caption.getBoundingClientRect().top + GAP : GAP;
}

export function GlossaryTermButton({ glossary, word, children, onDefinitionToggle }: Props): ReactNode {
  const id = useId();
  const [{ gap, byMouse }, setTrigger] = useState({ gap: GAP, byMouse: false });
  const { name, text: definition } = glossary[word];
  return (
    <Popover.Root {...(onDefinitionToggle ? { onOpenChange: onDefinitionToggle } : {})}>
      {/* Keeps a following full stop on the same line. */}
      <span className="whitespace-nowrap">
        <Popover.Trigger
          className="glossary-term"
          data-word={word}
          onClick={({ currentTarget, detail }) =>
            setTrigger({ gap: gapFor(currentTarget), byMouse: detail > 0 })
          }
        >
          {children}
        </Popover.Trigger>
      </span>
      <Popover.Portal>
        <FloatingCard
          as={Popover.Content}
          className="glossary-definition"
          aria-labelledby={`${id}name`}
          aria-describedby={`${id}says`}
          align="start"
          sideOffset={gap}
          collisionPadding={10}
          // Focus the popover, so screen readers start with the definition and not the link.
          onOpenAutoFocus={(event) => {
            event.preventDefault();
            if (event.target instanceof HTMLElement) event.target.focus();
          }}
          // After a mouse click, do not focus the term: Space must still toggle playback.
          onCloseAutoFocus={(event) => byMouse && event.preventDefault()}
        >
          <b id={`${id}name`} className="font-semibold">
            <InlineIcon name={componentOf(word)} />
            {name}
          </b>
          <p id={`${id}says`}>{definition}</p>
          <LessonLink word={word} name={name} />
          <Popover.Close className="sr-only">{text.help.close}</Popover.Close>
        </FloatingCard>
      </Popover.Portal>
    </Popover.Root>
  );
}
