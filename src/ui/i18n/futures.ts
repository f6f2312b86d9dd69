/** Formats "What if" scenarios and their results. */
import type {
  Finding,
  Findings,
  ScenarioResult,
  FindingReason,
  FindingReasons,
  ScenarioDescription,
} from "../../futures/experiment";
import { byHarm } from "../../futures/rank";
import { futures as english } from "./en/futures";
import type { FutureWords } from "./en/futures";
import { foreign, text } from "./text";
import { reasonText } from "./why";

export const futureWords = (): FutureWords => foreign?.futures ?? english;

export function findingText({ key, values }: Finding): string {
  // The compiler cannot correlate a key with the type of its values.
  const sentence = futureWords().findings[key] as (given: Findings[keyof Findings]) => string;
  return sentence(values);
}

export function groundText(ground: FindingReason): string {
  if (ground.key === "why") return reasonText(ground.values.reason);
  // As above.
  const sentence = futureWords().grounds[ground.key] as (
    given: FindingReasons[keyof FindingReasons],
  ) => string;
  return sentence(ground.values);
}

/** Reports how many runs had this finding, and the worst differing one. Empty if there was only one run. */
export function chanceText(future: ScenarioResult, others: readonly ScenarioResult[]): string {
  const runs = others.filter(({ id }) => id === future.id);
  if (runs.length === 0) return "";
  const another = runs.filter(({ finding }) => finding.key !== future.finding.key).sort(byHarm);
  const worst = another[0] && findingText(another[0].finding);
  return futureWords().chances(runs.length + 1 - another.length, runs.length + 1, worst ?? "");
}

/** Returns a scenario's name and its detail, which may be empty. */
export function lostText(what: ScenarioDescription): readonly [name: string, more: string] {
  switch (what.key) {
    case "lose":
      return what.zone === undefined
        ? [what.hosts.join(", "), ""]
        : [text.stage.zone(what.zone), what.hosts.join(", ")];
    case "drain":
    case "fill-disk":
      return [what.host, ""];
    case "told":
      return [what.text, ""];
    case "restart":
    case "lose-pod": {
      const [, namespace = "", name = ""] = what.workload.split("/");
      return [name, namespace];
    }
    case "set":
      return [
        what.value === undefined ? futureWords().asNow : futureWords().values[what.knob](what.value),
        "",
      ];
  }
}
