import { useCallback, type ReactNode } from "react";
import { Markdown, type TextRenderer } from "../../core/components/markdown";
import { unbrokenWords } from "../../core/components/unbroken-words";
import { useGlossaryRenderers } from "../../core/glossary/glossary-text";

/** Indented code scrolls, because the rest of a wrapped line of YAML would look like another field. */
const code = (text: string): ReactNode =>
  /^ /m.test(text) && (
    <pre translate="no" tabIndex={0} className="w-0 min-w-full overflow-x-auto whitespace-pre!">
      {text}
    </pre>
  );

/** A lab's Markdown, with its glossary terms linked. */
export function LabText({ text }: { readonly text: string }): ReactNode {
  const withTerms = useGlossaryRenderers();
  const pens = useCallback(
    (): TextRenderer =>
      Object.assign(withTerms?.() ?? ((words: string) => words), { code, inlineCode: unbrokenWords }),
    [withTerms],
  );
  return (
    <div className="wrap-anywhere">
      <Markdown text={text} pens={pens} />
    </div>
  );
}
