import { expect, it } from "vitest";
import { RECORDING_LIMITS } from "../../../../class/entry";
import { splitRecording } from "../../../../class/split-entry";
import type { SlideRecording } from "../../../../worker/protocol/slide-recording";
import { pack, unpack } from "../../persistence/packed";
import { DEFAULT_CONFIG } from "../../scene/cluster-store";
import { blankRecording } from "./blank";
import {
  digestOf,
  packRecording,
  RECORDER_BUILD,
  toJson,
  unpackRecording,
  type PackedRecording,
} from "./format";
import { receivedSession, recordingPartReceived } from "./received";

const blank = blankRecording(DEFAULT_CONFIG);
const lead = { config: DEFAULT_CONFIG, engine: blank.position.engine, entries: [], stand: blank.position };

async function isAccepted({ id, data }: PackedRecording, leader = lead): Promise<boolean> {
  for (const part of splitRecording(id, data)) recordingPartReceived(part);
  return (await receivedSession(id, leader)) !== undefined;
}

async function edited(edit: (text: string) => string): Promise<PackedRecording> {
  const data = await pack(edit(await unpack((await packRecording(blank)).data, Infinity)));
  return { id: digestOf(data), data };
}

const withResponse = (json: string): SlideRecording => ({ ...blank, responses: new Map([["key", json]]) });

it("keeps messages and responses through packing, also infinite numbers and empty responses", async () => {
  const value = { until: Infinity, since: -Infinity, text: 'Infinity\n"\u0000' };
  const recording = {
    ...blank,
    responses: new Map([
      ["a", toJson(value)],
      ["b", toJson(undefined)],
      ["c", toJson(value)],
    ]),
  };
  const unpacked = await unpackRecording(await packRecording(recording));
  expect(unpacked).toEqual(recording);
  expect(JSON.parse(unpacked.responses.get("c")!)).toEqual(value);
});

it("accepts a whole recording of the leader's run, and of no other", async () => {
  const packed = await packRecording(blank);
  expect(await isAccepted(packed)).toBe(true);
  expect(await isAccepted(packed, { ...lead, stand: { ...lead.stand, hash: "other" } })).toBe(false);
  expect(await isAccepted(packed, { ...lead, engine: "other" })).toBe(false);
  expect(await receivedSession("unknown", lead)).toBeUndefined();
});

it.each<[string, (text: string) => string]>([
  ["is from another build", (text) => text.replace(RECORDER_BUILD, "other")],
  ["is cut off", (text) => text.slice(0, text.length / 2)],
  ["is no JSON", () => "text"],
  ["has a scene without pods", (text) => text.replace('"pods":{}', '"pods":null')],
  ["has another kind of message", (text) => text.replace('"t":"history"', '"t":"fatal"')],
  ["unpacks beyond the limit", (text) => text + "\n".padEnd(RECORDING_LIMITS.unpackedBytes)],
])("refuses a recording that %s", async (_, edit) => {
  expect(await isAccepted(await edited(edit))).toBe(false);
});

it("refuses data that does not match its id", async () => {
  const [one, other] = [await packRecording(withResponse("1")), await packRecording(withResponse("2"))];
  expect(await isAccepted({ id: one.id, data: other.data })).toBe(false);
});

it("drops the oldest parts beyond its limit", async () => {
  const packed = await packRecording(withResponse("3"));
  expect(await isAccepted(packed)).toBe(true);
  const data = "x".repeat(RECORDING_LIMITS.chars);
  for (let index = 0; index * data.length < RECORDING_LIMITS.keptChars; index++)
    recordingPartReceived({ t: "recording", id: "large", index, data });
  expect(await receivedSession(packed.id, lead)).toBeUndefined();
});
