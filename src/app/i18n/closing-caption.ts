/** Composes the caption that closes a story from the messages of its problems. */
import { isOfEtcdData } from "../../shared/contracts/etcd-data";
import type { FailureCause } from "../../scene/model/health";
import type { Problem, ProblemKey, ProblemValues } from "../../scene/model/problems";
import type { CaptionMessages } from "../../scene/narration/caption-messages";
import { joinSentences } from "./caption-lines";
import type { LinkMessages } from "./en/links";
import type { ProblemMessages } from "./en/problems";
import { linkLines, linkReasonText } from "./link-lines";
import { schedulerReasons } from "./refusal";
import { shortMessage } from "./short-message";

export interface ClosingMessages {
  readonly problems: ProblemMessages;
  readonly links: LinkMessages;
  /** Matches the ordinary words that can begin a problem's message. Names keep their case. */
  readonly firstWords: RegExp;
  readonly down: (hosts: readonly string[]) => string;
  readonly unreplaced: (pod: string) => string;
  /** These say what ends a wait. */
  readonly deletionWait: string;
  readonly drainWait: (values: ProblemValues["drain-waits"]) => string;
  readonly lastError: (error: string) => string;
  readonly failure: (cause: FailureCause) => string;
  /** Introduces a problem that may be unrelated to the failed requests. */
  readonly also: (problem: string) => string;
}

export const problemMessage = <Key extends ProblemKey>(
  problems: ProblemMessages,
  { key, values, link }: Problem<Key>,
): string => problems[key](values, link);

const asSentence = (text: string, { firstWords }: ClosingMessages): string =>
  `${text.replace(firstWords, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;

export const linkCaption = (problem: Problem, words: ClosingMessages): [sentence: string, more: string] =>
  linkLines(problem, asSentence(problemMessage(words.problems, problem), words), words.links);

export function closingCaption(
  {
    problem,
    usersFail,
    cause: failure,
    rootCause,
    downHosts,
    unreplaced,
  }: CaptionMessages["problem-remains"],
  words: ClosingMessages,
): [sentence: string, more: string] {
  if (isOfEtcdData(problem)) return linkCaption(problem, words);
  const errors = asSentence(words.problems.requests({ policies: [] }), words);
  const link = rootCause?.link || rootCause?.failsUsers ? rootCause : problem;
  // The status of a pod or a claim that waits says what it waits for.
  const isSelfEvident = link.key === "pods" || link.key === "claim-blocked";
  if (link.failsUsers || (link.link && !isSelfEvident && !usersFail)) {
    const [sentence, more] = linkCaption(link, words);
    return [sentence, link.failsUsers ? `${errors} ${more}`.trim() : more];
  }
  const text = problemMessage(words.problems, problem);
  // The scheduler's own message also says why each other node is unsuitable.
  const isDiagnosed =
    problem.check &&
    !problem.link &&
    problem.key !== "requests" &&
    !(problem.key === "pods" && problem.values.cause === "unschedulable");
  const reason = problem.similar || isDiagnosed ? linkReasonText(problem, words.links) : "";
  const message = reason || schedulerReasons(shortMessage(problem));
  const recorded = failure ? words.failure(failure) : "";
  const own =
    problem.key === "requests"
      ? recorded || linkReasonText(problem, words.links) || (message && words.lastError(message))
      : message;
  const origin = problem.follows ?? problem;
  const cause =
    origin.diagnosis?.key === "component"
      ? linkReasonText(origin, words.links)
      : downHosts
        ? words.down(downHosts)
        : rootCause
          ? asSentence(problemMessage(words.problems, rootCause), words)
          : own;
  const awaitsKubelet = problem.key === "pods" && problem.values.cause === "terminating" && rootCause;
  const more = joinSentences(
    cause,
    unreplaced ? words.unreplaced(unreplaced) : awaitsKubelet && words.deletionWait,
    problem.key === "drain-waits" && words.drainWait(problem.values),
  );
  if (problem.key === "requests" && problem.values.source) return [errors, more];
  if (!usersFail) return [asSentence(text, words), more];
  const lead = problem.emptiesUsersService ? asSentence(text, words) : words.also(text);
  return [`${errors} ${recorded}`.trim(), `${lead} ${more}`.trim()];
}
