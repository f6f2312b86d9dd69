import { startTime, type Candidate } from "./victims";

/** Offsets 32-bit priorities to be non-negative, so that an extra victim never lowers the sum. */
const SHIFT = 2_147_483_648;

function highestPriority({ victims }: Candidate): number {
  return victims[0]?.priority ?? -SHIFT;
}

function prioritySum({ victims }: Candidate): number {
  let sum = 0;
  for (const { priority } of victims) sum += priority + SHIFT;
  return sum;
}

/** The earliest start time among the highest-priority victims. */
function earliestStart(candidate: Candidate): number {
  const highest = highestPriority(candidate);
  let earliest = Infinity;
  for (const victim of candidate.victims) {
    if (victim.priority === highest) earliest = Math.min(earliest, startTime(victim));
  }
  return earliest;
}

/** Criteria in order of precedence. The lowest value wins. */
const CRITERIA: readonly ((candidate: Candidate) => number)[] = [
  ({ violations }) => violations,
  highestPriority,
  prioritySum,
  ({ victims }) => victims.length,
  (candidate) => -earliestStart(candidate),
];

/** Picks the least disruptive candidate, or the first on a tie (upstream `pickOneNodeForPreemption`). */
export function pickCandidate(candidates: readonly Candidate[]): Candidate | undefined {
  let left = candidates;
  for (const criterion of CRITERIA) {
    if (left.length <= 1) break;
    let min = Infinity;
    let best: Candidate[] = [];
    for (const candidate of left) {
      const value = criterion(candidate);
      if (value < min) {
        min = value;
        best = [candidate];
      } else if (value === min) best.push(candidate);
    }
    left = best.length > 0 ? best : left;
  }
  return left[0];
}
