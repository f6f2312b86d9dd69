/** The recordings that a class's log has delivered. They stay in memory, apart from the page's own. */
import { RECORDING_LIMITS, type RecordingPart } from "../../../../class/entry";
import { isRecordedRun, RecordedSession } from "../../../../worker/client/recorded-session";
import type { LeaderState } from "../../../../worker/protocol/protocol";
import { unpackRecording } from "./format";
import { keepingStep } from "./keep-step";

/** The oldest first. */
const parts = new Map<string, string>();

const keyOf = (id: string, index: number): string => `${id} ${index}`;

export function recordingPartReceived({ id, index, data }: RecordingPart): void {
  if (typeof data !== "string" || data.length > RECORDING_LIMITS.chars) return;
  parts.set(keyOf(id, index), data);
  let total = [...parts.values()].reduce((sum, { length }) => sum + length, 0);
  for (const [key, { length }] of parts) {
    if (total <= RECORDING_LIMITS.keptChars && parts.size <= RECORDING_LIMITS.keptParts) break;
    parts.delete(key);
    total -= length;
  }
}

/** Undefined unless this recording has arrived whole, is of this build, and has the leader's run. */
export async function receivedSession(id: string, lead: LeaderState): Promise<RecordedSession | undefined> {
  let data = "";
  for (let index = 0; parts.has(keyOf(id, index)); index++) data += parts.get(keyOf(id, index));
  if (data.length > RECORDING_LIMITS.chars) return undefined;
  const recording = await unpackRecording({ id, data }, RECORDING_LIMITS.unpackedBytes).catch(
    () => undefined,
  );
  return recording && isRecordedRun(lead, recording)
    ? new RecordedSession(recording, { lead }, { onMismatch: keepingStep })
    : undefined;
}
