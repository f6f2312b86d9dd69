/** Writes the record of a node story, and compares a simulated run with it. Order and extra lines matter. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { diffArrays } from "diff";
import { REWORDINGS } from "../differences";
import type { StoryRun } from "../stories/story-runner";
import { observe, type Sequences } from "./observe";
import { timingsOf } from "./timings";

export const NODE_RECORDS_DIR = "src/testing/conformance/real/node/testdata";
const SECONDS = "seconds";
/** Prefix of a line that only one of the two real runs had at this position. */
const OPTIONAL = "? ";

export function mergeSequences(first: string[], second: string[]): string[] {
  return diffArrays(first, second).flatMap(({ value, added, removed }) =>
    value.map((line) => (added || removed ? OPTIONAL + line : line)),
  );
}

/** Returns `side: line` for each line that only one side has at its position. */
export function compareSequences(recorded: string[], simulated: string[]): string[] {
  const required = recorded.filter((line) => !line.startsWith(OPTIONAL));
  const comparator = (real: string, ours: string): boolean => real === ours || real === OPTIONAL + ours;
  return [
    ...diffArrays(required, simulated).flatMap(({ value, removed }) =>
      removed ? value.map((it) => `real: ${it}`) : [],
    ),
    ...diffArrays(recorded, simulated, { comparator }).flatMap(({ value, added }) =>
      added ? value.map((it) => `simulated: ${it}`) : [],
    ),
  ];
}

export function writeNodeRecord(story: string, runs: readonly StoryRun[]): void {
  const [first, second] = runs.map(observe);
  const subjects = [...new Set([...(first?.keys() ?? []), ...(second?.keys() ?? [])])].sort();
  const blocks = subjects.map((it) =>
    [it].concat(mergeSequences(first?.get(it) ?? [], second?.get(it) ?? [])),
  );
  const timings = runs.flatMap(timingsOf);
  const ranges = [...new Set(timings.map(({ what }) => what))].flatMap((what) => {
    const seconds = timings.flatMap((it) => (it.what === what ? Math.round(it.seconds) : []));
    return seconds.length < runs.length ? [] : `${what} = ${Math.min(...seconds)} to ${Math.max(...seconds)}`;
  });
  if (ranges.length > 0) blocks.push([SECONDS, ...ranges]);
  mkdirSync(NODE_RECORDS_DIR, { recursive: true });
  writeFileSync(
    `${NODE_RECORDS_DIR}/${story}.txt`,
    blocks.map((block) => `${block.join("\n\t")}\n`).join(""),
  );
}

export function readNodeRecord(story: string): Sequences {
  const blocks = readFileSync(`${NODE_RECORDS_DIR}/${story}.txt`, "utf8")
    .trimEnd()
    .split(/\n(?!\t)/);
  return new Map(
    blocks.map((block) => block.split("\n\t")).map(([subject = "", ...lines]) => [subject, lines]),
  );
}

function compareTimings(ranges: readonly string[], run: StoryRun): string[] {
  const timings = timingsOf(run);
  return ranges.flatMap((range) => {
    const [, what, min, max] = /^(.*) = (\S+) to (\S+)$/.exec(range) ?? [];
    const ours = timings.find((it) => it.what === what);
    const isInRange =
      ours && ours.seconds >= Number(min) - ours.tolerance && ours.seconds <= Number(max) + ours.tolerance;
    return isInRange === true ? [] : `${range}, simulated: ${ours ? Math.round(ours.seconds) : "never"}`;
  });
}

const reword = (line: string): string =>
  REWORDINGS.reduce((text, { from, to }) => text.replace(from, to), line);

/** Returns each difference as `story | subject | side: line`. */
export function nodeDifferencesOf(story: string, run: StoryRun): string[] {
  const [record, simulated] = [readNodeRecord(story), observe(run)];
  return [...new Set([...record.keys(), ...simulated.keys()])].flatMap((subject) => {
    const recorded = (record.get(subject) ?? []).map(reword);
    const lines =
      subject === SECONDS
        ? compareTimings(recorded, run)
        : compareSequences(recorded, simulated.get(subject) ?? []);
    return lines.map((line) => `${story} | ${subject} | ${line}`);
  });
}
