import type { WatchView } from "../../shared/contracts/actors";
import type { PacedBeat } from "../../shared/contracts/flights";
import type { CaptionMessage } from "../narration/caption-messages";
import type { Phrase } from "../narration/phrases";

/** A write acknowledged by the API server. */
export interface WriteView {
  readonly method: string;
  readonly resource: string;
  /** The revision of the write, or 0 if the object no longer exists. */
  readonly revision: number;
  /** Absent if the trace no longer has the object. */
  readonly object?: { readonly kind: string; readonly name: string };
}

/** One iteration of a control loop: observe, compare, act. */
export interface Compared {
  /** The controller's name, as in `--controllers`. */
  readonly by: string;
  /** The reconciled key, e.g. `default/web`. */
  readonly key: string;
  readonly want: Phrase;
  readonly have: Phrase;
  readonly action: Phrase;
}

export interface LoopView {
  readonly name: string;
  /** Number of keys queued or being processed. */
  readonly queue: number;
  readonly last?: Omit<Compared, "by"> & { readonly at: number };
}

/** Why a component cannot act. The page sets `undisclosed` while the user is to find that out. */
export interface Obstacle {
  readonly cause: "down" | "frozen" | "no-api" | "no-heartbeat" | "no-leader" | "disabled" | "undisclosed";
  /** The component, or the disabled controller. */
  readonly name: string;
  /** Set for a component of each node. */
  readonly host?: string;
}

/** A caption for an event and its causes. The page renders the text from key and values. */
export type CaptionView = CaptionMessage &
  PacedBeat & {
    /** Trace id of the event; increases with time. */
    readonly id: number;
    readonly at: number;
    /** The trace ID of the causing caption, or 0. Determines the indentation in the story. */
    readonly cause: number;
    /** Importance: 0 = story only, 1 = also the main caption, 2 = essential (failures and decisions). */
    readonly weight: 0 | 1 | 2;
    /** Routine activity of system pods, which is narrated only on request. */
    readonly background?: true;
    /** Ids to highlight: hosts, processes (`host/name`), pod UIDs, workload ids. */
    readonly about: readonly string[];
    /** Processes involved, in order, as `host/name`. Omitted for story-only captions. */
    readonly path?: readonly string[];
    /** Paths of the simultaneous events merged into this caption. */
    readonly besides?: readonly (readonly string[])[];
    /** The watch event that the actor reacted to. Absent if a timer, a probe or a user caused the action. */
    readonly watch?: WatchView;
    /** The watch events of the other actors in a merged caption, one for each. */
    readonly otherWatches?: readonly WatchView[];
    /** The write that the caption describes. */
    readonly wrote?: WriteView;
    /** The comparison behind the controller's decision. */
    readonly compared?: Compared;
    /** Keeps a component from doing what the second line predicts, and is shown in that line's place. */
    readonly obstacle?: Obstacle;
    /** Time of the last merged event, if any were merged. */
    readonly until?: number;
    /** Playback skipped to this beat, so its scene may also show later events. */
    readonly isLate?: true;
    /** Names in a command recorded by another build, each paired with its substitute. */
    readonly insteadOf?: readonly (readonly [string, string])[];
  };
