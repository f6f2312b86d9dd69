/** Changes to a deck as pure functions. They address moments by id, so they also apply to another tab's version. */
import type { Moment } from "../../core/session/moment";

export const MAX_MOMENTS = 100;
export const MAX_TITLE_LENGTH = 200;
export const MAX_SENTENCE_LENGTH = 300;
export const MAX_NOTES_LENGTH = 10_000;

export interface DeckMoment extends Moment {
  readonly id: string;
  /** A data URL, or "" if there is no picture. */
  readonly thumbnail: string;
  /** The `outlineOf` the scene as it was kept, or "" if it is unknown. */
  readonly outline: string;
  /** The picture that was displayed when it was kept with steps. Files omit it. */
  readonly still?: Pick<DeckMoment, "session" | "time" | "view" | "outline"> | undefined;
}

export const hasSteps = ({ plays, view }: Moment): boolean =>
  plays ? plays.steps?.length !== 0 : view.tour !== null;

/** One picture of a moment: the one that was kept, or else its opening. */
export function withoutSteps({ still, ...moment }: DeckMoment): DeckMoment {
  const { plays, view } = moment;
  if (still) return { ...moment, ...still, plays: undefined };
  return plays ? { ...moment, plays: { ...plays, steps: [] } } : { ...moment, view: { ...view, tour: null } };
}

export type Edit = (moments: readonly DeckMoment[]) => readonly DeckMoment[];

export const newMomentId = (): string => crypto.getRandomValues(new Uint32Array(2)).join("-");

export const remove =
  (id: string): Edit =>
  (moments) =>
    moments.filter((moment) => moment.id !== id);

/** Inserts a moment, by default at the end. One with the same id is replaced. */
export const insert =
  (moment: DeckMoment, index = Infinity): Edit =>
  (moments) =>
    remove(moment.id)(moments).toSpliced(index, 0, moment);

export const change =
  (id: string, changes: Partial<DeckMoment>): Edit =>
  (moments) =>
    moments.map((moment) => (moment.id === id ? { ...moment, ...changes } : moment));

/** Keeps an existing picture, which an undo may have restored while this one was drawn. */
export const addThumbnail =
  (id: string, thumbnail: string): Edit =>
  (moments) =>
    moments.map((moment) =>
      moment.id === id && moment.thumbnail === "" ? { ...moment, thumbnail } : moment,
    );

export const move =
  (id: string, index: number): Edit =>
  (moments) => {
    const moved = moments.find((moment) => moment.id === id);
    return moved ? insert(moved, Math.max(0, index))(moments) : moments;
  };
