import type { EndpointSlice } from "../../api/types";
import type { Kernel } from "../../../machine/kernel/kernel";
import { SECOND, type Micros } from "../../../machine/kernel/time";

/** A written slice that is not observed within this time is assumed deleted. */
export const EXPECTATION_TIMEOUT = 10 * SECOND;

interface Writes {
  /** Slice → the revision that was written, and when. */
  readonly expected: Map<string, { readonly revision: number; readonly at: Micros }>;
  /** Slices deleted by this controller. */
  readonly deleted: Set<string>;
  /** A sync was deferred until the cache catches up. */
  owed: boolean;
}

/** Classifies a watch event: our own write, the last write that a sync awaits, or an external write. */
export type Seen = "known" | "caught-up" | "foreign";

/**
 * Tracks writes until the watch delivers them, so that no sync uses stale slices (upstream
 * `endpointslice/util/endpointslice_tracker.go`).
 */
export class WrittenSlices {
  readonly #kernel: Kernel;
  readonly #byService = new Map<string, Writes>();

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Records a write to a slice; `cached` is its version in the informer cache. */
  wrote(service: string, slice: EndpointSlice, cached: EndpointSlice | undefined): void {
    const revision = Number(slice.metadata.resourceVersion);
    // The watch event may have arrived before the response.
    if (cached !== undefined && Number(cached.metadata.resourceVersion) >= revision) return;
    this.#writes(service).expected.set(slice.metadata.name, { revision, at: this.#kernel.now });
  }

  deletes(service: string, slice: EndpointSlice): void {
    this.#writes(service).deleted.add(slice.metadata.name);
  }

  /** True if a sync must wait for the cache; `seen` reports when it has caught up. */
  waits(service: string): boolean {
    const writes = this.#byService.get(service);
    if (writes === undefined) return false;
    for (const [name, { at }] of writes.expected) {
      if (this.#kernel.now - at > EXPECTATION_TIMEOUT) writes.expected.delete(name);
    }
    writes.owed = writes.expected.size > 0;
    return writes.owed;
  }

  /** Handles an add or update event. */
  seen(service: string, slice: EndpointSlice): Seen {
    const writes = this.#byService.get(service);
    const expected = writes?.expected.get(slice.metadata.name);
    if (writes === undefined || expected === undefined) return "foreign";
    const revision = Number(slice.metadata.resourceVersion);
    if (revision < expected.revision) return "known";
    writes.expected.delete(slice.metadata.name);
    if (revision > expected.revision) return "foreign";
    if (!writes.owed || writes.expected.size > 0) return "known";
    writes.owed = false;
    return "caught-up";
  }

  /** Handles a delete event. Returns true if this controller deleted the slice. */
  gone(service: string, slice: EndpointSlice): boolean {
    const writes = this.#byService.get(service);
    writes?.expected.delete(slice.metadata.name);
    return writes?.deleted.delete(slice.metadata.name) ?? false;
  }

  forget(service: string): void {
    this.#byService.delete(service);
  }

  #writes(service: string): Writes {
    let writes = this.#byService.get(service);
    if (writes === undefined) {
      writes = { expected: new Map(), deleted: new Set(), owed: false };
      this.#byService.set(service, writes);
    }
    return writes;
  }
}
