/** The searchable glossary. */
import type { ReactNode } from "react";
import { text } from "../../i18n/text";
import { useDictionary } from "../glossary/dictionary";
import { LessonLink } from "../glossary/lesson-link";
import { setGlossaryQuery, useHelpStore } from "./help-store";
import "../theme/glossary.css";
import { searchGlossary } from "./search-glossary";

export function GlossaryList(): ReactNode {
  const dictionary = useDictionary();
  const query = useHelpStore((state) => state.word);
  if (dictionary === undefined) return null;
  const found = searchGlossary(dictionary.glossary, query);
  return (
    <>
      <input
        type="search"
        className="field word-search"
        aria-label={text.help.findWord}
        placeholder={text.help.findWord}
        value={query}
        onChange={({ target }) => setGlossaryQuery(target.value)}
      />
      <p role="status" className="text-mut">
        {found.length === 0 && text.help.noWord}
      </p>
      <dl className="word-list">
        {found.map(([word, { name, says }]) => (
          <div key={word}>
            <dt>{name}</dt>
            <dd>{says}</dd>
            <dd className="word-lesson">
              <LessonLink word={word} name={name} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
