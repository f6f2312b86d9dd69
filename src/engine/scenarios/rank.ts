/** Ranks scenario results by severity. */
import type { Finding, Findings, ScenarioResult } from "./experiment";

/** Finding keys, most severe first. */
const ORDER: readonly (keyof Findings)[] = [
  "gone-for-good",
  "stuck",
  "refused",
  "halted",
  "gone",
  "fails",
  "short-for-good",
  "short",
  "frozen",
  "no-verdict",
  "not-run",
  "nothing",
];

const timeOf = ({ values }: Finding): number => ("time" in values ? (values.time ?? Infinity) : 0);
const countOf = ({ values }: Finding): number => ("names" in values ? values.names.length : 0);

/** A comparator that puts the worst result first, and keeps the order of ties. */
export const bySeverity = ({ finding: a }: ScenarioResult, { finding: b }: ScenarioResult): number =>
  ORDER.indexOf(a.key) - ORDER.indexOf(b.key) || timeOf(b) - timeOf(a) || countOf(b) - countOf(a) || 0;
