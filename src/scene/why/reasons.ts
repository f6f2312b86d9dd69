/** What stands in the way of a thing, or keeps it as it is: by key, with what the sentence needs. */
import type { FaultName } from "../../shared/faults";

interface OfHost {
  readonly host: string;
}

interface OfPod {
  readonly pod: string;
}

/** `seconds`: until the next attempt; 0 when it is not waited for. */
interface Retried {
  readonly seconds: number;
}

type Way = "in" | "out";

/** Whom a rule of a NetworkPolicy is about. */
export interface PeerWords {
  /** Selector of pods; "" for all of them. */
  readonly pods: string;
  /** Selector of namespaces; "" for all of them, undefined for the policy's own. */
  readonly namespaces?: string;
  /** A block of addresses instead, and what is left out of it. */
  readonly block?: string;
  readonly except?: readonly string[];
}

export interface Reasons {
  // What really is so, though the control plane is not told.
  "no-power": OfHost;
  "cut-off": OfHost;
  barred: OfHost;
  /** `seconds`: how far a clock is ahead. */
  fault: OfHost & { readonly fault: FaultName; readonly target: string; readonly seconds: number };
  "slow-disk": OfHost & { readonly times: number };
  "bad-link": OfHost & { readonly ms: number; readonly percent: number };
  "process-down": OfHost & { readonly process: string };

  // The cluster as a whole.
  "no-quorum": { readonly alive: number; readonly members: number };
  "no-api": object;
  "no-space": object;

  // Pods.
  "not-recorded": object;
  forgotten: object;
  ending: { readonly seconds: number };
  "ending-unheard": OfHost;
  /** As "ending-unheard" and "tolerates", where the node itself says that it is not ready. */
  "ending-unready": OfHost;
  "tolerates-unready": OfHost & { readonly seconds: number };
  "too-big": {
    readonly resource: "cpu" | "memory";
    readonly needs: number;
    readonly free: number;
    readonly node: string;
  };
  "fits-nowhere": { readonly message: string };
  "not-looked-at": object;
  "other-scheduler": { readonly name: string };
  gated: { readonly name: string };
  tolerates: OfHost & { readonly seconds: number };
  "no-image": Retried & { readonly image: string };
  "image-fails": Retried & { readonly image: string; readonly message: string };
  crashes: Retried & { readonly times: number; readonly code: number; readonly ended: string };
  /** The end of what it wrote. */
  "init-runs": { readonly name: string };
  "last-words": { readonly text: string };
  "cannot-start": { readonly reason: string; readonly message: string };
  starting: OfHost;
  /** `message`: in the kubelet's words. */
  probe: { readonly message: string };
  "not-ready": { readonly message: string };
  failed: { readonly reason: string; readonly message: string };
  "ended-by-kubelet": { readonly message: string };
  done: object;

  // Why it is there at all.
  kept: { readonly kind: string; readonly name: string; readonly want: number };
  static: OfHost;
  yours: { readonly name: string };

  // Objects of any kind.
  owned: { readonly kind: string; readonly name: string };
  "owner-gone": { readonly kind: string; readonly name: string };
  unowned: object;
  finalizers: { readonly text: string };
  "names-missing": { readonly kind: string; readonly name: string };
  "matches-none": { readonly selector: string };
  "used-by": { readonly pods: number };

  // What keeps pods.
  paused: object;
  rolling: {
    readonly minAvailable: number;
    readonly maxTotal: number;
    readonly held: "old" | "new" | "both";
  };
  "not-made": { readonly message: string };
  lacks: OfPod & { readonly ready: number; readonly want: number };
  "as-declared": { readonly name: string; readonly want: number };

  // Volumes.
  "no-claim": { readonly name: string };
  unbound: { readonly name: string; readonly message: string };
  attaching: OfHost & { readonly name: string };
  "attached-elsewhere": OfHost & { readonly name: string };
  "volume-free": { readonly name: string };
  "volume-used": OfHost & OfPod & { readonly name: string };

  // Services.
  "selects-none": { readonly selector: string };
  "selects-unready": { readonly selector: string; readonly pods: number };
  "selects-nothing": object;
  "no-address": object;
  serves: { readonly selector: string; readonly ready: number };

  // Ingresses and Gateways. `name`: of their class; "" for none.
  "no-controller": { readonly name: string };
  "unmodelled-controller": { readonly name: string };
  "no-class": object;
  "unknown-class": { readonly name: string };
  "address-soon": object;
  /** `message`: in the controller's words. */
  "leads-nowhere": { readonly place: string; readonly message: string };
  "in-its-words": { readonly message: string };
  "leads-on": { readonly address: string };

  /** Which checks a pod passes only because its program is not modelled. */
  "stand-in": object;

  // NetworkPolicies.
  /** One did not reach the other: the receiver's policies do not let it in, or the sender's do not let it out. */
  stopped: {
    readonly way: Way;
    readonly from: string;
    readonly to: string;
    readonly port: number;
    readonly policies: readonly string[];
  };
  /** What a policy would have to allow, for `pod`. */
  "would-need": {
    readonly way: Way;
    readonly pod: string;
    readonly peers: readonly PeerWords[];
    /** As `80/TCP`. */
    readonly on: string;
  };
  /** Of users' requests: most come by another node. */
  masqueraded: object;
  "shut-out": { readonly name: string; readonly policies: readonly string[] };
  guarded: { readonly way: Way; readonly policies: readonly string[] };
  "policy-selects": { readonly selector: string; readonly pods: number };
  "policy-silent": { readonly way: Way };
  "policy-shuts": { readonly way: Way };
  /** `ports` as `80/TCP`; without any: all. Without peers: everybody. */
  "policy-lets": {
    readonly way: Way;
    readonly peers: readonly PeerWords[];
    readonly ports: readonly string[];
  };

  // Nodes.
  "not-joined": OfHost;
  silent: OfHost & { readonly seconds: number };
  unready: OfHost & { readonly message: string };
  "disk-pressure": OfHost;
  cordoned: OfHost;
  "node-fine": OfHost & { readonly seconds: number };
  /** Something is wrong with it, and the cluster does not know it yet. */
  "believed-ready": OfHost;

  // Processes, and what stands around the machines.
  leads: { readonly process: string };
  "stands-by": { readonly process: string; readonly leader: string };
  runs: { readonly process: string; readonly seconds: number };
  "no-answer": { readonly error: string };
  refused: { readonly status: number; readonly message: string };
  answered: object;
  "users-fail": { readonly percent: number; readonly error: string };
  "users-served": object;
}

export type ReasonKey = keyof Reasons;

export type Reason = {
  readonly [K in ReasonKey]: {
    readonly key: K;
    readonly values: Reasons[K];
    /** Short name of the pod that it speaks of, where another thing was asked about. */
    readonly pod?: string;
  };
}[ReasonKey];

/** What the scheduler said of one node. */
export interface Verdict {
  readonly node: string;
  /** Why the pod cannot go there, in the scheduler's words; "" when it could. */
  readonly reason: string;
  readonly score: number;
  readonly chosen: boolean;
}

export interface Why {
  /** As of when it is so. */
  readonly time: number;
  /** What the control plane cannot know: comes first, or is not told at all. */
  readonly really: readonly Reason[];
  /** What follows from records and decisions, what matters most first; empty when nothing is known. */
  readonly reasons: readonly Reason[];
  /** Of whom the newest news has the chain of causes: ids as captions have them in `about`; the first that has any. */
  readonly from: readonly string[];
  /** The scheduler's newest decision, node by node; only for pods. */
  readonly verdicts: readonly Verdict[];
  /** NetworkPolicies that have to do with it, by `namespace/name`. */
  readonly policies?: readonly string[];
}

export function because<K extends ReasonKey>(key: K, values: Reasons[K]): Reason {
  return { key, values } as Reason;
}
