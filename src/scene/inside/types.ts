/** The inside view of a component as sent to the page: plain data, without display text. */
import type { WatchView } from "../../shared/contracts/actors";
import type {
  CaptionTopic,
  ElectionTopic,
  InsideComponent,
  InsidePlace,
} from "../../shared/contracts/components";
import type { ApiserverPicture } from "./apiserver-types";
import type { ControllerPicture } from "./controller-types";
import type { CustomPicture } from "./custom-types";
import type { EtcdPicture } from "./etcd-types";
import type { Backlog, ComponentFault } from "./fault-types";
import type { KubeletPicture } from "./kubelet-types";
import type { ProxyPicture } from "./proxy-types";
import type { RoundHead, StaleCache } from "./round-types";
import type { SchedulerPicture } from "./scheduler-types";

export type InsidePicture =
  | ApiserverPicture
  | ControllerPicture
  | CustomPicture
  | EtcdPicture
  | KubeletPicture
  | ProxyPicture
  | SchedulerPicture;

export interface InsideQuery extends InsidePlace {
  /** A past time to show. */
  readonly at?: number | undefined;
  /** Whether to include the trail of the user's last action. */
  readonly withTrail?: boolean | undefined;
}

export interface WrittenObject {
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly verb: "write" | "status" | "delete";
}

/** A round on the trail of the user's last action. */
export interface TrailStop {
  readonly component: InsideComponent;
  /** The id of the round's process. */
  readonly process: string;
  readonly host: string;
  readonly loop: string;
  readonly round: number;
  readonly head: RoundHead;
  readonly endedAt: number | undefined;
  /** Ids of the process that sent an API request, and of the first process that the round called. */
  readonly client: string | undefined;
  readonly server: string | undefined;
  /** The watch event that started the round. */
  readonly watch: WatchView | undefined;
  readonly written: readonly WrittenObject[];
  /** The object that the round writes, or that its API server stores. */
  readonly stored: Pick<WrittenObject, "kind" | "name"> | undefined;
  readonly picture: InsidePicture;
}

/** `open`: more stops may follow. `cut`: the trail was truncated. */
export type TrailState = "open" | "over" | "cut";

/** The winner, if any, is the view's `host`. */
export type ElectionView = ElectionTopic & {
  readonly instances: readonly { readonly host: string; readonly isRunning: boolean }[];
};

export interface InsideView<Picture extends InsidePicture = InsidePicture> {
  readonly component: InsideComponent;
  readonly host: string;
  readonly loop: string;
  readonly time: number;
  /** True if a past time is shown. Only rounds are available then, not the state around them. */
  readonly isPast: boolean;
  /** The round that is shown. */
  readonly round: RoundHead | undefined;
  /** True if the requested rounds were evicted from the log. */
  readonly isForgotten: boolean;
  /** The number of routine rounds, such as heartbeats, since the process started. */
  readonly quietRounds: number;
  /** The machine whose process holds the Lease, or "" if there is no holder or a past time is shown. */
  readonly leader: string;
  readonly stale: StaleCache | undefined;
  readonly picture: Picture;
  /** The topic of the caption that the view explains. */
  readonly topic?: CaptionTopic["kind"] | undefined;
  /** Is drawn instead of `picture`. */
  readonly election?: ElectionView | undefined;
  readonly trail: readonly TrailStop[];
  readonly trailState: TrailState;
  /** True if the process exists but is frozen or hung. */
  readonly isFrozen: boolean;
  readonly backlog: Backlog | undefined;
  readonly faults: readonly ComponentFault[];
}
