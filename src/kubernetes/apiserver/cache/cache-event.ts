import type { WatchEvent } from "../../../shared/http/http";
import type { ApiObject } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";

/** A change to one object in the watch cache. */
export interface CacheEvent {
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  /** The new state; for DELETED the last one, with the revision of the deletion. */
  readonly object: ApiObject;
  /** The state before; undefined for ADDED. */
  readonly prev: ApiObject | undefined;
  readonly revision: number;
  readonly at: Micros;
  /** True for background traffic such as heartbeats. */
  readonly quiet: boolean;
  /** The watch event shared by all watchers without a selector. */
  readonly wire: WatchEvent;
}
