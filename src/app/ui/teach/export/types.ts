/** The data that the page and its capture frame exchange. */
import type { CaptionText } from "../../../i18n/captions";
import type { CaptionView, Moment as RecordedInstant, Scene } from "../../../worker/protocol/protocol";
import type { Consent } from "../../../worker/protocol/sandbox";
import type { Moment } from "../../core/session/moment";

export const SOURCES = ["story", "tour", "deck"] as const;
export type ExportSource = (typeof SOURCES)[number];

export const FORMATS = ["pptx", "png", "gif"] as const;
export type ExportFormat = (typeof FORMATS)[number];

/** The frame has a projector's size in CSS pixels, so that the layout is that of projector mode. */
export const FRAME = { width: 1280, height: 720 } as const;
/** Picture pixels per CSS pixel: 1920×1080. */
export const PICTURE_SCALE = 1.5;

/** A beat, and the scene that the page recorded for it. A replay records too few instants to tell beats apart. */
export interface RecordedBeat {
  readonly beat: CaptionView;
  readonly scene: Scene;
}

/** A moment to open, and the steps to capture in it. */
export interface CaptureJob {
  readonly moment: Moment;
  readonly steps: "moment" | "track" | readonly RecordedBeat[];
  /** The moment's position in its deck. */
  readonly position?: { readonly index: number; readonly count: number };
  /** The next job's moment, which is replayed while this one is captured. */
  readonly next?: Moment | undefined;
  /** The page's recording from the last action to the session's end, which replaces that of the replay. */
  readonly recording?: { readonly scene: Scene; readonly moments: readonly RecordedInstant[] } | undefined;
  /** Decides whether a controller of an external moment may run. */
  readonly requestConsent: (source: string) => Promise<Consent>;
}

/** In the frame's CSS pixels. */
export type Box = Readonly<Record<"x" | "y" | "width" | "height", number>>;

/** `rrggbb`, or undefined for none. */
type Color = string | undefined;

export interface TextRun {
  readonly text: string;
  readonly color: Color;
  /** In CSS pixels. */
  readonly size: number;
  readonly isBold: boolean;
}

export interface TextBox {
  readonly box: Box;
  readonly paragraphs: readonly (readonly TextRun[])[];
  readonly fill?: Color;
  readonly outline?: Color;
}

export interface SlideLayout {
  readonly background: Color;
  readonly view: Box;
  readonly title: TextBox;
  readonly caption: TextBox;
  /** A question's answers, the cluster's status, the elapsed time and the slide's position. */
  readonly labels: readonly TextBox[];
}

export interface Slide {
  /** A PNG of the whole slide. */
  readonly picture: Blob;
  readonly layout: SlideLayout;
  readonly caption: CaptionText;
  /** The title of a deck's moment. */
  readonly title?: string | undefined;
  /** The answers of a question that the slide asks. */
  readonly choices?: readonly string[] | undefined;
  readonly notes: string;
}

/**
 * Captures a job's steps in order. `count` is their number. Resolves when the next job can start, and
 * `drawn` when the last slide has been reported.
 */
export type Renderer = (
  job: CaptureJob,
  onSlide: (slide: Slide, count: number) => void,
) => Promise<{ readonly drawn: Promise<void> }>;

declare global {
  interface Window {
    /** Only in a capture frame, once its code has loaded. */
    kubariumRenderer?: Renderer;
  }
}
