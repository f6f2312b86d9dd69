/** Formats the cluster's status from its problems. */
import type { Problem, ProblemKey, Severity } from "../../scene/model/problems";
import { problemMessage } from "./closing-caption";
import { text } from "./text";

export type Tone = "good" | "busy" | "warn" | "bad";

export const TONES: Readonly<Record<Severity, Tone>> = { error: "bad", warning: "warn", progress: "busy" };

export interface Status {
  readonly tone: Tone;
  readonly title: string;
  /** The number of problems that the title does not cover. */
  readonly more: number;
}

export const problemText = (problem: Problem): string => problemMessage(text.health.problems, problem);

const countOf = (problems: readonly Problem[]): number =>
  problems.reduce((sum, { omitted = 0 }) => sum + 1 + omitted, 0);

/** Summarizes all problems with this key. Returns undefined if they are listed individually. */
export function groupText(key: ProblemKey, problems: readonly Problem[]): string | undefined {
  const group = problems.filter((problem) => problem.key === key);
  const count = countOf(group);
  if (count < 2) return undefined;
  const { health } = text;
  switch (key) {
    case "node-down":
      return health.nodesDown(count, countOf(group.filter((one) => one.key === key && !one.values.detected)));
    case "node-not-ready":
      return health.nodesNotReady(count);
    case "component-down":
      return health.componentsDown(count);
    case "component-frozen":
      return health.componentsFrozen(count);
    default:
      return undefined;
  }
}

/** Names the worst problem, and counts the rest. */
export function statusOf(problems: readonly Problem[]): Status {
  const [worst] = problems;
  if (worst === undefined) return { tone: "good", title: text.health.healthy, more: 0 };
  const tone = TONES[worst.severity];
  if (worst.severity === "progress") return { tone, title: text.health.updating, more: 0 };
  const group = groupText(worst.key, problems);
  const more = group ? countOf(problems.filter(({ key }) => key !== worst.key)) : countOf(problems) - 1;
  return { tone, title: group ?? problemText(worst), more };
}

export const statusText = ({ title, more }: Status): string =>
  more === 0 ? title : `${title} ${text.health.more(more)}`;
