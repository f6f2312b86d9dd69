/** Searches the lessons, the articles' sections that link to them, the labs, and the glossary. */
import type { Entry, Word } from "../../../i18n/en/glossary";
import { lessonKeywords as germanKeywords } from "../../../i18n/de/lesson-keywords";
import { lessonErrors, lessonKeywords } from "../../../i18n/en/lesson-keywords";
import type { Language } from "../../../i18n/text";
import type { ArticleSection } from "../../../lessons/units/sections";
import { loadGlossary } from "../../core/glossary/dictionary";
import { entriesOf } from "../../../i18n/find-terms";
import { lessonByTerm } from "../../core/glossary/lesson-by-term";
import {
  allLessons,
  loadLinkedArticles,
  numberOf,
  titleTextOf,
  type LessonEntry,
} from "../lessons/lesson-registry";
import { LabIndex, loadBuiltInLabs, type LabResult } from "./lab-index";
import { excerptsOfSection, passagesOf, type Excerpt, type Passage } from "./passages";
import { forEachInSlices } from "../../core/scheduling/slices";
import { TextIndex } from "./text-index";
import { Vocabulary, type QueryWord } from "./vocabulary";
import { keywordsOf, nameKeyOf, stemOf, wordsOf } from "./words";

export interface TermResult {
  readonly kind: "term";
  readonly id: Word;
  readonly entry: Entry;
  /** The query is the term's name. */
  readonly isExact: boolean;
}

export interface LessonResult {
  readonly kind: "lesson";
  readonly id: string;
  readonly entry: LessonEntry;
  /** The explanation, follow-up or article's passage that matches best. Absent if the query matches none. */
  readonly passage: Passage | undefined;
  readonly isExact: boolean;
}

export type ContentResult = TermResult | LessonResult | LabResult;

const MAX_LESSONS = 8;
const MAX_TERMS = 5;
/** Results below this share of the best score are omitted. */
const MIN_SCORE_SHARE = 0.35;
/** A term whose name is not in the query needs more than this share of its words. */
const MIN_WORD_SHARE = 0.6;
/** The weight of a lesson's best passage, relative to that of its whole text. */
const PASSAGE_WEIGHT = 0.6;
/** The weight of a match elsewhere in the step, relative to one in the quote itself. */
const CONTEXT_WEIGHT = 0.5;
/** Prefers the passage that introduces a term, unless another has more of the query. */
const DEFINITION_BONUS = 0.3;
/** A lesson ranks higher if the query is its title, or a term that links to it. Incidents pose questions instead. */
const LESSON_WEIGHTS = { title: 2, linked: 1.5, other: 1, incident: 0.6 };
/** Terms whose name was not typed follow this many lessons. */
const LESSONS_BEFORE_TERMS = 3;

/** The English keywords apply in every language. */
const KEYWORDS: Readonly<Record<Language, readonly (typeof lessonKeywords)[]>> = {
  en: [lessonKeywords, lessonErrors],
  de: [lessonKeywords, lessonErrors, germanKeywords],
};

const namesOf = ({ name, as = "", also = "" }: Entry): string[] =>
  [...new Set([name, ...`${as}|${also}`.split("|")])].filter((one) => one !== "");

type Scored<Result> = readonly [Result, number];

const byScore = <Result>([, a]: Scored<Result>, [, b]: Scored<Result>): number => b - a;

/** The best results first, down to a share of the best score. */
function best<Result>(scored: readonly Scored<Result>[], max: number): Result[] {
  const sorted = scored.toSorted(byScore);
  const minScore = (sorted[0]?.[1] ?? 0) * MIN_SCORE_SHARE;
  return sorted.flatMap(([result, score], i) => (i < max && score >= minScore ? [result] : []));
}

/**
 * The quotable passage that matches best. The best match in a step's question or task counts for its explanation.
 * An article's passage belongs to no step, so it opens the one that matches best.
 */
function quoteOf(
  passages: readonly Passage[],
  matches: readonly Scored<Passage>[],
  inArticle: Scored<Excerpt> | undefined,
): Passage | undefined {
  const scores = new Map(matches);
  const scored = passages.flatMap((passage) => {
    const context = matches.find(([{ step, isQuotable }]) => step === passage.step && !isQuotable)?.[1] ?? 0;
    const score = (scores.get(passage) ?? 0) + CONTEXT_WEIGHT * context * passage.weight;
    return passage.isQuotable && score > 0 ? [[passage, score] as const] : [];
  });
  const [quote, score = 0] = scored.toSorted(byScore)[0] ?? [];
  return inArticle && inArticle[1] > score ? { ...inArticle[0], step: quote?.step ?? 0 } : quote;
}

const isInStep = (match: Scored<Excerpt>): match is Scored<Passage> => "step" in match[0];

export class ContentIndex {
  readonly #passagesByLesson = new Map<LessonEntry, readonly Passage[]>();
  readonly #vocabulary = new Vocabulary();
  readonly #terms = new TextIndex<readonly [Word, Entry]>(this.#vocabulary);
  readonly #lessons = new TextIndex<LessonEntry>(this.#vocabulary);
  readonly #labs = new LabIndex(this.#vocabulary);
  readonly #passages = new TextIndex<readonly [LessonEntry, Excerpt]>(undefined, DEFINITION_BONUS);

  /** @param language the page's language */
  static async of(language: Language): Promise<ContentIndex> {
    const lessons = allLessons();
    const index = new ContentIndex();
    const [glossary, articles, labs] = await Promise.all([
      loadGlossary(language),
      loadLinkedArticles(language),
      loadBuiltInLabs(),
    ]);
    const terms = entriesOf(glossary);
    const sections: ArticleSection[] = [];
    const addLesson = (entry: LessonEntry): void =>
      index.#addLesson(
        entry,
        terms.flatMap(([word, term]) => (lessonByTerm[word] === entry.id ? term : [])),
        KEYWORDS[language].map((all) => all[numberOf(entry)] ?? ""),
        // A section that links to an incident would reveal its cause.
        sections.filter(({ lesson }) => lesson === entry.id && entry.lesson.kind !== "incident"),
      );
    // In separate loops, the last slice of one and the first of the next would share a task.
    const jobs = [
      ...terms.map((term) => () => index.#terms.add(term, namesOf(term[1]).join(" "), term[1].text)),
      ...articles.map((parse) => () => sections.push(...parse())),
      ...lessons.map((entry) => () => addLesson(entry)),
      ...labs.map((lab) => () => index.#labs.add(lab)),
    ];
    await forEachInSlices(jobs, (job) => job());
    return index;
  }

  /** A lesson is also found by the glossary terms and the articles' sections that link to it. */
  #addLesson(
    entry: LessonEntry,
    terms: readonly Entry[],
    keywords: readonly string[],
    sections: readonly ArticleSection[],
  ): void {
    const passages = passagesOf(entry.lesson);
    this.#passagesByLesson.set(entry, passages);
    const excerpts = [...passages, ...sections.flatMap(excerptsOfSection)];
    for (const excerpt of excerpts) this.#passages.add([entry, excerpt], excerpt.defined, excerpt.text);
    const { cures, steps } = entry.lesson;
    const texts = [...excerpts, ...terms].map(({ text }) => text);
    this.#lessons.add(
      entry,
      [titleTextOf(entry), ...keywords, ...terms.flatMap(namesOf)].join(" "),
      [cures, ...[...steps, ...sections].map(({ title }) => title), ...texts].join(" "),
    );
  }

  #resolve(word: string): readonly QueryWord[] {
    return this.#vocabulary.resolve(word, { completes: false, synonyms: true });
  }

  /** True if no lesson, lab or term has the word, nor a completion, correction or synonym of it. */
  lacks(word: string): boolean {
    const query = this.#resolve(word);
    return (
      query.length > 0 &&
      this.#lessons.search(query).size + this.#terms.search(query).size === 0 &&
      !this.#labs.has(query)
    );
  }

  /** Definitions of the typed name come first, then the best lessons, related terms, labs and further lessons. */
  search(words: readonly string[]): readonly ContentResult[] {
    const query = keywordsOf(words).flatMap((word) => this.#resolve(word));
    const key = nameKeyOf(query.map(({ word }) => word));
    const isTyped = (name: string): boolean => nameKeyOf(wordsOf(name)) === key;
    const isLiteral = (name: string): boolean => wordsOf(name).join(" ") === words.join(" ");
    const stems = new Set(query.map(({ word }) => stemOf(word)));
    const isMentioned = (name: string): boolean =>
      keywordsOf(wordsOf(name)).every((word) => stems.has(stemOf(word)));
    const exact: Scored<TermResult>[] = [];
    const related: Scored<TermResult>[] = [];
    for (const [[id, entry], hit] of this.#terms.search(query)) {
      const names = hit.wordsInName > 0 ? namesOf(entry) : [];
      const result: TermResult = { kind: "term", id, entry, isExact: names.some(isTyped) };
      // The name as typed ranks above another form of it, and that above an alias.
      if (result.isExact) exact.push([result, Number(isTyped(entry.name)) + Number(isLiteral(entry.name))]);
      else if (names.some(isMentioned)) related.push([result, 2 * hit.score]);
      else if (hit.words > query.length * MIN_WORD_SHARE) related.push([result, hit.score]);
    }
    const linked = exact.map(([{ id }]) => lessonByTerm[id]);
    const lessons = this.#searchLessons(query, isTyped, linked);
    return [
      ...exact.toSorted(byScore).map(([result]) => result),
      ...lessons.slice(0, LESSONS_BEFORE_TERMS),
      ...best(related, MAX_TERMS),
      ...this.#labs.search(query, isTyped),
      ...lessons.slice(LESSONS_BEFORE_TERMS),
    ];
  }

  /** @param linked the lessons of the terms that the query names */
  #searchLessons(
    query: readonly QueryWord[],
    isTyped: (name: string) => boolean,
    linked: readonly (string | undefined)[],
  ): readonly LessonResult[] {
    const passages = Map.groupBy(this.#passages.search(query), ([[entry]]) => entry);
    const scored = Array.from(this.#lessons.search(query), ([entry, { score, wordsInName }]) => {
      const isExact = wordsInName > 0 && isTyped(entry.lesson.title);
      const own = (passages.get(entry) ?? [])
        .map(
          ([[, passage], hit]) => [passage, hit.score * passage.weight * (hit.words / query.length)] as const,
        )
        .toSorted(byScore);
      // A lesson that was asked for by its title opens at its beginning.
      const matches = own.filter(isInStep).filter(([{ step }]) => !isExact || step === 0);
      const inArticle = own.find(
        ([{ isFromArticle, isQuotable }]) => isFromArticle && isQuotable && !isExact,
      );
      const passage = quoteOf(this.#passagesByLesson.get(entry) ?? [], matches, inArticle);
      const role = isExact ? "title" : linked.includes(entry.id) ? "linked" : (entry.lesson.kind ?? "other");
      const result: LessonResult = { kind: "lesson", id: entry.id, entry, passage, isExact };
      return [result, (score + PASSAGE_WEIGHT * (own[0]?.[1] ?? 0)) * LESSON_WEIGHTS[role]] as const;
    });
    // Beside an incident that was asked for by its title, the other lessons would name its cause.
    const incident = scored.find(([{ isExact, entry }]) => isExact && entry.lesson.kind === "incident");
    return best(incident ? [incident] : scored, MAX_LESSONS);
  }
}
