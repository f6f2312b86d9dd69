/** Types of a parsed deck. */
import type { Component } from "../../../shared/contracts/components";
import type {
  Excerpt,
  SlideBody,
  SlideQuestion,
  SlideText,
  StepBody,
} from "../../../shared/contracts/slides";
import type { DiagramParts, HiddenKind } from "../../../shared/contracts/views";
import type { ImageReference } from "../../../shared/text/image-references";
import type { ClusterConfig } from "../../worker/protocol/protocol";
import type { StepView } from "../format/lesson";
import type { Move } from "../format/move";
import type { Problem } from "../format/problem";

/** The newest supported version of the Markdown format. */
export const DECK_FORMAT = 1;

export type StepInstant =
  /** `captions` stands for one step for each caption. */
  | { readonly kind: "start" | "end" | "same" | "captions" }
  | { readonly kind: "caption"; readonly key: string }
  | { readonly kind: "when"; readonly condition: string }
  /** Counted from the slide's start. */
  | { readonly kind: "after"; readonly seconds: number };

/** The choices of a slide's head lines, or of a step's options. An undefined one is inherited. */
export interface WrittenPicture extends Pick<DiagramParts, "parts" | "loops"> {
  readonly show?: StepView | undefined;
  readonly hide?: readonly HiddenKind[] | undefined;
  readonly adds?: readonly Component[] | undefined;
  /** Of the open component, from 0. */
  readonly station?: number | undefined;
  /** Of the slide's traced requests, and of that request's tour, from 0. */
  readonly request?: number | undefined;
  readonly stop?: number | undefined;
  readonly status?: boolean | undefined;
  readonly yaml?: readonly Excerpt[] | undefined;
}

export interface WrittenStep {
  /** Its line in the slide's text, from 0. */
  readonly row: number;
  readonly at: StepInstant;
  readonly text: SlideText | undefined;
  readonly picture: WrittenPicture;
  /** Set for a text step, which shows this instead of the picture. */
  readonly body?: StepBody | undefined;
  /** A read-only command line. */
  readonly command: string | undefined;
  /** The texts to highlight in its output. Each `row` is a line of the slide's text, from 0. */
  readonly marks?: readonly { readonly text: string; readonly row: number }[] | undefined;
  /** The command and its output replace the picture. */
  readonly isTerminal?: boolean | undefined;
  /** The targets of its `point:` line, as written. */
  readonly point: readonly string[];
  /** The conditions that the step's words state. */
  readonly claims: readonly string[];
  /** An index into the views that a kept slide's `session` block holds. */
  readonly kept: number | undefined;
}

export interface SlideMoves {
  readonly setup: readonly Move[];
  readonly played: readonly Move[];
}

/** A cluster and the moves to run on it. Equal scripts give equal histories. */
export interface SlideScript extends SlideMoves {
  readonly cluster: ClusterConfig;
  /** The moves of the slides that it continues, in order. */
  readonly earlier: readonly SlideMoves[];
}

/** The earlier slide whose cluster a slide continues. */
export interface Continuation {
  readonly index: number;
  /** The line that chooses it, in the slide's text, from 0. */
  readonly row: number;
  /** The line has that slide's title instead of `previous`. */
  readonly isNamed: boolean;
}

/** The heights of an article's figure (px): in a wide window, and on a phone. */
export type FigureHeight = Readonly<Record<"wide" | "stacked", number>>;

export interface WrittenSlide {
  /** The slide's lines in the file, from 1 and inclusive. They end before the next heading. */
  readonly lines: { readonly first: number; readonly last: number };
  /** Sorted by line. */
  readonly problems: readonly Problem[];
  /** A problem is not playable, so the other members are incomplete. */
  readonly isBroken: boolean;
  /** The section's anchor in the article, the same in each language; "" for none. */
  readonly id: string;
  readonly title: string;
  /** Speaker notes, as plain text. */
  readonly notes: string;
  readonly minutes: number | undefined;
  /** The clicker and exports pass it. It keeps its number. */
  readonly isSkipped: boolean;
  readonly question: SlideQuestion | undefined;
  /** Set for a text slide, whose script has no moves. */
  readonly body: SlideBody | undefined;
  /** The handout's and the article's paragraphs, in Markdown. On a text slide, those after its question. */
  readonly prose: string;
  /** The line of a kept slide's `session` block, which replaces its script. */
  readonly session: string | undefined;
  readonly script: SlideScript;
  readonly continues?: Continuation | undefined;
  /** Each move's line in the slide's text, from 0. */
  readonly moveRows: Readonly<Record<keyof SlideMoves, readonly number[]>>;
  readonly picture: WrittenPicture;
  /** The first is the opening. Empty without a `steps` block. */
  readonly steps: readonly WrittenStep[];
  /** Describes the article's figure. */
  readonly alt: string;
  readonly figureHeight?: FigureHeight | undefined;
  /** The id of the lesson on this subject, as in `?lesson=`; "" for none. */
  readonly lesson: string;
  /** The figure's experiments, each of which works on any step. A `move` can have several lines. */
  readonly buttons: readonly { readonly label: string; readonly move: string }[];
}

export interface WrittenDeck {
  readonly title: string;
  readonly description: string;
  /** The text before the first heading, in Markdown. */
  readonly intro: string;
  readonly slides: readonly WrittenSlide[];
  readonly images: readonly ImageReference[];
  /** Those outside any slide, as in the front matter. */
  readonly problems: readonly Problem[];
  /** The file exceeds a limit, or has another format or kind. It then has no slides. */
  readonly isRefused: boolean;
}
