export interface ObjectsQuery {
  readonly at?: number | undefined;
}

export interface ObjectsView {
  readonly time: number;
}
