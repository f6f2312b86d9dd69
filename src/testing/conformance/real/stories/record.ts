/** Reads, writes and compares recordings: a story's observations that held in every run on the real control plane. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { ANY_NODE, observe, timingsOf, WATCHED, type Observations } from "./observe";
import type { StoryRun } from "./story-runner";

export const RECORDINGS_DIR = "src/testing/conformance/real/stories/testdata";
const SECONDS = "seconds";
/** Prefix of a line that names a field which differed between runs. */
const VARIES = "varies: ";

const fieldOf = (line: string): string => /^(.+?) = /.exec(line)?.[1] ?? "text";

export function writeRecord(story: string, takes: readonly StoryRun[]): void {
  const all = takes.map(observe);
  const blocks = [...new Set(all.flatMap((seen) => [...seen.keys()]))].sort().map((key) => {
    const lines = all.flatMap((seen) => [...(seen.get(key) ?? [])]);
    const kept = lines.map((line) =>
      all.every((seen) => seen.get(key)?.has(line)) ? line : VARIES + fieldOf(line),
    );
    return [key].concat([...new Set(kept)].sort());
  });
  const timings = takes.flatMap(timingsOf);
  const ranges = [...new Set(timings.map(({ what }) => what))].sort().map((what) => {
    const seconds = timings.flatMap((it) => (it.what === what ? it.seconds : []));
    return `${what} = ${Math.min(...seconds).toFixed(1)} to ${Math.max(...seconds).toFixed(1)}`;
  });
  const text = [...blocks, [SECONDS, ...ranges]].map((block) =>
    block.length > 1 ? `${block.join("\n\t")}\n` : "",
  );
  mkdirSync(RECORDINGS_DIR, { recursive: true });
  writeFileSync(`${RECORDINGS_DIR}/${story}.txt`, text.join(""));
}

export function readRecord(story: string): Observations {
  const blocks = readFileSync(`${RECORDINGS_DIR}/${story}.txt`, "utf8")
    .trimEnd()
    .split(/\n(?!\t)/);
  return new Map(
    blocks.map((block) => block.split("\n\t")).map(([key = "", ...lines]) => [key, new Set(lines)]),
  );
}

function timesThatDiffer(take: StoryRun, record: Observations, all: readonly Observations[]): string[] {
  const timings = timingsOf(take);
  return [...(record.get(SECONDS) ?? [])].map(fieldOf).flatMap((what) => {
    const bounds = (what.startsWith(ANY_NODE) ? all : [record])
      .flatMap((it) => [...(it.get(SECONDS) ?? [])].filter((line) => fieldOf(line) === what))
      .flatMap((line) =>
        line
          .replace(/^.* = /, "")
          .split(" to ")
          .map(Number),
      );
    const ours = timings.filter((it) => it.what === what);
    const faults = {
      never: ours.length === 0 && !what.startsWith(ANY_NODE),
      earlier: ours.some(({ seconds, tolerance }) => seconds < Math.min(...bounds) - tolerance),
      later: ours.some(({ seconds, tolerance }) => seconds > Math.max(...bounds) + tolerance),
    };
    return Object.entries(faults).flatMap(([how, is]) =>
      is ? `${SECONDS}: ${what} | simulated: ${how}` : [],
    );
  });
}

/** Returns each difference as `story | observation | side: line`, where only that side has the line. */
export function differencesOf(
  story: string,
  take: StoryRun,
  records: ReadonlyMap<string, Observations>,
): string[] {
  const record = records.get(story) ?? new Map<string, Set<string>>();
  const seen = observe(take);
  const keys = [...new Set([...record.keys(), ...seen.keys()])].filter((key) => key !== SECONDS);
  const found = keys.flatMap((key) => {
    const [real, ours] = [[...(record.get(key) ?? [])], [...(seen.get(key) ?? [])]];
    const missing = real.filter((line) => !line.startsWith(VARIES) && !ours.includes(line));
    const extra = ours.filter((line) => !real.includes(line) && !real.includes(VARIES + fieldOf(line)));
    const lines = [
      ...missing.map((it) => `real: ${it}`),
      ...(key === WATCHED ? [] : extra.map((it) => `simulated: ${it}`)),
    ];
    const whole = lines.filter((line) => line.endsWith(": is there"));
    return (whole.length > 0 ? whole : lines).map((line) => `${key} | ${line}`);
  });
  return [...found, ...timesThatDiffer(take, record, [...records.values()])].map(
    (text) => `${story} | ${text}`,
  );
}
