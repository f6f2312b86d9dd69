/** The searchable glossary. */
import type { ReactNode } from "react";
import { SearchInput } from "../components/field";
import { text } from "../../i18n/text";
import { useDictionary } from "../glossary/dictionary";
import { LessonLink } from "../glossary/lesson-link";
import { setGlossaryQuery, useHelpStore } from "./help-store";
import { searchGlossary } from "./search-glossary";

export function GlossaryList(): ReactNode {
  const dictionary = useDictionary();
  const query = useHelpStore((state) => state.word);
  if (dictionary === undefined) return null;
  const found = searchGlossary(dictionary.glossary, query);
  return (
    <>
      <SearchInput
        className="mt-3.5 mb-1 min-h-8.5"
        label={text.help.findWord}
        value={query}
        onChange={({ target }) => setGlossaryQuery(target.value)}
      />
      <p role="status" className="text-mut">
        {found.length === 0 && text.help.noWord}
      </p>
      {/* The minimum height keeps the layout stable while filtering. */}
      <dl className="mt-2.5 grid min-h-[56vh] content-start gap-3.5">
        {found.map(([word, { name, text: definition }]) => (
          <div key={word} className="grid grid-cols-[1fr_auto] gap-x-3 gap-y-px">
            <dt className="font-[640]">{name}</dt>
            <dd className="col-span-full leading-[1.45]">{definition}</dd>
            <dd className="col-2 row-1 text-[12px] leading-[1.45]">
              <LessonLink word={word} name={name} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
