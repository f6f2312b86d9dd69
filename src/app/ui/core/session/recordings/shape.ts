/** Checks the structure on which the page relies when it stores a recording's frames. */
import { isRecord } from "../../../../../shared/data/record";
import type { Scene } from "../../../../worker/protocol/protocol";
import { OPENING_MESSAGES } from "../../../../worker/protocol/slide-recording";

type Fields = Readonly<Record<string, unknown>>;

const TABLES = [
  "hosts",
  "pods",
  "workloads",
  "services",
  "policies",
  "links",
  "volumes",
] satisfies (keyof Scene)[];

const isListOf = (value: unknown, isItem: (item: unknown) => boolean = isRecord): boolean =>
  Array.isArray(value) && value.every(isItem);

const isScene = (scene: unknown): boolean =>
  isRecord(scene) &&
  typeof scene["time"] === "number" &&
  TABLES.map((name) => scene[name]).every((table) => isRecord(table) && isListOf(Object.values(table))) &&
  ["health", "traffic", "cloud"].every((name) => isRecord(scene[name])) &&
  ["captions", "problems", "reportedProblems"].every((name) => isListOf(scene[name]));

function isFrame(frame: unknown): boolean {
  if (!isRecord(frame) || !isRecord(frame["delta"])) return false;
  const { time, upsert, remove, captions = [] } = frame["delta"];
  return (
    typeof time === "number" &&
    [frame["messages"], captions, ...(isRecord(upsert) ? Object.values(upsert) : [null])].every((list) =>
      isListOf(list),
    ) &&
    isRecord(remove) &&
    Object.values(remove).every((ids) => Array.isArray(ids))
  );
}

const isClock = (clock: unknown): boolean =>
  isRecord(clock) && typeof clock["time"] === "number" && isRecord(clock["pace"]) && isListOf(clock["marks"]);

const CHECKS: Readonly<Record<(typeof OPENING_MESSAGES)[number], (message: Fields) => boolean>> = {
  history: ({ entries }) => isListOf(entries),
  recording: ({ scene, moments }) => (scene === undefined || isScene(scene)) && isListOf(moments, isFrame),
  branches: ({ branches }) => isRecord(branches) && isListOf(branches["branches"]),
  snapshot: ({ scene, clock, config }) => isScene(scene) && isClock(clock) && isRecord(config),
  frame: (frame) => isFrame(frame) && isClock(frame["clock"]) && isListOf(frame["passed"] ?? [], isFrame),
};

/** True for the messages of one opened session. No other message, such as a request for consent, is accepted. */
export const isOpening = (messages: readonly unknown[]): boolean =>
  messages.every((one) => isRecord(one) && OPENING_MESSAGES.some((t) => t === one["t"] && CHECKS[t](one))) &&
  messages.filter((one) => isRecord(one) && one["t"] === "snapshot").length === 1;

export const isPosition = (position: unknown): boolean =>
  isRecord(position) && typeof position["time"] === "number" && typeof position["hash"] === "string";
