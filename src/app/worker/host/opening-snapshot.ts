/** The build runs this module (`.config/opening-scene.mjs`) to embed the default cluster's first scene in the page. */
// Registers the same units as in the worker.
import "../../../engine/lazy/load";
import { PAGE_CLUSTER } from "../../../cluster/default-cluster";
import { Session } from "./session";

/** Boots the default cluster as the page does. @returns its first snapshot as JSON */
export function serializeOpeningSnapshot(): string {
  const session = new Session(() => 0);
  session.handle({ t: "init", config: PAGE_CLUSTER, withStandby: false }, () => undefined);
  session.handle({ t: "play" }, () => undefined);
  return JSON.stringify(session.frame(1));
}
