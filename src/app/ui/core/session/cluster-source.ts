import type { ClusterConfig, LeaderState, PageRequest } from "../../../worker/protocol/protocol";

/** Offers a worker that has already opened a session, calls `connect`, and then delivers its messages so far. */
export type HandOver = (connect: () => void) => void;

export interface SavedSource {
  readonly type: "saved";
  readonly text: string;
  /** A controller in an external session runs only after the user agrees. */
  readonly origin: "own" | "external";
  /** The sources that the user had run before the session was suspended. They need no consent. */
  readonly allowed?: readonly string[];
  readonly options?: Pick<Extract<PageRequest, { t: "open" }>, "detail" | "withStandby">;
  /** Called just before the switch, which it can cancel by throwing. With a worker, no starting cluster is shown. */
  readonly takeWorker?: () => HandOver | undefined;
}

/** Where the stage's next cluster comes from. `current` passes the displayed one to another activity. */
export type ClusterSource = { readonly plays?: boolean } & (
  | SavedSource
  | { readonly type: "new"; readonly config: ClusterConfig; readonly skipsPrefetch?: true }
  | { readonly type: "follow"; readonly lead: LeaderState }
  | { readonly type: "current" }
);
