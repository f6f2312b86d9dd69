/** The current lesson step and the class's votes, for components outside the lesson player. */
import { create } from "zustand";
import type { InsidePlace } from "../../../../shared/contracts/components";
import type { Board } from "../../../class/board";
import type { ConsoleAction } from "../../../class/entry";

export interface BoardState {
  readonly board: Board | null;
  /** For the teacher only: speaker notes (Markdown) and the correct answer. */
  readonly speakerNotes: string;
  readonly right: number | null;
  /** The stage's focus at the start of a step. `at` is unique to each start of a step. */
  readonly shown: {
    readonly at: string;
    readonly picture: "masters" | "workers" | "hands" | "system";
  } | null;
  /** The components of the step's task and evidence. A phone draws them throughout the step. */
  readonly components?: readonly InsidePlace[] | undefined;
  /** The step chooses the view, or a part of the map. */
  readonly setsView?: boolean | undefined;
  /** True while the learner looks for the cause of an incident or a lab's failure, so that the status omits it. */
  readonly hidesCause: boolean;
  /** Ids of the entities that the step outlines, which are drawn even if they are hidden by default. */
  readonly pointed: readonly string[];
  /** Votes per answer; null until they are revealed, or without a class. */
  readonly tally: readonly number[] | null;
  /** Number of devices in the class. */
  readonly devices: number;
}

export const useBoard = create<BoardState>()(() => ({
  board: null,
  speakerNotes: "",
  right: null,
  shown: null,
  hidesCause: false,
  pointed: [],
  tally: null,
  devices: 0,
}));

export type LessonContent = Pick<
  BoardState,
  "board" | "speakerNotes" | "right" | "shown" | "components" | "setsView"
>;

export const publishLessonContent = ({
  board,
  speakerNotes,
  right,
  shown,
  components,
  setsView,
}: LessonContent): void => useBoard.setState({ board, speakerNotes, right, shown, components, setsView });

/** The two kinds of incident, and a lab's failure. One of them may end after another has begun. */
const searches = { written: false, numbered: false, lab: false };

export function hideCause(kind: keyof typeof searches, isHidden: boolean): void {
  searches[kind] = isHidden;
  useBoard.setState({ hidesCause: Object.values(searches).includes(true) });
}

export const revealPointed = (pointed: readonly string[]): void => useBoard.setState({ pointed });
export const revealVotes = (tally: readonly number[]): void => useBoard.setState({ tally });
export const hideVotes = (): void => useBoard.setState({ tally: null });

/** Late votes update a revealed tally. */
export const countAttendance = (devices: number, votes: readonly number[]): void =>
  useBoard.setState(({ tally }) => ({ devices, tally: tally && votes }));

/** Actions that the teacher's console can trigger. */
type LessonAction = Extract<ConsoleAction, "next-step" | "show-me">;

type LessonActionHandlers = Readonly<Record<LessonAction, () => void>>;

let handlers: LessonActionHandlers | undefined;

/** Called by the lesson player. */
export const registerLessonActions = (registered: LessonActionHandlers): void => {
  handlers = registered;
};

export const runLessonAction = (action: LessonAction): void => handlers?.[action]();
