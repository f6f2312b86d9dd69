/** Lists the glossary terms on an entity's card. The card is itself a button, so they can be looked up only here. */
import type { ReactNode } from "react";
import { text } from "../../i18n/text";
import type { Entity } from "../store/entity-mark";
import { GlossaryTermButton } from "../glossary/glossary-term";
import { useDictionary } from "../glossary/dictionary";
import { useEntityTerms } from "../glossary/entity-terms";

export function CardTerms({ entity }: { readonly entity: Entity }): ReactNode {
  const dictionary = useDictionary();
  const words = useEntityTerms(entity);
  if (dictionary === undefined || words.length === 0) return null;
  const { glossary } = dictionary;
  return (
    <section aria-label={text.help.words} className="card-words">
      <h3>{text.help.words}</h3>
      <ul>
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
