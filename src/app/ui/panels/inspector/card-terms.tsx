/** Lists the glossary terms on an entity's card. The card is itself a button, so they can be looked up only here. */
import type { ReactNode } from "react";
import { GroupLabel } from "../../core/components/field";
import { text } from "../../../i18n/text";
import type { Entity } from "../../core/navigation/entity-mark";
import { GlossaryTermButton } from "../../core/glossary/glossary-term";
import { useDictionary } from "../../core/glossary/dictionary";
import { useEntityTerms } from "../../core/glossary/entity-terms";

export function CardTerms({ entity }: { readonly entity: Entity }): ReactNode {
  const dictionary = useDictionary();
  const words = useEntityTerms(entity);
  if (dictionary === undefined || words.length === 0) return null;
  const { glossary } = dictionary;
  return (
    <section aria-label={text.help.words} className="mt-4.5 border-t border-line pt-2.5">
      <GroupLabel className="mb-[5px]">{text.help.words}</GroupLabel>
      <ul className="flex flex-wrap gap-x-3.5 gap-y-1 [&_button]:min-h-6">
        {words.map((word) => (
          <li key={word}>
            <GlossaryTermButton glossary={glossary} word={word}>
              {glossary[word].name}
            </GlossaryTermButton>
          </li>
        ))}
      </ul>
    </section>
  );
}
