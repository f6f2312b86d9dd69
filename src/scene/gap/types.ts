export interface GapQuery {
  readonly at?: number | undefined;
}

export interface GapView {
  readonly time: number;
}
