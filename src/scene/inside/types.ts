/** What the page is told of the inside of a component. Plain data, without words. */
import type { Component, InsidePlace } from "../../shared/components";
import type { ApiserverPicture } from "./apiserver-types";
import type { ControllerPicture } from "./controller-types";
import type { EtcdPicture } from "./etcd-types";
import type { Backlog, FeltFault } from "./fault-types";
import type { KubeletPicture } from "./kubelet-types";
import type { ProxyPicture } from "./proxy-types";
import type { RoundHead, StaleCopy } from "./round-types";
import type { SchedulerPicture } from "./scheduler-types";

export type InsidePicture =
  | ApiserverPicture
  | ControllerPicture
  | EtcdPicture
  | KubeletPicture
  | ProxyPicture
  | SchedulerPicture;

export interface InsideQuery extends InsidePlace {
  /** An earlier time than the cluster's now. */
  readonly at?: number | undefined;
  /** The way of the user's last action is wanted, too. */
  readonly withTrail?: boolean | undefined;
}

/** A round on the way of the user's last action. */
export interface TrailStop {
  readonly component: Component;
  readonly host: string;
  readonly loop: string;
  readonly round: number;
}

/** `open`: more may come. `cut`: more came than is kept. */
export type TrailState = "open" | "over" | "cut";

export interface InsideView<Picture extends InsidePicture = InsidePicture> {
  readonly component: Component;
  readonly host: string;
  readonly loop: string;
  readonly time: number;
  /** An earlier time is shown: only rounds are known of that, and nothing of what stood beside them. */
  readonly isPast: boolean;
  /** The round that is shown. */
  readonly round: RoundHead | undefined;
  /** The rounds that were asked for are not kept any more. */
  readonly isForgotten: boolean;
  /** Heartbeats and the like, since the process began. */
  readonly quietRounds: number;
  /** The machine whose process holds the lease now; "" for none, and in the past. */
  readonly leader: string;
  readonly stale: StaleCopy | undefined;
  readonly picture: Picture;
  readonly trail: readonly TrailStop[];
  readonly trailState: TrailState;
  /** Its process is there, and does nothing. */
  readonly isFrozen: boolean;
  readonly backlog: Backlog | undefined;
  readonly faults: readonly FeltFault[];
}
