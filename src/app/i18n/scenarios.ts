/** Formats "What if" scenarios and their results. */
import type {
  Finding,
  Findings,
  ScenarioResult,
  FindingReason,
  FindingReasons,
  ScenarioDescription,
} from "../../engine/scenarios/experiment";
import { bySeverity } from "../../engine/scenarios/rank";
import { scenarios as english } from "./en/scenarios";
import type { ScenarioMessages } from "./en/scenarios";
import { activeTranslations, text } from "./text";
import { reasonText } from "./why";

export const scenarioMessages = (): ScenarioMessages => activeTranslations?.scenarios ?? english;

export function findingText({ key, values }: Finding): string {
  // The compiler cannot correlate a key with the type of its values.
  const sentence = scenarioMessages().findings[key] as (args: Findings[keyof Findings]) => string;
  return sentence(values);
}

export function scenarioReasonText(reason: FindingReason): string {
  if (reason.key === "why") return reasonText(reason.values.reason);
  // As above.
  const sentence = scenarioMessages().reasons[reason.key] as (
    args: FindingReasons[keyof FindingReasons],
  ) => string;
  return sentence(reason.values);
}

/** Reports how many runs had this finding, and the worst differing one. Empty if there was only one run. */
export function chanceText(result: ScenarioResult, others: readonly ScenarioResult[]): string {
  const runs = others.filter(({ id }) => id === result.id);
  if (runs.length === 0) return "";
  const differing = runs.filter(({ finding }) => finding.key !== result.finding.key).sort(bySeverity);
  const worst = differing[0] && findingText(differing[0].finding);
  return scenarioMessages().chances(runs.length + 1 - differing.length, runs.length + 1, worst ?? "");
}

/** Returns a scenario's name and its detail, which may be empty. */
export function scenarioLabel(what: ScenarioDescription): readonly [name: string, more: string] {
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
        what.value === undefined
          ? scenarioMessages().asNow
          : scenarioMessages().values[what.knob](what.value),
        "",
      ];
  }
}
