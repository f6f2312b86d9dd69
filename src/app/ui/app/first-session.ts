/** Starts the page's first cluster, and chooses the picture that is shown until it runs. */
import type { Snapshot } from "../../worker/client/client";
import { hasSession, setAddress } from "../store/address";
import { isLayerOpen } from "../store/navigation";
import { hasTwin } from "../store/bridge";
import { buildConfigOf, controlPlaneProblem, hasAddress, withBuildParams } from "../store/build-address";
import { followsClass } from "../store/classes";
import { useCluster, type ClusterState } from "../store/cluster-store";
import { startDefaultSession } from "../store/session-startup";
import { coverStageDuring } from "../store/startup-progress";
import { stageReady } from "./automation";
import { toast } from "../store/ui-store";
import { text } from "../../i18n/text";
import { attempt } from "../actions/requests";

/** Reads the snapshot that `.config/opening-scene.mjs` embeds. */
function embeddedSnapshot(): Snapshot | undefined {
  const json = document.getElementById("opening-scene")?.textContent;
  // The cast is safe, because the same build wrote the JSON.
  return json ? (JSON.parse(json) as Snapshot) : undefined;
}

async function openLinkedSession(): Promise<void> {
  const { openInitialUrl, previewLinkedCluster } = await import("../persistence/startup");
  await Promise.all([previewLinkedCluster(), stageReady]);
  await openInitialUrl();
}

/** Keeps `?build` and `?controlPlane` in line with the cluster, unless a lesson or class provides it. */
function syncBuildAddress({ config }: ClusterState, before: ClusterState): void {
  if (config === before.config) return;
  const address = new URL(location.href);
  if (!hasAddress(config) && !buildConfigOf(address.search)) return;
  address.search = withBuildParams(
    address.search,
    isLayerOpen("lesson") || followsClass() ? undefined : config,
  );
  setAddress(address);
}

export function startFirstSession(languageLoaded: Promise<unknown>): void {
  const isLinked = hasSession(location.hash) || hasTwin();
  const isFree = !isLinked && !isLayerOpen("lesson");
  const isLecture = isFree && new URLSearchParams(location.search).has("lecture");
  const isDefault = isFree && !isLecture;
  const problem = isDefault ? controlPlaneProblem(location.search) : undefined;
  // The language has loaded once the stage is ready.
  if (problem)
    void stageReady.then(() => toast("bad", text.scenario.badAddress, text.scenario.conflicts[problem]));
  const config = isDefault && !problem ? buildConfigOf(location.search) : undefined;
  // A startup failure reaches the store as `fatal`, which the page displays.
  startDefaultSession(isDefault && !config ? embeddedSnapshot() : undefined, config).catch(() => undefined);
  useCluster.subscribe(syncBuildAddress);
  if (isLinked) coverStageDuring(openLinkedSession()).catch(() => undefined);
  if (isLecture)
    attempt(
      text.top.present,
      coverStageDuring(
        Promise.all([import("../lecture/open"), languageLoaded]).then(([{ openLecture }]) => openLecture()),
      ),
    );
}
