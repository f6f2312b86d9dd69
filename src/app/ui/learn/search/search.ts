/** The one ranking of lessons, labs, glossary terms, actions and objects. */
import { searchMessages } from "../../../i18n/search";
import type { Language } from "../../../i18n/text";
import { useLanguage } from "../../core/actions/language";
import { CommandIndex, type CommandResult } from "./command-index";
import type { ContentIndex, ContentResult } from "./content-index";
import { isQuestion, wordsOf } from "./words";

export type SearchResult = ContentResult | CommandResult;

/** The rest of a longer query, such as a pasted log, is ignored. */
const MAX_QUERY_LENGTH = 1000;
const MAX_QUERY_WORDS = 48;
const MAX_UNMATCHED_WORDS = 5;

const contentIndexes = new Map<Language, Promise<ContentIndex>>();

/** Loads and indexes the lessons and the glossary of the page's language, once. A failure is retried. */
export function loadContentIndex(): Promise<ContentIndex> {
  const { language } = useLanguage.getState();
  const index =
    contentIndexes.get(language) ??
    import("./content-index").then((m) => {
      if (useLanguage.getState().language === language) return m.ContentIndex.of(language);
      // The language changed while the code loaded, and only the new one's lessons are available.
      contentIndexes.delete(language);
      return loadContentIndex();
    });
  contentIndexes.set(language, index);
  index.catch(() => contentIndexes.delete(language));
  return index;
}

/** Searches the indexes that are passed. */
export function search(
  text: string,
  content?: ContentIndex,
  commands?: CommandIndex,
): readonly SearchResult[] {
  const query = text.slice(0, MAX_QUERY_LENGTH);
  const words = wordsOf(query).slice(0, MAX_QUERY_WORDS);
  const explanations = content?.search(words) ?? [];
  const found = commands?.search(words, isQuestion(query)) ?? [];
  const matching = (match: CommandResult["match"]): CommandResult[] =>
    found.filter((one) => one.match === match);
  const actions = matching("exact").filter(({ kind }) => kind === "action");
  const objects = matching("exact").filter(({ kind }) => kind === "object");
  const definitions = explanations.filter(({ isExact }) => isExact);
  const others = explanations.filter(({ isExact }) => !isExact);
  // Most lessons mention web and worker-1, so such a name asks for the object and its actions.
  const namesObject = definitions.length === 0 && objects.length > 0;
  return [
    ...actions,
    ...definitions,
    ...objects,
    ...matching("named"),
    ...(namesObject ? [...matching("related"), ...others] : [...others, ...matching("related")]),
  ];
}

/** A sentence that names the query's words that match nothing, as they were typed. Empty if there are none. */
export function unmatchedNotice(text: string, content: ContentIndex): string {
  const typed = text.slice(0, MAX_QUERY_LENGTH).match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  const unmatched = [...new Set(typed.slice(0, MAX_QUERY_WORDS))]
    .filter((one) => wordsOf(one).some((word) => content.lacks(word)))
    .slice(0, MAX_UNMATCHED_WORDS);
  return unmatched.length > 0 ? searchMessages().unmatched(unmatched) : "";
}

/** A result of `kubarium.search`. */
export interface PublicResult {
  readonly kind: SearchResult["kind"];
  readonly id: string;
  /** For a lesson, the step to open. It counts from 1, as in an address. */
  readonly step?: number;
  /** For a lab, the id of the task to open, if one matches best. */
  readonly task?: string;
}

export async function publicSearch(text: unknown): Promise<readonly PublicResult[]> {
  if (typeof text !== "string") throw new TypeError(`the query must be a string, not ${typeof text}`);
  const commands = new CommandIndex();
  const [content] = await Promise.all([loadContentIndex(), commands.addAllObjects()]);
  return search(text, content, commands).map((result) => {
    const { kind, id } = result;
    if (kind === "lab") return { kind, id, ...(result.task && { task: result.task.id }) };
    return kind === "lesson" ? { kind, id, step: (result.passage?.step ?? 0) + 1 } : { kind, id: id.trim() };
  });
}
