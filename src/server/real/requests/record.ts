import { writeFileSync } from "node:fs";
import type { Target } from "../target";
import { RECORD_FILE, summary, writeAnswers, type Answered } from "./answers";
import { generateRequests } from "./generator";

/** Sends all generated requests. They create a Node, so they need exclusive use of the cluster. */
export async function playRequests(target: Target): Promise<Answered[]> {
  const answers: Answered[] = [];
  for (const { subject, change, pause = 0, ...request } of generateRequests()) {
    const { status, body } = await target.request(request);
    answers.push({ subject, change, answer: summary(status, body) });
    if (pause > 0) await target.wait(pause);
  }
  return answers;
}

/** Overwrites the recording with a real cluster's responses. */
export async function recordRequests(target: Target): Promise<void> {
  writeFileSync(RECORD_FILE, writeAnswers(await playRequests(target)));
}
