/** Renders text with the first occurrence of each glossary term clickable. */
import { Fragment, useMemo, type ComponentType, type ReactNode } from "react";
import type { Pen } from "../components/markdown";
import type { Word } from "../i18n/en/glossary";
import { AskedWord } from "./asked-word";
import { useDictionary, type Dictionary } from "./dictionary";

interface Manner {
  /** Preceding text, whose terms are not marked again. */
  readonly above?: string;
  /** Renders the text between terms. */
  readonly plain?: ComponentType<{ readonly children: string }>;
  /** Called when a definition opens or closes. */
  readonly onAsk?: (asked: boolean) => void;
}

const drawn = (
  { glossary, find }: Dictionary,
  text: string,
  met: Set<Word>,
  { plain: Plain = Fragment, onAsk }: Manner = {},
): ReactNode =>
  find(text, met).map((piece, at) =>
    typeof piece === "string" ? (
      <Plain key={at}>{piece}</Plain>
    ) : (
      <AskedWord key={at} glossary={glossary} word={piece.word} onAsk={onAsk}>
        {piece.text}
      </AskedWord>
    ),
  );

/** Returns a factory of renderers, one for each Markdown text. */
export function usePens(): (() => Pen) | undefined {
  const dictionary = useDictionary();
  return useMemo(() => {
    if (dictionary === undefined) return undefined;
    return () => {
      const met = new Set<Word>();
      return (text) => drawn(dictionary, text, met);
    };
  }, [dictionary]);
}

export function Explained({ children, ...manner }: Manner & { readonly children: string }): ReactNode {
  const { plain: Plain = Fragment, above = "" } = manner;
  const dictionary = useDictionary();
  if (dictionary === undefined) return <Plain>{children}</Plain>;
  const met = new Set<Word>();
  dictionary.find(above, met);
  return drawn(dictionary, children, met, manner);
}
