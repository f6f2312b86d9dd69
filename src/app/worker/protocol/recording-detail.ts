/** The frames that a replay records, besides one every 250 ms and the beats of the last action. */
export interface RecordingDetail {
  /** A frame for each stop of the last action's tour. */
  readonly forTour?: boolean;
  /** Every beat after this instant, as automatic speed shows them. */
  readonly beatsFrom?: { readonly done: number; readonly time: number };
  /** The beats are shown in the Loops view, so they count no system pods. */
  readonly forLoops?: boolean;
  /** A frame at exactly each of these times, in ascending order. */
  readonly times?: readonly number[];
}
