/** The glossary. Its search also finds lessons. */
import type { ReactNode } from "react";
import { SearchInput } from "../../core/components/field";
import { menuMessages } from "../../../i18n/menus";
import { useDictionary } from "../../core/glossary/dictionary";
import { entriesOf } from "../../../i18n/find-terms";
import { ResultList, useContentSearch } from "../search/content-results";
import { LessonLink } from "../../core/glossary/lesson-link";
import { setGlossaryQuery, useHelpStore } from "./help-store";

const Definitions = ({ terms }: { readonly terms: ReturnType<typeof entriesOf> }): ReactNode => (
  <dl className="grid gap-3.5">
    {terms.map(([word, { name, text: definition }]) => (
      <div key={word} data-result="term" className="grid grid-cols-[1fr_auto] gap-x-3 gap-y-px">
        <dt className="font-semibold">{name}</dt>
        <dd className="col-span-full leading-[1.45]">{definition}</dd>
        <dd className="col-2 row-1 text-xs leading-[1.45]">
          <LessonLink word={word} name={name} />
        </dd>
      </div>
    ))}
  </dl>
);

export function GlossaryList(): ReactNode {
  const dictionary = useDictionary();
  const query = useHelpStore((state) => state.word);
  const { results, status } = useContentSearch(query, true);
  if (dictionary === undefined) return null;
  const isSearching = query.trim() !== "";
  const terms = isSearching
    ? results.flatMap((result) => (result.kind === "term" ? [[result.id, result.entry] as const] : []))
    : entriesOf(dictionary.glossary).toSorted(([, a], [, b]) => a.name.localeCompare(b.name));
  // The lessons keep their rank: after the definitions of the typed name, and before related terms.
  const exact = results.filter(({ kind, isExact }) => kind === "term" && isExact).length;
  return (
    <>
      <SearchInput
        className="mt-3.5 mb-1 min-h-8.5"
        label={menuMessages().help.findWord}
        value={query}
        onChange={({ target }) => setGlossaryQuery(target.value)}
      />
      <p role="status" className="text-mut">
        {isSearching && (status || (results.length === 0 && menuMessages().help.noWord))}
      </p>
      {/* The minimum height keeps the layout stable while typing. */}
      <div className="mt-2.5 grid min-h-[56vh] content-start gap-3.5 *:empty:hidden">
        <Definitions terms={terms.slice(0, exact)} />
        <ResultList results={results.filter(({ kind }) => kind === "lesson")} />
        <Definitions terms={terms.slice(exact)} />
      </div>
    </>
  );
}
