/** Composes the caption that closes a story from the messages of its problems. */
import type { Problem, ProblemKey } from "../../scene/model/problems";
import type { CaptionMessages } from "../../scene/narration/caption-messages";
import type { ProblemMessages } from "./en/problems";
import { schedulerReasons } from "./refusal";

interface ClosingMessages {
  readonly problems: ProblemMessages;
  /** Matches the ordinary words that can begin a problem's message. Names keep their case. */
  readonly firstWords: RegExp;
  readonly down: (hosts: readonly string[]) => string;
  readonly unreplaced: (pod: string) => string;
  readonly lastError: (error: string) => string;
}

export const problemMessage = <Key extends ProblemKey>(
  problems: ProblemMessages,
  { key, values }: Problem<Key>,
): string => problems[key](values);

export function closingCaption(
  { problem, usersFail, rootCause, downHosts, unreplaced }: CaptionMessages["problem-remains"],
  words: ClosingMessages,
): [sentence: string, more: string] {
  const asSentence = (text: string): string =>
    `${text.replace(words.firstWords, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;
  const sentence = asSentence(problemMessage(words.problems, problem));
  const message = schedulerReasons(problem.message ?? "");
  const cause = downHosts
    ? words.down(downHosts)
    : rootCause
      ? asSentence(problemMessage(words.problems, rootCause))
      : message && (problem.key === "requests" ? words.lastError(message) : message);
  return [
    usersFail ? `${asSentence(words.problems.requests({ policies: [] }))} ${sentence}` : sentence,
    unreplaced ? `${cause} ${words.unreplaced(unreplaced)}`.trim() : cause,
  ];
}
