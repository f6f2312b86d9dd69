import type { ReactNode } from "react";
import { Markdown } from "../../core/components/markdown";
import { useGlossaryRenderers } from "../../core/glossary/glossary-text";

/** A lab's Markdown, with its glossary terms linked. */
export function LabText({ text }: { readonly text: string }): ReactNode {
  const pens = useGlossaryRenderers();
  return (
    <div className="wrap-anywhere">
      <Markdown text={text} pens={pens} />
    </div>
  );
}
