/** All that a worker would tell the page about an open slide. */
import { compareText } from "../../../shared/text/compare";
import type { FromWorker, PageRequest, PositionResponse } from "./protocol";

export const OPENING_MESSAGES = ["history", "recording", "branches", "snapshot", "frame"] as const;

export type OpeningMessage = Extract<FromWorker, { t: (typeof OPENING_MESSAGES)[number] }>;

export interface SlideRecording {
  /** The messages that precede the responses to `open`, and to a `stand` behind it. */
  readonly messages: readonly OpeningMessage[];
  readonly position: PositionResponse;
  /** The responses to the views' queries as JSON, by `queryKey`. "" stands for undefined. */
  readonly responses: ReadonlyMap<string, string>;
}

/** `known` only lets the worker omit a response that the page already has. */
function canonical(name: string, value: unknown): unknown {
  if (name === "known") return undefined;
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => compareText(a, b)));
}

/** Equal for two requests only if a paused cluster gives them the same response. */
export const queryKey = (request: PageRequest): string => JSON.stringify(request, canonical);
