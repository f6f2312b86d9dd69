/** The words of the indexed texts. Resolves a typed word that is incomplete, misspelled or a compound. */
import SearchableMap from "minisearch/SearchableMap";
import { stemOf, wordLists } from "./words";

/** Shorter words are neither corrected nor split, since too many others are one letter away. */
const MIN_CORRECTED_LENGTH = 4;
const MAX_WORD_LENGTH = 40;
const MAX_COMPLETIONS = 30;
const COMPLETION_WEIGHT = 0.7;
const SYNONYM_WEIGHT = 0.5;

/** A word of the query. */
export interface QueryWord {
  /** The typed word, or its correction. */
  readonly word: string;
  /** The stems that match it, with their weights. */
  readonly stems: ReadonlyMap<string, number>;
}

interface Options {
  /** A known word also matches the longer words that it begins. An unknown one always does. */
  readonly completes: boolean;
  readonly synonyms: boolean;
}

const transpositionsOf = (word: string): string[] =>
  Array.from(word.slice(1), (letter, i) => word.slice(0, i) + letter + word.charAt(i) + word.slice(i + 2));

export class Vocabulary {
  readonly #counts = new SearchableMap<number>();
  readonly #stems = new Set<string>();

  add(words: readonly string[]): void {
    for (const word of words) {
      this.#counts.update(word, (count = 0) => count + 1);
      this.#stems.add(stemOf(word));
    }
  }

  resolve(word: string, { completes, synonyms }: Options): readonly QueryWord[] {
    const isKnown = this.#stems.has(stemOf(word));
    const completions =
      word.length > MAX_WORD_LENGTH || (isKnown && !completes) ? [] : this.#completionsOf(word);
    if (isKnown || completions.length > 0) return [this.#expand(word, completions, synonyms)];
    const words = this.#correct(word) ?? [word];
    return words
      .filter((one) => !wordLists().fillerWords.has(one))
      .map((one) => this.#expand(one, [], synonyms));
  }

  #expand(word: string, completions: readonly string[], hasSynonyms: boolean): QueryWord {
    const stem = stemOf(word);
    const synonyms = wordLists().synonyms.flatMap((group) =>
      hasSynonyms && group.includes(stem) ? group : [],
    );
    // A rare completion is less likely, which offsets its higher score.
    const share = (one: string): number =>
      Math.sqrt(this.#countOf(one) / this.#countOf(completions[0] ?? one));
    const stems = new Map([
      ...synonyms.map((synonym) => [synonym, SYNONYM_WEIGHT] as const),
      ...completions.toReversed().map((one) => [stemOf(one), COMPLETION_WEIGHT * share(one)] as const),
      [stem, 1],
    ]);
    return { word, stems };
  }

  #countOf(word: string): number {
    return this.#counts.get(word) ?? 0;
  }

  #byFrequency(words: Iterable<string>): string[] {
    return [...words].toSorted((a, b) => this.#countOf(b) - this.#countOf(a));
  }

  #completionsOf(prefix: string): string[] {
    return this.#byFrequency(this.#counts.atPrefix(prefix).keys()).slice(0, MAX_COMPLETIONS);
  }

  /** Finds the two halves of a compound, or the most frequent word that is one typo away. */
  #correct(word: string): readonly string[] | undefined {
    const { fillerWords, synonyms } = wordLists();
    // A digit marks a generated name, which is no misspelled word.
    if (word.length < MIN_CORRECTED_LENGTH || word.length > MAX_WORD_LENGTH || /\d/.test(word))
      return undefined;
    if (synonyms.some((group) => group.includes(stemOf(word)))) return undefined;
    const swapped = transpositionsOf(word).filter((one) => this.#counts.has(one) || fillerWords.has(one));
    const [nearest] = [...swapped, ...this.#byFrequency(this.#counts.fuzzyGet(word, 1).keys())];
    if (nearest !== undefined) return [nearest];
    for (let at = word.length - MIN_CORRECTED_LENGTH; at >= MIN_CORRECTED_LENGTH; at--) {
      const halves = [word.slice(0, at), word.slice(at)];
      if (halves.every((half) => this.#stems.has(stemOf(half)))) return halves;
    }
    return undefined;
  }
}
