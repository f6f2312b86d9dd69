/** Help tab on the scope of the simulation: an overview, limits by topic, and other products. */
import { useState, type ReactNode } from "react";
import { SearchInput } from "../../core/components/field";
import { useLanguage } from "../../core/actions/language";
import { simulated as inEnglish } from "../../../i18n/en/simulated";
import { activeTranslations } from "../../../i18n/text";
import { matches, searchProducts } from "./search";

const HEADING = "mb-1 mt-4 text-lg font-semibold";

function Bullets({ items }: { readonly items: readonly string[] }): ReactNode {
  return (
    <ul className="mb-2 list-disc space-y-1 pl-5">
      {items.map((item) => (
        <li key={item}>{item}</li>
      ))}
    </ul>
  );
}

export function Simulated(): ReactNode {
  const words = activeTranslations?.simulated ?? inEnglish;
  const language = useLanguage((state) => state.language);
  const [query, setQuery] = useState("");
  const searching = query.trim() !== "";
  const search = (sections: typeof words.topics): { title: string; items: string[] }[] =>
    Object.entries(sections)
      .map(([title, all]) => ({ title, items: all.filter((item) => matches(`${title} ${item}`, query)) }))
      .filter(({ items }) => items.length > 0);
  const overview = search(words.overview);
  const topics = search(words.topics);
  const products = searchProducts(query, language);
  const count = [...overview, ...topics].flatMap(({ items }) => items).length + products.length;
  // The container keeps its height, so that the search field does not move while typing.
  return (
    <div className="min-h-[80vh] wrap-anywhere">
      <SearchInput
        className="mt-3.5 mb-1 min-h-8.5"
        label={words.search}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
      />
      <p role="status" className="text-mut">
        {searching && words.found(count)}
      </p>
      {!searching && <p className="mt-2 text-mut">{words.intro}</p>}
      {overview.map(({ title, items }) => (
        <section key={title}>
          <h3 className={HEADING}>{title}</h3>
          <Bullets items={items} />
        </section>
      ))}
      {topics.length > 0 && <h3 className={HEADING}>{words.details}</h3>}
      {topics.map(({ title, items }) => (
        <details key={`${title} ${query}`} open={searching}>
          <summary className="cursor-pointer py-1">{title}</summary>
          <Bullets items={items} />
        </details>
      ))}
      <section hidden={products.length === 0}>
        <h3 className={HEADING}>{words.products}</h3>
        <p className="text-mut">{words.imitations}</p>
        <dl>
          {products.map(({ name, checkedAgainst, ...help }) => (
            <div key={name} className="mt-3 flex flex-wrap items-baseline justify-between gap-x-3">
              <dt className="font-semibold">{name}</dt>
              <dd className="text-xs text-mut">{words.checkedAgainst[checkedAgainst]}</dd>
              <dd className="w-full">{help[language]}</dd>
            </div>
          ))}
        </dl>
      </section>
    </div>
  );
}
