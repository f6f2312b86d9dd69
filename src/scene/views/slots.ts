/** Host and slot of pods, by uid. */
export type Places = Readonly<Record<string, readonly [host: string, slot: number]>>;

/** System pods start at this slot, so they leave no gaps among user pods. */
const FIRST_SYSTEM_SLOT = 10_000;

/**
 * Assigns pods to slots on a host's grid. A pod takes the first free slot and keeps it. Slots are never compacted,
 * so pods do not move on the stage.
 */
export class Slots {
  readonly #byHost = new Map<string, (string | undefined)[]>();
  readonly #of = new Map<string, { readonly host: string; readonly slot: number }>();

  /** @param places slots from the previous scene; the caller must free those of pods that no longer exist */
  constructor(places: Places = {}) {
    for (const [uid, [host, slot]] of Object.entries(places)) {
      const grid = this.#grid(host);
      if (slot < 0 || grid[slot] !== undefined) continue;
      grid[slot] = uid;
      this.#of.set(uid, { host, slot });
    }
  }

  /** The pod's slot on a host; moving to another host (being scheduled) gives a new one. */
  place(uid: string, host: string, isSystem = false): number {
    const known = this.#of.get(uid);
    if (known !== undefined) {
      if (known.host === host) return known.slot;
      this.free(uid);
    }
    const grid = this.#grid(host);
    let slot = isSystem && host !== "" ? FIRST_SYSTEM_SLOT : 0;
    while (grid[slot] !== undefined) slot++;
    grid[slot] = uid;
    this.#of.set(uid, { host, slot });
    return slot;
  }

  free(uid: string): void {
    const known = this.#of.get(uid);
    if (known === undefined) return;
    this.#of.delete(uid);
    const grid = this.#byHost.get(known.host);
    if (grid !== undefined) grid[known.slot] = undefined;
  }

  #grid(host: string): (string | undefined)[] {
    let grid = this.#byHost.get(host);
    if (grid === undefined) this.#byHost.set(host, (grid = []));
    return grid;
  }
}
