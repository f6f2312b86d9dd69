/** Opens the page's link and starts autosave. */
import { persistenceMessages } from "../../../i18n/persistence";
import { toastError } from "../actions/requests";
import { hasLesson, hasSession, setFragment } from "../navigation/address";
import { lookInside } from "../navigation/inside";
import { openLayer, updateDiagram, useNavigation } from "../navigation/navigation";
import { findLayer, type NavigationState } from "../navigation/layers";
import { navigationOfAddress } from "../navigation/serialize";
import { takeTwin } from "../session/bridge";
import { openSession } from "../session/stage";
import { setUpcomingCluster } from "../session/startup-progress";
import type { Drop } from "./drops";
import { openDrop } from "./files";
import { autosaveNow, keepReceivedSession, startAutosave } from "./autosave";
import { readLink } from "./link";
import { openLink } from "./share";
import { pageLocation } from "../navigation/page-source";

/** Reopens the views that the URL's query names, since opening a session resets them. */
export function showRequestedViews(requested: NavigationState): void {
  if (requested.diagram.view !== "machines") updateDiagram(requested.diagram);
  const place = findLayer(requested, "inside")?.place;
  if (place) lookInside(place);
}

/** Opens the session in the URL, if any, then clears the fragment. */
async function openFromUrl(requested: NavigationState): Promise<boolean> {
  const { hash } = location;
  if (hasLesson(hash)) openLayer({ name: "lesson" });
  try {
    const twin = await takeTwin();
    if (twin !== undefined) {
      await openSession(twin);
      keepReceivedSession();
      showRequestedViews(requested);
      return true;
    }
  } catch (error) {
    toastError(persistenceMessages().badLink, error);
  }
  if (!hasSession(hash)) return false;
  try {
    await openLink(hash, openSession);
    keepReceivedSession();
    showRequestedViews(requested);
    return true;
  } catch (error) {
    toastError(persistenceMessages().badLink, error);
    return false;
  } finally {
    // A later reload must not revert to the link's version of the session.
    setFragment("");
  }
}

/** Shows the linked cluster's machines while the worker loads. `openInitialUrl` reports an invalid link. */
export async function previewLinkedCluster(): Promise<void> {
  const link = await readLink(pageLocation().hash).catch(() => undefined);
  if (link) setUpcomingCluster(link.text);
}

let first: Promise<boolean> | undefined;

/**
 * Opens the URL that the page was loaded with, once.
 * @returns whether it opened a session
 */
export const openInitialUrl = (): Promise<boolean> =>
  (first ??= openFromUrl(useNavigation.getInitialState()));

/** Waits for the page's link, whose session would otherwise replace what was dropped. */
export async function openDropAfterLink(drop: Drop): Promise<void> {
  await openInitialUrl();
  openDrop(drop);
}

export async function initPersistence(): Promise<void> {
  window.addEventListener(
    "hashchange",
    () =>
      void openFromUrl(navigationOfAddress(pageLocation().search, "")).then((isOpened) =>
        isOpened ? autosaveNow() : undefined,
      ),
  );
  const opened = await openInitialUrl();
  await startAutosave(!opened);
}
