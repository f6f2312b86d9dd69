/** Starts the page's first cluster, and chooses the picture that is shown until it runs. */
import type { Snapshot } from "../../worker/client/client";
import { hasSession } from "../store/address";
import { hasTwin } from "../store/bridge";
import { startDefaultSession } from "../store/session";
import { coverStageDuring } from "../store/startup-progress";
import { useUi } from "../store/ui-store";
import { stageReady } from "./automation";

/** Reads the snapshot that `.config/opening-scene.mjs` embeds. */
function embeddedSnapshot(): Snapshot | undefined {
  const json = document.getElementById("opening-scene")?.textContent;
  // The same build wrote it.
  return json ? (JSON.parse(json) as Snapshot) : undefined;
}

async function openLinkedSession(): Promise<void> {
  const { openInitialUrl, previewLinkedCluster } = await import("../persistence/startup");
  await Promise.all([previewLinkedCluster(), stageReady]);
  await openInitialUrl();
}

export function startFirstSession(): void {
  const isLinked = hasSession(location.hash) || hasTwin();
  const isDefault = !isLinked && !useUi.getState().learning;
  // A startup failure reaches the store as `fatal`, which the page displays.
  startDefaultSession(isDefault ? embeddedSnapshot() : undefined).catch(() => undefined);
  if (isLinked) coverStageDuring(openLinkedSession()).catch(() => undefined);
}
