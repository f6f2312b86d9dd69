export interface SequenceQuery {
  readonly at?: number | undefined;
}

export interface SequenceView {
  readonly time: number;
}
