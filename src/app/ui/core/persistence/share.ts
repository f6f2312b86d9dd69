/** Shares a session as a link or a transcript, and opens shared sessions. */
import { openRequestTour } from "../actions/request-actions";
import { addressWith, hasSession } from "../navigation/address";
import { lookInside } from "../navigation/inside";
import {
  getDockTab,
  getLayer,
  select,
  showGap,
  updateDiagram,
  useNavigation,
} from "../navigation/navigation";
import { recentre, takeCamera, useUi } from "../settings/ui-store";
import { text } from "../../../i18n/text";
import { captionToString } from "../../../i18n/captions";
import { clockText } from "../../../i18n/units";
import { currentScene, useCluster } from "../scene/cluster-store";
import { openSession } from "../session/stage";
import { lookAtTime } from "../playback/time-navigation";
import { sendToWorker } from "../session/worker-connection";
import { fragmentOf, readLink } from "./link";

/** A URL that opens this session with the current view. */
export async function currentSessionLink(): Promise<string> {
  const { looking } = useCluster.getState();
  const { camera } = useUi.getState();
  const { selected, diagram } = useNavigation.getState();
  const shown = {
    inside: getLayer("inside")?.place,
    diagram,
    gap: getDockTab() === "gap",
    tour: getLayer("tour"),
  };
  const saved = await sendToWorker({ t: "save", brief: true });
  return addressWith(await fragmentOf(saved, { at: looking?.time, selected, camera, ...shown }));
}

/** Opens a link and restores its view. */
export async function openLink(link: string, open: typeof openSession): Promise<void> {
  const { text: saved, view } = await readLink(link);
  await open(saved);
  if (view.tour) openRequestTour(view.tour.trace, view.tour.stop);
  select(view.selected);
  if (view.camera) takeCamera(view.camera);
  else recentre();
  if (view.at !== undefined) lookAtTime(view.at);
  if (view.inside) lookInside(view.inside);
  if (view.diagram) updateDiagram(view.diagram);
  if (view.gap) showGap(true);
}

const openOwn = (saved: string): Promise<void> => openSession(saved, "own");

/** Opens a session from its serialized text or from a link. Used by scripts, so it does not prompt for consent. */
export const openAny = (input: string): Promise<void> =>
  hasSession(input) ? openLink(input, openOwn) : openOwn(input);

/** The story so far, one caption per line. */
export function transcript(): string {
  const { story } = useCluster.getState();
  const opened = currentScene()?.openedAt ?? 0;
  const lines = story
    .filter(({ at }) => at >= opened)
    .map((caption) => `${clockText(caption.at - opened)}  ${captionToString(caption)}`);
  return `${text.appName}\n\n${lines.join("\n")}\n`;
}
