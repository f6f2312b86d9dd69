import { writeFileSync } from "node:fs";
import type { Target } from "../target";
import { RECORD_FILE, summarizeResponse, formatResponses, type RecordedResponse } from "./responses";
import { generateRequests } from "./generator";

/** Sends all generated requests. They create a Node, so they need exclusive use of the cluster. */
export async function sendGeneratedRequests(target: Target): Promise<RecordedResponse[]> {
  const responses: RecordedResponse[] = [];
  for (const { subject, change, pause = 0, ...request } of generateRequests()) {
    const { status, body } = await target.request(request);
    responses.push({ subject, change, answer: summarizeResponse(status, body) });
    if (pause > 0) await target.wait(pause);
  }
  return responses;
}

/** Overwrites the recording with a real cluster's responses. */
export async function recordRequests(target: Target): Promise<void> {
  writeFileSync(RECORD_FILE, formatResponses(await sendGeneratedRequests(target)));
}
