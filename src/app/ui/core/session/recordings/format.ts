/** A slide's recording as text: a header, and a line of JSON for each message and response, deflated. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import hashes from "virtual:recorder";
import type { OpeningMessage, SlideRecording } from "../../../../worker/protocol/slide-recording";
import { pack, unpack } from "../../persistence/packed";
import { forEachInSlices } from "../../scheduling/slices";
import { isOpening, isPosition } from "./shape";

export interface PackedRecording {
  /** The `digestOf` its data. */
  readonly id: string;
  readonly data: string;
}

interface Header {
  readonly build: string;
  readonly position: SlideRecording["position"];
  readonly messageCount: number;
  /** Each query's key, and the number of its response. Equal responses are stored once. */
  readonly queries: readonly (readonly [string, number])[];
}

export const { engine: ENGINE_BUILD, recorder: RECORDER_BUILD } = hashes;

export const digestOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 24);

const INFINITE = `\u0000${RECORDER_BUILD}`;
const MARKED_INFINITY = new RegExp(`"(-?)\\\\u0000${RECORDER_BUILD}"`, "g");

const markInfinity = (_name: string, value: unknown): unknown =>
  value === Infinity ? INFINITE : value === -Infinity ? `-${INFINITE}` : value;

/** JSON has no infinite number, but one that overflows is parsed as such. Undefined gives "". */
export const toJson = (value: unknown): string =>
  value === undefined ? "" : JSON.stringify(value, markInfinity).replaceAll(MARKED_INFINITY, "$11e999");

export async function packRecording({
  messages,
  position,
  responses,
}: SlideRecording): Promise<PackedRecording> {
  const numbers = new Map([...new Set(responses.values())].map((json, number) => [json, number]));
  const queries = [...responses].map(([key, json]) => [key, numbers.get(json) ?? 0] as const);
  const header: Header = { build: RECORDER_BUILD, position, messageCount: messages.length, queries };
  const lines: string[] = [];
  await forEachInSlices([header, ...messages], (one) => lines.push(toJson(one)));
  const data = await pack([...lines, ...numbers.keys()].join("\n"));
  return { id: digestOf(data), data };
}

/** Rejects a recording that is damaged, is from another build, or unpacks to more than `maxBytes`. */
export async function unpackRecording(
  { id, data }: PackedRecording,
  maxBytes = Infinity,
): Promise<SlideRecording> {
  if (digestOf(data) !== id) throw new Error("the recording is damaged");
  const [first = "", ...lines] = (await unpack(data, maxBytes)).split("\n");
  const { build, position, messageCount, queries }: Header = JSON.parse(first);
  if (build !== RECORDER_BUILD) throw new Error("the recording is from another build");
  const messages: OpeningMessage[] = [];
  await forEachInSlices(lines.slice(0, messageCount), (line) => messages.push(JSON.parse(line)));
  if (!isOpening(messages) || !isPosition(position)) throw new Error("the recording is damaged");
  const responses = new Map<string, string>();
  for (const [key, number] of queries) {
    const json = lines[messageCount + number];
    if (json !== undefined) responses.set(key, json);
  }
  return { messages, position, responses };
}
