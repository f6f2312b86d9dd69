import type { Component } from "../../shared/contracts/components";

export interface ComponentInstance {
  readonly host: string;
  readonly component: Component;
}

/** The effect of a Start, or the reason why it has none yet. */
export interface StartEffect {
  readonly effect: SimpleStartEffect | "minority" | "majority" | "standby";
  /** Started and configured etcd members, for `minority` and `majority`. */
  readonly alive?: number;
  readonly members?: number;
  /** The lease holder, for `standby`. */
  readonly leader?: string;
}

export type SimpleStartEffect =
  | "works"
  | "joins"
  | "no-etcd"
  | "no-quorum"
  | "no-api"
  | "no-containerd"
  | "no-kubelet"
  | "no-controllers"
  | "no-pod-cidr"
  | "no-scheduler"
  | "no-worker";

/** `outage`: no working instance remains. `failover`: the leader stopped, and a standby can take over. */
export type StopEffect = "outage" | "failover" | "redundant" | "majority-left";

/** `back-off` is a repeated `no-etcd`. */
export type ExitReason = "no-etcd" | "back-off" | "no-containerd" | "lease";

export type UserRoute = "node" | "load-balancer";

export interface StartStopMessages {
  "you-started": ComponentInstance & StartEffect;
  "you-stopped": ComponentInstance & { readonly impact: StopEffect };
  /** `status` is 0 if no API server responded. */
  "kube-proxy-failed": { readonly starts: boolean; readonly status: number };
  "component-exited": ComponentInstance & { readonly exit: ExitReason };
  /** The component restarted successfully, because its missing dependency is now running. */
  "component-recovered": ComponentInstance & { readonly needs: string };
  /** `names`: the Deployments outside kube-system. */
  "addons-installed": { readonly names: readonly string[] };
  "node-initialized": { readonly hosts: readonly string[] };
  /** The site has a ready pod, but kube-proxy has never routed a user to it. */
  "users-unserved": object;
  /** The first success at a node port (the default), or at the address of the load balancer. */
  "first-user-served": { readonly through?: UserRoute };
}
