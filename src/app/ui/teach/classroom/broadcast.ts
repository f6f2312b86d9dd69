/** The stage's outgoing log: all that a late joiner needs, kept so that it can be republished. */
import { shallow } from "zustand/shallow";
import { isInsideOpen } from "../../core/navigation/inside";
import { useNavigation } from "../../core/navigation/navigation";
import { dockTabOf, type NavigationState } from "../../core/navigation/layers";
import { insideStateOf } from "../../core/navigation/serialize";
import { useUi } from "../../core/settings/ui-store";
import { COMPACTION_KEYS, type ClassEntry } from "../../../class/entry";
import { MemoryLog } from "../../../class/memory-log";
import { randomId } from "../../../class/random-id";
import { splitClassEntry, splitImage } from "../../../class/split-entry";
import { useBoard } from "../../core/session/board";
import { useClassRun } from "../../core/session/class-run";
import { imageWithId } from "../../core/session/images";
import { startLeading } from "./lockstep";
import { useTestReports } from "../../learn/controller-editor/tests/test-report";
import { useMapDetails } from "../../core/settings/map-details";

export const broadcastLog = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);

function broadcast(entry: ClassEntry): void {
  // Drop entries that precede the cluster's `begin` entry.
  if (entry.t === "begin" || broadcastLog.size > 0)
    for (const piece of splitClassEntry(entry)) void broadcastLog.append(piece);
}

/** The ids of the images in the log. */
const loggedImages = new Set<string>();

function broadcastImages(ids: readonly string[]): void {
  for (const id of ids) {
    const image = loggedImages.has(id) ? undefined : imageWithId(id);
    if (!image) continue;
    loggedImages.add(id);
    for (const part of splitImage(image)) broadcast(part);
  }
}

export const broadcastHeartbeat = (): void => broadcast({ t: "alive" });

function broadcastTally(): void {
  const { board, tally } = useBoard.getState();
  const question = board?.question?.id;
  if (question !== undefined && tally !== null) broadcast({ t: "tally", question, counts: tally });
}

const broadcastInside = (): void =>
  broadcast({ t: "inside", inside: insideStateOf(useNavigation.getState()) });

const broadcastTests = (): void => broadcast({ t: "tests", report: useTestReports.getState().own });

const showsGap = (state: NavigationState = useNavigation.getState()): boolean => dockTabOf(state) === "gap";

const broadcastView = (): void =>
  broadcast({
    t: "view",
    view: useNavigation.getState().diagram,
    gap: showsGap(),
    systemPods: useUi.getState().systemPods,
    ...useMapDetails.getState(),
  });

const broadcastClassId = (): void => broadcast({ t: "class", id: useClassRun.getState().id });

export const recallStudents = (): void => broadcast({ t: "come-back", id: randomId() });

/** Broadcasts this page's changes for as long as it is open. */
export function startBroadcasting(): void {
  startLeading((entry) => {
    broadcast(entry);
    if (entry.t === "stand") broadcastImages(Object.values(entry.projection?.slide.images ?? {}));
    if (entry.t !== "begin") return;
    loggedImages.clear();
    broadcastClassId();
    broadcast({ t: "board", board: useBoard.getState().board });
    broadcastTally();
    if (useTestReports.getState().own) broadcastTests();
    if (isInsideOpen()) broadcastInside();
    broadcastView();
  });
  useClassRun.subscribe((now, before) => now.id !== before.id && broadcastClassId());
  useMapDetails.subscribe((now, before) => shallow(now, before) || broadcastView());
  useUi.subscribe((now, before) => now.systemPods !== before.systemPods && broadcastView());
  useNavigation.subscribe((now, before) => {
    if (now.diagram !== before.diagram || showsGap(now) !== showsGap(before)) broadcastView();
    if (!shallow(insideStateOf(now), insideStateOf(before))) broadcastInside();
  });
  useTestReports.subscribe((now, before) => now.own !== before.own && broadcastTests());
  useBoard.subscribe((now, before) => {
    if (now.board !== before.board) broadcast({ t: "board", board: now.board });
    if (now.tally !== before.tally) broadcastTally();
  });
}
