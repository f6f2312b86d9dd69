/**
 * Records the saved sessions that ended with a responsive worker and no code awaiting consent. Only their controllers
 * run without a question when restored. Uses localStorage, since an unloading page cannot wait for IndexedDB.
 */
import { loadPreference, savePreference } from "../settings/preferences";

const KEY = "clean-exits";
const MAX_IDS = 100;

const loadIds = (): string[] => loadPreference(KEY)?.split(" ") ?? [];

export const hadCleanExit = (id: string): boolean => loadIds().includes(id);

export function setCleanExit(id: string, isClean: boolean): void {
  const others = loadIds().filter((other) => other !== id);
  savePreference(KEY, (isClean ? [id, ...others] : others).slice(0, MAX_IDS).join(" "));
}
