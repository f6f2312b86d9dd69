/** A slide's sentences and question, and its displayed step. All text but a text slide's body is plain. */
import { itemOfIncidents, itemOfLab } from "./assignment";
import { incidentNumberIn } from "./incidents";
import type { Target } from "./targets";

/** A deck's limits, in both file formats. Lengths are in characters. */
export const DECK_LIMITS = { slides: 100, steps: 200, answers: 6, title: 200, sentence: 300, notes: 10_000 };

export interface SlideText {
  readonly sentence: string;
  /** A second, smaller line, or "". */
  readonly more: string;
}

export interface SlideQuestion {
  readonly text: string;
  readonly answers: readonly string[];
  /** The index of the correct answer. */
  readonly right: number;
}

export const answerLetter = (index: number): string => String.fromCodePoint(0x41 + index);

export interface DisplayedQuestion extends Omit<SlideQuestion, "right"> {
  readonly state: "asked" | "playing" | "answered";
  /** The index of the correct answer. A class receives it only once the question is answered. */
  readonly right: number | null;
}

/** The parts of a text that can appear one press at a time. */
export const REVEALS = ["items", "last-column"] as const;
export type Reveal = (typeof REVEALS)[number];

/** The content of a slide, or of a step, without a picture. */
export interface SlideBody {
  /** Paragraphs, lists, tables and code. */
  readonly markdown: string;
  /** The title is large, and the Markdown, if any, is its subtitle. */
  readonly isTitle: boolean;
  readonly reveal?: Reveal | undefined;
  /** The number of those parts that the displayed step shows; undefined for all. */
  readonly revealed?: number | undefined;
}

export interface StepBody extends SlideBody {
  /** Replaces the slide's title. */
  readonly title?: string | undefined;
}

function itemOfLink(kind: string, id: string): string | [] {
  if (kind !== "incident") return kind === "lab" ? itemOfLab(id) : id;
  const number = incidentNumberIn(id);
  return number === undefined ? [] : itemOfIncidents({ catalog: "", count: 1, number });
}

/** An incident of a teacher's own catalog cannot be assigned by a link. */
const HOMEWORK_LINK = /\]\(\.\/\?(lesson|lab|incident(?![^\s)]*&catalog=))=([\w-]+)/g;

/** The lessons, labs and incidents that a text links to, named as in `?assign=`. */
export const linkedHomework = (markdown = ""): readonly string[] => [
  ...new Set([...markdown.matchAll(HOMEWORK_LINK)].flatMap(([, kind = "", id = ""]) => itemOfLink(kind, id))),
];

/** The lessons, labs and incidents that a slide assigns. */
export const homeworkOf = (slide: Slide | null): readonly string[] =>
  slide?.lab === undefined ? linkedHomework(slide?.body?.markdown) : [itemOfLab(slide.lab)];

/** Fields of an object, as in `yaml: deployment/web livenessProbe, resources`. */
export interface Excerpt {
  /** A resource, as kubectl accepts it. */
  readonly kind: string;
  /** `NAME` or `NAMESPACE/NAME`. In a parsed file, it may contain `{name}` placeholders. */
  readonly name: string;
  /** Keys at any depth, or the ends of dotted paths. */
  readonly fields: readonly string[];
}

/** The text beside a step's picture. */
export type SlideCode =
  /** Each screen queries its own cluster. Lines that differ from those at the time `since` are marked. */
  | { readonly kind: "yaml"; readonly excerpts: readonly Excerpt[]; readonly since: number | null }
  | {
      readonly kind: "command";
      readonly line: string;
      /** Null while the command runs. */
      readonly output: string | null;
      /** The texts to highlight in the output. */
      readonly mark?: readonly string[] | undefined;
      /** It replaces the picture, however short it is. */
      readonly isTerminal?: boolean | undefined;
    };

export interface Slide {
  readonly title: string;
  /** The slide's position in its deck, from 0. */
  readonly index: number;
  readonly count: number;
  /** 0 as the slide opens. */
  readonly step: number;
  readonly stepCount: number;
  /** The step's virtual time, which an interruption does not change. */
  readonly time?: number | undefined;
  /** The last step of the last slide. */
  readonly isEnd?: boolean;
  /** The step chooses the displayed instant, from the recording. */
  readonly isRecorded?: boolean;
  /** The teacher has acted or moved in time, so the stage no longer shows the step. */
  readonly isInterrupted?: boolean;
  /** The step asks for the status line, which is otherwise shown only after an action. */
  readonly showsStatus?: boolean;
  /** The step was kept with a selection. Only then does a selection add objects to the picture. */
  readonly hasSelection?: boolean | undefined;
  /** Marked in the picture. */
  readonly point?: readonly Target[] | undefined;
  /** The picture is compared with this instant: of the last step that showed it, or else of the step before. */
  readonly since?: { readonly time: number; readonly done: number } | undefined;
  /** Virtual microseconds since the step before. */
  readonly elapsed?: number;
  /** The slide's or the step's own sentences. If null, the caption is that of the station, stop or beat. */
  readonly caption: (SlideText & { readonly subject: string }) | null;
  readonly question: DisplayedQuestion | null;
  /** The slide has a question whose answer a later step gives. */
  readonly isQuestionPending?: boolean | undefined;
  /** Replaces the picture. */
  readonly body?: SlideBody | undefined;
  /** The ids of the body's images, by name. A class receives the images in entries of their own. */
  readonly images?: Readonly<Record<string, string>> | undefined;
  /** The id of the lab that the prose links to. The last step of a slide with a picture shows its address. */
  readonly lab?: string | undefined;
  /** The address of a hosted copy, to which the slide's links lead. */
  readonly hostedAt?: string | undefined;
  /** The address of the class server, on which those links work until it stops. */
  readonly classAt?: string | undefined;
  /** The code for students who type that address. */
  readonly classCode?: string | undefined;
  readonly code?: SlideCode | undefined;
  /** The first excerpt of each of its steps, without repeats. */
  readonly excerpted?: readonly Pick<Excerpt, "kind" | "name">[] | undefined;
  /** Errors in the slide's text, moves that failed, and steps that never occur. */
  readonly problems?: readonly string[] | undefined;
  /** The differences from the written slide after **Change and replay**, such as `periodSeconds: 2 → 10`. */
  readonly changes?: readonly string[] | undefined;
}

/** For the speaker's window only, since the next step may answer an open question. */
export interface SpeakerCue {
  /** The words that the next press shows; null at the end of the deck. */
  readonly next: (SlideText & { readonly title: string; readonly isNewSlide: boolean }) | null;
  /** The minutes of the talk that are planned for this slide; null if the deck has no plan. */
  readonly planned: { readonly from: number; readonly to: number; readonly total: number } | null;
}

/** The viewer's choices in a step's code. */
export interface CodeView {
  /** The picture is shown beside code that would replace it. */
  readonly showsPicture?: boolean | undefined;
  /** The first visible line of the slide's code box with this index. Both count from 0. */
  readonly paged?: { readonly box: number; readonly line: number } | undefined;
}
