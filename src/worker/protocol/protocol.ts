/**
 * The boundary between the page and the worker: plain, structured-clone safe records, and nothing else.
 *
 * The page sends requests; each with an `id` is answered by one `reply`. The worker posts at most one `frame`
 * per animation frame, and the next only after the page's `ack`, so a slow or hidden tab coalesces changes
 * instead of queueing them.
 */
import type { GapQuery } from "../../scene/gap/types";
import type { ObjectsQuery } from "../../scene/objects/types";
import type { SequenceQuery } from "../../scene/sequence/types";
import type { Part } from "./pieces";
import type { TwinFault } from "../../scene/twin-faults";
import type { Twin } from "../../shared/twin";
import type { ClusterConfig, Command, History, HistoryEntry } from "../../sim/cluster/commands";
import type { Future, Progress, Variation } from "../../futures/experiment";
import type { BridgeOffer, BridgeState } from "./bridge";
import type { Deed } from "../../scene/deeds";
import type { InsideQuery } from "../../scene/inside/types";
import type { InspectTarget } from "../../scene/inspect-types";
import type { Places } from "../../scene/slots";
import type { CaptionView, MessageView, Scene, SceneDelta } from "../../scene/types";
import type { ObjectRef } from "../../sim/userland/io";
import type { ShellInput } from "../../sim/terminal/terminal";

export type { ObjectRef, ShellInput };

export type * from "../../sim/cluster/commands";
export type * from "../../scene/deeds";
export type * from "../../scene/types";
export type { Places };
export type { ObjectsView } from "../../scene/objects/types";
export type { SequenceView } from "../../scene/sequence/types";
export type { GapView } from "../../scene/gap/types";
export type { InsideView } from "../../scene/inside/types";
export type * from "../../scene/inspect-types";
export type * from "../../scene/why/reasons";
export type { BridgeState } from "./bridge";
export type { Future, Progress, Variation };

/**
 * How virtual time follows wall time.
 * `speed` is virtual seconds per wall second (0.001 …); `max` is as fast as it goes; `director` stands still while
 * a decision is told and hurries through the waits between.
 */
export type Pace =
  | { readonly mode: "director" }
  | { readonly mode: "speed"; readonly speed: number }
  | { readonly mode: "max" };

/** How far a single step goes: one kernel event, the next message that matters, or the next decision (a caption). */
export type StepKind = "event" | "message" | "decision";

/** A branch of the session, as the worker keeps it. */
export interface BranchRecord {
  readonly id: number;
  /** As the user calls it; "" for none. */
  readonly name: string;
  /** The time that it has reached. */
  readonly time: number;
  readonly entries: readonly HistoryEntry[];
  /** Build of the simulation that lived it, and how the run went there; absent: this one. */
  readonly engine?: string;
  readonly checkpoints?: History["checkpoints"];
}

/** What the page says of a twin. */
export type TwinView = Pick<Twin, "name" | "takenAt" | "guesses"> & { readonly faults: readonly TwinFault[] };

/** What the page asks of the worker. */
export type PageRequest =
  /**
   * Build a cluster and run it to the moment when the stage opens. `spare`: a second one may stand ready just before
   * the last action, so that going back takes no time.
   */
  | { readonly t: "init"; readonly config: ClusterConfig; readonly spare?: boolean }
  /**
   * After a worker broke or hung: the session as the page knows it, its current branch up to the last entry;
   * `withoutLast` only to just before what was done last, be it an action or a look.
   */
  | {
      readonly t: "recover";
      readonly config: ClusterConfig;
      readonly branch: number;
      readonly branches: readonly BranchRecord[];
      readonly withoutLast: boolean;
      readonly spare?: boolean;
      /** The text that the session came from, if that has a twin. */
      readonly twin?: string;
    }
  /** Another session from its text; refused with a reason, and then nothing has changed. */
  | { readonly t: "open"; readonly text: string }
  /** The session as a text: all its branches. */
  /** What another branch looked like; the cluster stays where it is. */
  | { readonly t: "film"; readonly branch: number }
  /** `brief`: with no more checkpoints than one a line. */
  | { readonly t: "save"; readonly brief?: boolean }
  /**
   * The cluster goes to an instant of a branch: after `done` entries of its history, at `time`. Without them: to its
   * end, to go on there; else a new branch begins, and the one that was stays. `film`: what is on the way is recorded.
   * `more` was done after those entries, in a future that another worker has lived.
   */
  | {
      readonly t: "go";
      readonly branch: number;
      readonly at?: {
        readonly done: number;
        readonly time: number;
        readonly more?: readonly HistoryEntry[];
      };
      readonly film?: boolean;
      readonly places?: Places;
    }
  | { readonly t: "name-branch"; readonly branch: number; readonly name: string }
  | { readonly t: "drop-branch"; readonly branch: number }
  | { readonly t: "command"; readonly command: Command }
  | { readonly t: "play" }
  | { readonly t: "pause" }
  | { readonly t: "pace"; readonly pace: Pace }
  /** How long it takes to read a beat, in wall milliseconds: the page knows its words. */
  | { readonly t: "linger"; readonly beat: number; readonly ms: number }
  | { readonly t: "step"; readonly kind: StepKind; readonly patient?: boolean }
  /** Run as fast as it goes until this virtual time (µs since boot), then pause. */
  | { readonly t: "run-until"; readonly time: number }
  /** Back to just before the last action. */
  | { readonly t: "undo"; readonly places?: Places }
  /** Back to the moment when the stage opened. */
  | { readonly t: "restart"; readonly places?: Places }
  /** An API request of the operator's workstation; answered when the response has arrived in simulated time. */
  | {
      readonly t: "request";
      readonly request: Extract<Command, { type: "http" }>["request"];
    }
  /** Runs a line in a terminal of the workstation; answered when it is done. Its output comes with the frames. */
  | { readonly t: "shell"; readonly session: string; readonly line: string; readonly width: number }
  /** Ctrl+C, text or the editor's content for a line that runs. */
  | { readonly t: "shell-input"; readonly id: string; readonly input: ShellInput }
  /** What Tab may put at the end of `text`, the line up to the cursor. */
  | { readonly t: "complete"; readonly session: string; readonly text: string; readonly width: number }
  /** Where a terminal's shell is, and what was typed into it. */
  | { readonly t: "shell-state"; readonly session: string }
  /** Must more text follow before this line can be run? */
  | { readonly t: "unfinished"; readonly line: string }
  /** The recorded object, its events, and why-facts, for the inspector; as of now, or of an earlier time. */
  | { readonly t: "inspect"; readonly target: InspectTarget; readonly at?: number }
  | { readonly t: "objects"; readonly query: ObjectsQuery }
  | { readonly t: "sequence"; readonly query: SequenceQuery }
  | { readonly t: "gap"; readonly query: GapQuery }
  /** What happens inside a component; null: nobody looks any more. */
  | { readonly t: "inside"; readonly query: InsideQuery | null }
  /** Time stands while the stations of a round are told, as it does for a beat. */
  | { readonly t: "hold"; readonly on: boolean }
  /** Connect to the bridge of the server that the page came from, so that clients outside reach this cluster. */
  | { readonly t: "bridge"; readonly origin: string; readonly offer: BridgeOffer }
  /** Somebody looks at this tab: requests go to the one that was last looked at. */
  | { readonly t: "focus" }
  /** How far the cluster has come, at a whole instant: so others can follow it. */
  | { readonly t: "stand" }
  /**
   * Follows another cluster: lives its history again, up to where it is known to stand, and never further. Refused with
   * `OTHER_ENGINE` when another build of the simulation lived it.
   */
  | { readonly t: "follow"; readonly lead: Lead; readonly spare?: boolean }
  /** More became known of the cluster that is followed. Who does anything to the cluster follows no more. */
  | {
      readonly t: "led";
      readonly kept: number;
      readonly entries: readonly HistoryEntry[];
      readonly stand: Stand;
      readonly places?: Places;
    }
  /** Follows no more. */
  | { readonly t: "alone" }
  /** What comes next if nobody does anything: another cluster runs ahead to find out; or none does any more. */
  | { readonly t: "foresee"; readonly on: boolean }
  /**
   * Lives a future of a session, which is given as its text, and is answered with what came of it. It takes long: ask a
   * worker that has nothing else to do.
   */
  | {
      readonly t: "future";
      readonly text: string;
      /** The moment from which it goes on, after so many entries; without it, the end of the session's current line. */
      readonly from?: { readonly done: number; readonly time: number };
      readonly variation: Variation;
      readonly length?: number;
      /** Another seed than the session's: the same, as chance would have it then. */
      readonly seed?: number;
    }
  /** History, its hash and the virtual time, for sharing and for tests of determinism. */
  | { readonly t: "history" };

export const OTHER_ENGINE = "this cluster is simulated by another build";

/** So far a cluster has come that others follow. */
export interface Stand {
  readonly time: number;
  /** Of the run until then. */
  readonly hash: string;
  readonly playing: boolean;
  /** Virtual seconds a wall second; 0 while a beat is read. */
  readonly speed: number;
  /** The beat on the stage. */
  readonly beat: CaptionView | null;
}

/** A cluster that others follow: all that it takes to be where it is. */
export interface Lead {
  readonly config: ClusterConfig;
  readonly engine: string;
  readonly entries: readonly HistoryEntry[];
  readonly stand: Stand;
}

/** Answer to `stand`. */
export interface StandAnswer extends Stand {
  readonly engine: string;
}

/** Answer to a `request`. */
export interface ApiAnswer {
  /** HTTP status; 0 when no answer came. */
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: unknown;
  /** Transport error when status is 0, e.g. "connection refused". */
  readonly error: string;
}

export interface HistoryAnswer {
  readonly history: History;
  /** Hash over every event and all state so far: equal runs have equal hashes. */
  readonly hash: string;
  readonly time: number;
}

/** How a line of a terminal ended. */
export interface LineEnd {
  readonly code: number;
  /** Where the shell is now. */
  readonly cwd: string;
  /** Lines that were typed while it ran, and that nothing has read: they are for the prompt. */
  readonly unread: readonly string[];
}

export interface ShellStateAnswer {
  readonly cwd: string;
  readonly history: readonly string[];
}

export interface Completion {
  /** What is typed of the word at the cursor, without quotes. */
  readonly prefix: string;
  /** Whole words that begin with it; folders end in a slash. */
  readonly values: readonly string[];
  /** No space goes after the word. */
  readonly noSpace: boolean;
  /** The quote that is open at the cursor; "" for none. */
  readonly quote: string;
}

/** What a terminal has to show. */
export type TerminalNews =
  /** A line runs: inputs name it by this id. */
  | { readonly t: "started"; readonly session: string; readonly id: string }
  | {
      readonly t: "output";
      readonly session: string;
      readonly id: string;
      readonly stream: "out" | "err";
      readonly text: string;
      /** What the text, a line, is about. */
      readonly ref?: ObjectRef;
    }
  /** Open the browser. */
  | { readonly t: "browse"; readonly session: string; readonly url: string }
  /** Open the editor. */
  | {
      readonly t: "edit";
      readonly session: string;
      readonly id: string;
      readonly name: string;
      readonly text: string;
    };

export interface ToWorker {
  readonly id: number;
  readonly request: PageRequest;
}

/** The page has heard nothing for a while: a worker that can, answers `alive`. */
export interface Ping {
  readonly ping: true;
}

/** The page has drawn the frame of this number; the worker may send the next. */
export interface Ack {
  readonly ack: number;
}

export interface ClockView {
  readonly time: number;
  readonly playing: boolean;
  readonly pace: Pace;
  /** Virtual seconds per wall second right now (the director's choice, too). */
  readonly speed: number;
  readonly canUndo: boolean;
  /** Entries of the history so far. */
  readonly done: number;
  /** Actions so far: time, what was done, and how many entries came before, for the marks on the timeline. */
  readonly marks: readonly MarkView[];
  /** It follows another cluster, `behind` it by so many µs; `differs`: it has come to something else than that one. */
  readonly led?: { readonly behind: number; readonly differs: boolean };
}

export interface MarkView {
  readonly at: number;
  readonly deed: Deed;
  readonly done: number;
}

/** An instant of a run: what changed since the one before, and what was sent meanwhile. */
export interface Moment {
  /** Entries of the history until then. */
  readonly done: number;
  readonly delta: SceneDelta;
  readonly messages: readonly MessageView[];
}

/** One of the futures that a session had: what was done, and what came of it. */
export interface BranchView {
  readonly id: number;
  /** As the user calls it; "" for none. */
  readonly name: string;
  /** What was done first where it parts from the others; null for nothing. */
  readonly deed: Deed | null;
  /** When it parts from the current branch; the current one begins with the run. */
  readonly from: number;
  /** The time that it has reached. */
  readonly to: number;
}

export interface BranchesView {
  readonly current: number;
  /** The oldest first. */
  readonly branches: readonly BranchView[];
  /** So many things were done in all of them together, each counted once. */
  readonly done: number;
  /** The last of them in the current one, or else in the newest that has any. */
  readonly last: Deed | null;
}

export type FromWorker =
  /** Of the next scene, where it is large (`pieces.ts`). */
  | { readonly t: "part"; readonly part: Part }
  /** A whole scene: at the start, and after the cluster went to another instant. */
  | {
      readonly t: "snapshot";
      readonly scene: Scene;
      readonly clock: ClockView;
      readonly seq: number;
      readonly config: ClusterConfig;
      readonly branch: number;
      /** Where it comes from: what was recorded of that branch, until so many entries were done, is its past, too. */
      readonly parent?: { readonly branch: number; readonly done: number };
      /** From this time on the run is another than the one that was kept, as another build had lived that. */
      readonly differsFrom?: number;
      /** Another build had lived it, and nothing tells whether it goes the same way here. */
      readonly mayDiffer?: boolean;
      /** Of whose cluster it is a twin. */
      readonly twin?: TwinView;
    }
  | {
      readonly t: "frame";
      readonly seq: number;
      readonly delta: SceneDelta;
      readonly clock: ClockView;
      /** Instants that were passed since the last frame, where much happened in a short time. */
      readonly passed?: readonly Moment[];
      /** Messages that set off since the last frame (bounded; `skipped` tells how many were left out). */
      readonly messages: readonly MessageView[];
      readonly skipped: number;
    }
  | { readonly t: "terminal"; readonly news: readonly TerminalNews[] }
  | { readonly t: "bridge"; readonly state: BridgeState }
  | { readonly t: "reply"; readonly id: number; readonly ok: true; readonly value: unknown }
  /** `rewound`: time went back to before the question. */
  | {
      readonly t: "reply";
      readonly id: number;
      readonly ok: false;
      readonly error: string;
      readonly rewound?: boolean;
    }
  /**
   * A sign of life: the code is there, the answer to a ping, or work that takes long gets on. `at`: a history has been
   * lived through until then (µs).
   */
  | { readonly t: "alive"; readonly at?: number }
  /**
   * The history became: its first `kept` entries, and then these. An entry is told before it is carried out, so that
   * the page knows of it whatever comes.
   */
  | {
      readonly t: "history";
      readonly branch: number;
      readonly kept: number;
      readonly entries: readonly HistoryEntry[];
    }
  /** The branches have changed. `records`: those of a session that was opened. */
  | {
      readonly t: "branches";
      readonly branches: BranchesView;
      readonly records?: readonly BranchRecord[];
    }
  /** What a branch looked like on its way, from its beginning; the first part has the scene that it begins with. */
  | {
      readonly t: "film";
      readonly branch: number;
      readonly scene?: Scene;
      readonly moments: readonly Moment[];
    }
  /** The beats to come if nobody does anything, the next one first; looked for until a time. */
  | { readonly t: "foreseen"; readonly beats: readonly CaptionView[]; readonly until: number }
  /** How far the future of the variation with this id has been lived. */
  | { readonly t: "progress"; readonly id: string; readonly progress: Progress }
  /** The simulation broke (a bug): what happened. */
  | { readonly t: "fatal"; readonly error: string };
