/** Host and slot of pods, by uid. */
export type Places = Readonly<Record<string, readonly [host: string, slot: number]>>;

/** The system's pods count from here, so they leave no holes among people's own. */
const FIRST_SYSTEM_SLOT = 10_000;

/**
 * Places for pods on a host's grid: a pod gets the first free one and keeps it for life; a freed one stays
 * empty until it is needed again, so that nothing on the stage ever moves by itself.
 */
export class Slots {
  readonly #byHost = new Map<string, (string | undefined)[]>();
  readonly #of = new Map<string, { readonly host: string; readonly slot: number }>();

  /** `places`: where pods stood in the picture that goes on; those that are not there any more are to be freed. */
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
