import { useCallback, type ReactNode } from "react";
import { Markdown, type TextRenderer } from "../../core/components/markdown";
import { unbrokenWords } from "../../core/components/unbroken-words";
import { useGlossaryRenderers } from "../../core/glossary/glossary-text";
import { CodeLines } from "./code-lines";

/** A wrapped line of YAML must keep its indentation. */
const code = (text: string): ReactNode => (
  <pre translate="no" tabIndex={0}>
    <CodeLines text={text} />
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
