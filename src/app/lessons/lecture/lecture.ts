/** The parsed lecture, from which the deck and the article are made. */
import type { Component } from "../../../shared/contracts/components";
import type { SlideQuestion, SlideText } from "../../../shared/contracts/slides";
import type { ViewState } from "../../../shared/contracts/views";
import type { ClusterConfig } from "../../worker/protocol/protocol";
import type { Condition } from "../format/condition";
import type { Move } from "../format/move";

export interface LectureStep {
  /** `start`, `end`, `same`, or the key of a beat. */
  readonly at: string;
  readonly text: SlideText | undefined;
  readonly view: ViewState;
  readonly inside: { readonly component: Component; readonly station: number } | undefined;
  /** A stop of the traced request. */
  readonly stop: number | undefined;
  readonly showsStatus: boolean;
  /** The conditions that the step's caption states. */
  readonly claims: readonly Condition[];
}

export interface LectureSlide {
  /** The section's anchor in the article, the same in each language. */
  readonly id: string;
  readonly title: string;
  readonly text: SlideText | undefined;
  readonly question: SlideQuestion | undefined;
  /** The article's paragraphs, in Markdown. */
  readonly prose: string;
  /** Describes the figure. */
  readonly alt: string;
  readonly notes: string;
  readonly minutes: number;
  /** The id of the lesson on this subject, as in `?lesson=`. */
  readonly lesson: string;
  readonly cluster: ClusterConfig;
  readonly moves: Readonly<Record<"setup" | "played", readonly Move[]>>;
  /** The first is the opening picture. */
  readonly steps: readonly LectureStep[];
  readonly view: ViewState;
  /** The figure's experiments, each of which works on any step. A `move` can have several lines. */
  readonly buttons: readonly { readonly label: string; readonly move: string }[];
}

export interface Lecture {
  readonly title: string;
  readonly description: string;
  /** The article's first paragraphs, in Markdown. */
  readonly intro: string;
  readonly slides: readonly LectureSlide[];
}
