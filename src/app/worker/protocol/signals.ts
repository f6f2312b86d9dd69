/** Messages to the worker that are not requests. */

/** Sent after a period of silence. A responsive worker replies with `alive`. */
export interface Ping {
  readonly ping: true;
}

/** Sent when the tab is hidden or shown. Standby clusters do not advance in a hidden tab. */
export interface Visibility {
  readonly hidden: boolean;
}

/** The page has drawn the frame of this number; the worker may send the next. */
export interface Ack {
  readonly ack: number;
}

/** Discards everything but loaded code, so that the worker can serve another owner. It confirms with `reset`. */
export interface Reset {
  readonly reset: true;
}
