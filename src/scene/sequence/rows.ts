/** Groups steps into rows: similar pods share an arrow, and a long wait gets its own row. */
import { at, textsIn } from "../../shared/data/record";
import { MS, SECOND } from "../../machine/kernel/time";
import { captionOf } from "../narration/captions";
import type { CaptionMessage } from "../narration/caption-messages";
import { label, type Step } from "./step";
import type { Row, WaitKey } from "./types";

/** Minimum pause that gets a row. Election timeouts use the shorter threshold. */
const LONG_WAIT = 4.5 * SECOND;
const SHORT_WAIT = 500 * MS;

/** The steps of one row. */
export type Group = [Step, ...Step[]];

function awaitedBy({ kind, label: { key }, from, fact }: Step): WaitKey | undefined {
  if (key === "silent") return "heartbeat";
  if (key === "lease") return "expiry";
  if (key === "pre-vote") return "timeout";
  if (kind === "write" && from?.loop.startsWith("taint-eviction")) return "toleration";
  if (fact?.kind === "container-start" && fact.data.attempt > 1) return "back-off";
  return undefined;
}

function pauseBefore({ told }: Step): WaitKey {
  if (told?.key === "pods-ready") return "readiness";
  return told?.key === "pods-gone" ? "shutdown" : "time";
}

/** @param last time of the latest preceding step */
function waitBefore(step: Step, last: number, began: number, told: Set<string>): Step | undefined {
  const key = awaitedBy(step);
  // A timer keeps running while other steps happen.
  const since =
    key === undefined || key === "timeout" || key === "back-off" ? last : (step.cause?.at ?? began);
  const isKnown = key !== undefined && !told.has(`${key} ${since}`);
  const span = step.at - (isKnown ? since : last);
  if (step.at - last < SHORT_WAIT || span < (key === "timeout" ? SHORT_WAIT : LONG_WAIT)) return undefined;
  told.add(`${key} ${since}`);
  return {
    kind: "wait",
    at: step.at - 1,
    span,
    label: label(isKnown ? key : pauseBefore(step)),
  };
}

/** Equal for steps that can share a row; "" for a step that cannot be grouped. */
function groupKeyOf({ kind, from, to, label: { key, name }, fact, told, isRetry }: Step): string {
  if (!fact || isRetry) return "";
  if (told?.key === "processes-run") return `${told.key} ${fact.host}`;
  if (key !== "event" && !fact.subject.startsWith("pods/")) return "";
  const family = key === "event" ? name : fact.subject.replace(/-[^-/]+$/, "");
  return [kind, from?.lane, to?.lane, key, told?.key, family].join(" ");
}

export function groupsOf(steps: readonly Step[], began: number): Group[] {
  const groups: Group[] = [];
  const places = new Map<Step | undefined, number>();
  const alike = new Map<string, number>();
  const told = new Set<string>();
  let last = steps[0]?.at ?? began;
  for (const step of steps) {
    const wait = waitBefore(step, last, began, told);
    last = Math.max(last, step.at);
    const groupKey = groupKeyOf(step);
    let place = alike.get(groupKey) ?? -1;
    const group = groups[place];
    // A step never moves above its cause, and two steps of one pod are never merged.
    const joins =
      place >= (places.get(step.cause) ?? 0) &&
      group?.every(({ fact }) => fact?.subject !== step.fact?.subject);
    // A pod that merely lags its group gets no wait row.
    if (wait && (!joins || awaitedBy(step))) {
      place = groups.push([wait], [step]) - 1;
      alike.clear();
    } else if (joins) group?.push(step);
    else place = groups.push([step]) - 1;
    places.set(step, place);
    if (groupKey !== "") alike.set(groupKey, place);
  }
  return groups;
}

/** Abbreviates names to their common prefix: `web-a` and `web-b` become `web-…`. */
function commonPrefix(texts: readonly string[]): string {
  let [start = ""] = texts;
  if (texts.every((text) => text === start)) return start;
  while (!texts.every((text) => text.startsWith(start))) start = start.replace(/[^-]*-?$/, "");
  return `${start}…`;
}

/** Merges the list-valued caption fields of all steps in the group. */
function mergeCaptions(told: CaptionMessage, group: Group): CaptionMessage {
  const values = Object.entries(told.values).map(([name, value]): [string, unknown] => [
    name,
    Array.isArray(value)
      ? [...new Set(group.flatMap((step) => textsIn(at(step.told?.values, name))))]
      : value,
  ]);
  return Object.assign({}, told, { values: Object.fromEntries(values) });
}

export function rowOf(group: Group): Row {
  const [{ from, to, fact: _fact, message: _message, cause: _cause, ...content }] = group;
  const sentences = group.flatMap(({ fact, told }) => (fact && told ? fact.id : []));
  const about = group.flatMap(({ fact }) => (fact && captionOf(fact)?.about.filter(Boolean)) ?? []);
  // A Lease is not drawn, so its row is about the new holder.
  if (from && content.label.key === "lease") about.push(`${from.host}/${from.process}`);
  const row = {
    sentences,
    about,
    from: from?.lane ?? "",
    to: to?.lane ?? "",
    count: group.length,
    ...content,
  };
  if (group.length === 1) return row;
  const ofAll = (part: "name" | "value"): string => commonPrefix(group.map((step) => step.label[part]));
  return {
    ...row,
    label: label(row.label.key, ofAll("name"), ofAll("value")),
    told: row.told && mergeCaptions(row.told, group),
  };
}
