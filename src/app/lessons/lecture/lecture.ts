/** The parsed lecture, from which the deck and the article are made. */
import type { ControlPlaneMode } from "../../../shared/contracts/control-plane";
import type { SlideQuestion, SlideText } from "../../../shared/contracts/slides";
import type { ViewState } from "../../../shared/contracts/views";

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
  readonly cluster: {
    readonly masters: number;
    readonly workers: number;
    readonly cloud?: boolean | undefined;
    readonly controlPlane?: ControlPlaneMode | undefined;
  };
  readonly view: ViewState;
  /** Moves, as in a figure's address. */
  readonly setup: readonly string[];
  /** The figure's buttons. A `move` can have several lines. */
  readonly buttons: readonly { readonly label: string; readonly move: string }[];
}

export interface Lecture {
  readonly title: string;
  readonly description: string;
  /** The article's first paragraphs, in Markdown. */
  readonly intro: string;
  readonly slides: readonly LectureSlide[];
}
