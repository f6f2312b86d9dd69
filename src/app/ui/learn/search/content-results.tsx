/** Renders the lessons, labs and terms that a search has found. */
import { useMemo, type ReactNode } from "react";
import { searchMessages } from "../../../i18n/search";
import { text } from "../../../i18n/text";
import { Card } from "../../core/components/card";
import { openLab } from "../../core/labs/open-lab";
import { followsClass } from "../../core/session/classes";
import { requestLesson } from "../../core/navigation/lesson-request";
import type { ContentResult, LessonResult } from "./content-index";
import type { LabResult } from "./lab-index";
import { search, unmatchedNotice } from "./search";
import { useContentIndex } from "./use-content-index";

export const openLessonResult = (result: LessonResult | LabResult): void =>
  result.kind === "lab"
    ? openLab(result.id, result.task?.id)
    : requestLesson({ id: result.id, step: result.passage?.step ?? 0 });

/** A student who follows a class cannot open lessons or labs. */
export const canOpen = ({ kind }: { readonly kind: string }): boolean =>
  (kind !== "lesson" && kind !== "lab") || !followsClass();

/** A result's title, and below it the sentence that answers the query. */
export function ResultText({ result }: { readonly result: ContentResult }): ReactNode {
  const words = searchMessages();
  const quote = "col-span-full line-clamp-6 text-sm leading-[1.4] font-normal text-mut";
  if (result.kind === "term")
    return (
      <>
        <span className="font-semibold">
          {text.help.words}: {result.entry.name}
        </span>
        <span className={quote}>{result.entry.text}</span>
      </>
    );
  if (result.kind === "lab")
    return (
      <>
        <span className="font-semibold">
          {words.lab}: {result.title}
        </span>
        <span className={quote}>
          {result.task && <b className="font-medium">{result.task.title}: </b>}
          {result.quote}
        </span>
      </>
    );
  const { passage, entry } = result;
  const { kind = "lesson", title, subject, steps } = entry.lesson;
  return (
    <>
      <span className="font-semibold">
        {words[kind]}: <span lang={entry.lang}>{title}</span>
      </span>
      <span className="text-xs whitespace-nowrap text-dim">
        {passage && steps.length > 1 && words.step(passage.step + 1)}
      </span>
      <span className={quote} lang={passage?.isFromArticle ? undefined : entry.lang}>
        {passage?.isFromArticle && <span className="text-dim">{words.fromArticle} </span>}
        {passage?.text ?? subject}
      </span>
    </>
  );
}

export interface ContentSearch {
  readonly results: readonly ContentResult[];
  /** Why there are no results yet, or which words match nothing. */
  readonly status: string;
}

/** @param isNeeded starts loading the index */
export function useContentSearch(query: string, isNeeded: boolean): ContentSearch {
  const index = useContentIndex(isNeeded);
  const results = useMemo(
    () =>
      search(query, index ?? undefined)
        .filter((result) => result.kind === "lesson" || result.kind === "lab" || result.kind === "term")
        .filter(canOpen),
    [query, index],
  );
  return {
    results,
    status: index
      ? unmatchedNotice(query, index)
      : index === null
        ? searchMessages().notLoaded
        : text.loading,
  };
}

/** Lessons and labs are buttons that open their step or task. */
export function ResultList({ results }: { readonly results: readonly ContentResult[] }): ReactNode {
  const row = "grid w-full grid-cols-[1fr_auto] items-baseline gap-x-2.5 gap-y-0.5 px-3 py-2.5 text-left";
  return (
    <ol className="grid gap-2">
      {results.map((result) => (
        <li key={`${result.kind} ${result.id}`} data-result={result.kind}>
          {result.kind !== "term" ? (
            <Card
              as="button"
              type="button"
              className={`${row} hover:border-line2`}
              onClick={() => openLessonResult(result)}
            >
              <ResultText result={result} />
            </Card>
          ) : (
            <div className={row}>
              <ResultText result={result} />
            </div>
          )}
        </li>
      ))}
    </ol>
  );
}
