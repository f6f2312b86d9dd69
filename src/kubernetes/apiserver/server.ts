/** State shared by the parts of one API server. Built once, by `apiserver.ts`. */
import type { Kernel } from "../../machine/kernel/kernel";
import type { Process } from "../../machine/kernel/process";
import type { Rng } from "../../machine/kernel/rng";
import type { AdmissionChain } from "./admission/chain";
import type { Authenticator } from "./auth/authenticator";
import type { Authorizer } from "./auth/authorizer";
import type { ServiceAccountTokens } from "./auth/service-account-tokens";
import type { Caches } from "./cache/caches";
import type { WatchClock } from "./cache/watch-clock";
import type { WatchFeed } from "./cache/watch-feed";
import type { Extras } from "./extras/extras";
import type { ServedResources } from "./served-resources";
import type { RequestCounts } from "./http/request-counts";
import type { ServiceAllocator } from "./registry/service-allocator";
import type { EventLeases } from "./storage/event-leases";
import type { RetryingEtcd } from "./storage/retrying-etcd";
import type { Storage } from "./storage/storage";

/** The server's flags and the files they refer to. */
export interface CommandLine {
  flag(name: string): string | undefined;
  read(path: string): string | undefined;
}

export interface Server {
  readonly kernel: Kernel;
  readonly process: Process;
  /** Undefined if the server does not run in a container. */
  readonly commandLine: CommandLine | undefined;
  readonly etcd: RetryingEtcd;
  readonly storage: Storage;
  readonly caches: Caches;
  /** The currently served resources, including custom ones. */
  readonly served: ServedResources;
  readonly feed: WatchFeed;
  readonly clock: WatchClock;
  readonly admission: AdmissionChain;
  readonly authenticator: Authenticator;
  readonly authorizer: Authorizer;
  readonly requests: RequestCounts;
  /** Logs each request; undefined if auditing is off. */
  readonly audit: Extras["audit"];
  readonly unsimulated: Extras["unsimulated"];
  readonly tokens: ServiceAccountTokens;
  readonly eventTtl?: Extras["eventTtl"];
  readonly eventLeases: EventLeases;
  readonly services: ServiceAllocator;
  /** Used for jitter and random choices such as proxy endpoints. Names and UIDs are derived in `identity`. */
  readonly rng: Rng;
}
