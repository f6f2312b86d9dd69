/** The views of a cluster, as addresses, lessons and a class name them. */

export const VIEWS = ["machines", "objects", "sequence"] as const;
export type ViewName = (typeof VIEWS)[number];

/** How much a sequence shows. */
export const DEPTHS = ["decisions", "writes", "messages"] as const;
export type Depth = (typeof DEPTHS)[number];

/** All that two pages need to show the same. */
export interface ViewState {
  readonly view: ViewName;
  /** Of Objects; null: the one of what is selected or told. */
  readonly namespace: string | null;
  /** The one workload that is open in a namespace with many. */
  readonly workload: string | null;
  readonly depth: Depth;
  /** What Sequence begins with; null: the last action. */
  readonly root: number | null;
  /** The row of Sequence that is told; null: nobody walks down it. */
  readonly row: number | null;
}

export const DEFAULT_VIEW: ViewState = {
  view: "machines",
  namespace: null,
  workload: null,
  depth: "decisions",
  root: null,
  row: null,
};

/** From `objects`, `objects/NAMESPACE`, `sequence/DEPTH` or `sequence/DEPTH/ROOT`. */
export function viewOfPath(path: string): ViewState | undefined {
  const [name, detail, root = ""] = path.split("/");
  const view = VIEWS.find((one) => one === name);
  if (view === undefined) return undefined;
  if (view !== "sequence") return { ...DEFAULT_VIEW, view, namespace: detail || null };
  const depth = DEPTHS.find((one) => one === (detail ?? DEFAULT_VIEW.depth));
  return depth && { ...DEFAULT_VIEW, view, depth, root: /^\d+$/.test(root) ? Number(root) : null };
}

export function pathOfView({ view, namespace, depth, root }: ViewState): string {
  if (view === "objects" && namespace !== null) return `${view}/${namespace}`;
  if (view !== "sequence") return view;
  if (root !== null) return `${view}/${depth}/${root}`;
  return depth === DEFAULT_VIEW.depth ? view : `${view}/${depth}`;
}
