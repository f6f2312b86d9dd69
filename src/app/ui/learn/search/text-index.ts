/** A BM25 index of items with a name and a text. */
import MiniSearch from "minisearch";
import type { QueryWord, Vocabulary } from "./vocabulary";
import { stemOf, withNameParts, wordLists, wordsOf } from "./words";

/** A word in the name adds this multiple of its rarity, which is measured over names and texts together. */
const NAME_BONUS = 1.5;
/** The weight of two words that are adjacent in both the query and the item. */
const PHRASE_WEIGHT = 0.4;

export interface Hit {
  score: number;
  /** The number of query words that the item has, and that its name has. */
  words: number;
  wordsInName: number;
}

interface Fields {
  readonly id: number;
  readonly name: string;
  readonly text: string;
}

const phrasesOf = (stems: readonly string[]): string[] =>
  stems.slice(1).map((stem, i) => `${stems[i]}+${stem}`);

export class TextIndex<Item> {
  readonly #items: Item[] = [];
  readonly #nameBonus: number;
  readonly #index: MiniSearch<Fields>;

  /** @param vocabulary receives the words of all items */
  constructor(vocabulary?: Vocabulary, nameBonus = NAME_BONUS) {
    this.#nameBonus = nameBonus;
    const { fillerWords } = wordLists();
    const tokenize = (text: string): string[] => {
      const words = wordsOf(withNameParts(text));
      vocabulary?.add(words);
      const phrases = phrasesOf(words.filter((word) => !fillerWords.has(word)).map(stemOf));
      return [...words.map(stemOf), ...phrases];
    };
    this.#index = new MiniSearch({
      fields: ["name", "text"],
      tokenize,
      // Queries consist of single stems, which are combined here. The text includes the name, so the name's own
      // field only reports whether it matched.
      searchOptions: { tokenize: (stem) => [stem], boost: { name: 0.01 }, bm25: { k: 1.2, b: 0.5, d: 0 } },
    });
  }

  add(item: Item, name: string, text: string): void {
    this.#index.add({ id: this.#items.push(item) - 1, name, text: `${name} ${text}` });
  }

  /** The items that have any of the words. Each word counts once, in its best matching form. */
  search(query: readonly QueryWord[]): ReadonlyMap<Item, Readonly<Hit>> {
    const hits = new Map<Item, Hit>();
    const add = (stems: QueryWord["stems"], words: number): void => {
      for (const [item, { score, isInName }] of this.#bestMatches(stems)) {
        const hit = hits.get(item) ?? { score: 0, words: 0, wordsInName: 0 };
        hit.score += score;
        hit.words += words;
        if (isInName) hit.wordsInName += words;
        hits.set(item, hit);
      }
    };
    for (const { stems } of query) add(stems, 1);
    for (const phrase of phrasesOf(query.map(({ word }) => stemOf(word))))
      add(new Map([[phrase, PHRASE_WEIGHT]]), 0);
    return hits;
  }

  #bestMatches(stems: QueryWord["stems"]): Map<Item, { score: number; isInName: boolean }> {
    const best = new Map<Item, { score: number; isInName: boolean }>();
    for (const [stem, weight] of stems) {
      const results = this.#index.search(stem);
      const rarity = Math.log(1 + (this.#items.length - results.length + 0.5) / (results.length + 0.5));
      for (const result of results) {
        const item = this.#items[Number(result.id)];
        const isInName = result.match[stem]?.includes("name") === true;
        const score = (result.score + (isInName ? this.#nameBonus * rarity : 0)) * weight;
        if (item !== undefined && score > (best.get(item)?.score ?? 0)) best.set(item, { score, isInName });
      }
    }
    return best;
  }
}
