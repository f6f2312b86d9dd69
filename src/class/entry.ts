/**
 * What a class is told, in order: enough for every device in it to live the teacher's cluster to the byte. Late joiners
 * read it from the newest `begin`; of entries that replace each other (`replaces`) they need only the last.
 */
import type { InsideState } from "../shared/components";
import type { ViewState } from "../shared/views";
import type { CaptionView, ClusterConfig, HistoryEntry, Stand } from "../worker/protocol/protocol";
import type { Board } from "./board";

/** Version of the log's entries; devices of another one say so. */
export const LOG_FORMAT = 1;

/** What is told of the cluster. */
export type ClusterEntry =
  /** Another cluster, or another session: what came before it is not needed any more. */
  | {
      readonly t: "begin";
      readonly format: typeof LOG_FORMAT;
      /** Build of the simulation: another one may live it differently. */
      readonly engine: string;
      readonly config: ClusterConfig;
    }
  /** The history became: its first `kept` entries, and then these. Each comes before the stand that has it. */
  | { readonly t: "history"; readonly kept: number; readonly entries: readonly HistoryEntry[] }
  /**
   * About once a second while time passes, and when something of it changes. `looking`: the stage shows an earlier
   * instant (µs) and what was told then, while the cluster waits.
   */
  | {
      readonly t: "stand";
      readonly stand: Stand;
      readonly looking?: { readonly time: number; readonly beat: CaptionView | null };
    };

export type ClassEntry =
  | ClusterEntry
  /** What the lesson says at this moment; null: there is none. */
  | { readonly t: "board"; readonly board: Board | null }
  /** Which component is open on the teacher's stage, and at which station. */
  | { readonly t: "inside"; readonly inside: InsideState }
  /** Which view it shows, and whether the chart of the gap is open. */
  | { readonly t: "view"; readonly view: ViewState; readonly gap: boolean }
  /** How many chose each answer of a question: the teacher shows it to all. */
  | { readonly t: "tally"; readonly question: string; readonly counts: readonly number[] }
  /** Those who try it themselves are asked to come back, once for each `id`: a log can be told again. */
  | { readonly t: "come-back"; readonly id: string };

/** What a student's device says of itself: all of it each time, every ten seconds and when it changes. */
export interface StudentEntry {
  /** Random, chosen by the device: no name. */
  readonly who: string;
  /** Follows no more, but tries it alone. */
  readonly alone: boolean;
  /** What it chose of the question on the board. */
  readonly answer?: { readonly question: string; readonly choice: number };
  /** Which goals of the board it has reached alone; `at` names their step. */
  readonly met?: { readonly at: string; readonly goals: readonly boolean[] };
}

/** What passes between the stage and the teacher's console. */
export type DeskEntry =
  | { readonly t: "desk"; readonly desk: Desk }
  | { readonly t: "do"; readonly deed: DeskDeed };

/** What only the teacher sees. */
export interface Desk {
  /** For the teacher to say: Markdown, "" for nothing. */
  readonly say: string;
  /** Number of the right answer, before the class knows it. */
  readonly right: number | null;
  /** So many devices follow; so many others try it alone. */
  readonly follow: number;
  readonly alone: number;
  /** So many of all these have answered, and so many chose each answer. */
  readonly answered: number;
  readonly counts: readonly number[];
  /** So many of those who try it alone have reached each goal of the step, and so many all of them. */
  readonly met?: readonly number[];
  readonly solved?: number;
  /** Has the class been shown what was chosen? */
  readonly shown: boolean;
  /** Wall time since the class began, in ms, when this was written: clocks of devices differ. */
  readonly elapsed: number;
  /** The screen is dark: all eyes on the teacher. */
  readonly dark: boolean;
  /** What students open; "" where no other device can come in. */
  readonly address: string;
  /** That address stands on the stage. */
  readonly inviting: boolean;
}

/** What a console can ask of the stage: what a presenter does there with a key or a click. */
export type DeskDeed =
  | "play"
  | "pause"
  | "next-beat"
  | "previous-beat"
  | "undo"
  | "blackout"
  /** Shows how students come in, or hides it again. */
  | "invite"
  | "show-answers"
  | "bring-back"
  /** Another stage is to lead: this one steps back. */
  | "hand-over"
  /** Of the lesson. */
  | "next-step"
  | "show-me";

/** Of the entries that one replaces, late joiners need none: see `Replaces` in `kept-log.ts`. */
export const REPLACED = {
  class: ({ t }: ClassEntry) => (t === "begin" ? "all" : t === "history" ? undefined : t),
  students: ({ who }: StudentEntry) => `who ${who}`,
  // What was asked of the stage must not be done again when that is opened anew.
  desk: ({ t }: DeskEntry) => (t === "do" ? "passing" : t),
} as const;

export type LogName = keyof typeof REPLACED;
