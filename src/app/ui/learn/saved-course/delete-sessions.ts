/** A session's history has the files of each folder that was applied or used in the terminal. */
import { readJson } from "../../../../shared/data/read-json";
import { at, listIn, textIn } from "../../../../shared/data/record";
import { hasLabWork } from "../../core/labs/restore-folder";
import { discardSessionsWith } from "../../core/persistence/autosave";
import { DEFAULT_CONFIG } from "../../core/scene/cluster-store";
import { afterStageRequests, startSession, useStage } from "../../core/session/stage";
import { hasActivity } from "../../core/session/stage-reducer";
import { sendToWorker } from "../../core/session/worker-connection";

const hasLabFiles = (session: string): boolean =>
  listIn(at(readJson(session), "lines"))
    .flatMap((line) => listIn(at(line, "entries")))
    .flatMap((entry) => listIn(at(entry, "command.folders")))
    .some((folder) => hasLabWork({ id: textIn(folder, "id") }));

/** Deletes the unnamed sessions that have a lab's files. Close the lab first. */
export async function deleteLabSessions(): Promise<void> {
  await afterStageRequests();
  // A lab's cluster stays if the user had none, or if a deck hides it. It would be saved again.
  const shown = await sendToWorker({ t: "save" }).catch(() => "");
  if (hasLabFiles(shown) || hasActivity(useStage.getState(), "lab")) await startSession(DEFAULT_CONFIG);
  await discardSessionsWith(hasLabFiles);
}
