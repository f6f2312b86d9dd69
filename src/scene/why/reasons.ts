/** Diagnosis reasons by key, with the values that each message needs. */
import type { Obstacle } from "../model/captions";
import type { HttpErrorSource } from "../model/health";
import type { PolicyDenial } from "../../shared/contracts/policy-denial";
import type { BackendProblem } from "../../cluster/diagnosis/backends";
import type { OrderedWait } from "../../cluster/diagnosis/ordered-wait";
import type { OfContainer } from "../../cluster/diagnosis/pod";
import type { HoldReason } from "../../cluster/diagnosis/progress";
import type { RefusedDataDirectory } from "../../shared/contracts/refused-directory";
import type { ScalingDecision } from "../application/scaling-decision";
import type { FatalProbe, Problem, ProblemValues, StorageProblems } from "../model/problems";
import type { Component } from "../../shared/contracts/components";
import type { FaultName } from "../../shared/contracts/faults";
import type { AccessReasons } from "./access-reasons";
import type { DiagnosisValues, RejectionValues } from "../../cluster/diagnosis/diagnosis";

interface OfHost {
  readonly host: string;
}

interface OfPod {
  readonly pod: string;
}

/** `seconds`: time until the next attempt; 0 if none is pending. */
interface Retried {
  readonly seconds: number;
}

type Direction = "in" | "out";

/** A peer in a NetworkPolicy rule. */
export interface PolicyPeerView {
  /** Selector of pods; "" for all of them. */
  readonly pods: string;
  /** Selector of namespaces; "" for all of them, undefined for the policy's own. */
  readonly namespaces?: string;
  /** A CIDR block instead of selectors, with its exceptions. */
  readonly block?: string;
  readonly except?: readonly string[];
}

/** The nodes from which a volume can be reached. For the scope `label`, `names` are alternative selectors. */
export interface VolumeLocation {
  readonly scope: "node" | "zone" | "region" | "label";
  readonly names: readonly string[];
}

/** The reasons that are also diagnoses. */
type SharedKey = "too-big" | "other-scheduler" | "memory-limit" | "last-words";

export interface Reasons
  extends Pick<DiagnosisValues, SharedKey>, RejectionValues, AccessReasons, StorageProblems {
  // Actual state, unknown to the control plane.
  "no-power": OfHost;
  "cut-off": OfHost;
  /** `host` still reaches some other machine. */
  "link-cut": OfHost & { readonly machines: readonly string[] };
  "cloud-outage": object;
  barred: OfHost;
  /** `seconds`: how far a clock is ahead. */
  fault: OfHost & { readonly fault: FaultName; readonly target: string; readonly seconds: number };
  "slow-disk": OfHost & { readonly times: number };
  "bad-link": OfHost & { readonly ms: number; readonly percent: number };
  "process-down": OfHost & { readonly process: string };
  "process-starting": Reasons["process-down"];
  "not-started": Reasons["process-down"];
  /** The process exits at startup, because `dependency` does not run on its machine. */
  "exits-without": Reasons["process-down"] & { readonly dependency: string };
  "back-off": Retried & { readonly process: string };

  // The cluster as a whole.
  /** The component is not started on any machine. */
  "component-missing": { readonly component: Component };
  /** A component is started, but cannot do what another reason waits for. */
  obstacle: { readonly obstacle: Obstacle };
  "no-quorum": { readonly alive: number; readonly members: number };
  "no-api": object;
  "master-joining": { readonly host: string };
  "master-leaving": { readonly host: string };
  "etcd-learner": { readonly percent: number };
  "etcd-starting": object;
  "no-space": object;

  // Pods.
  "not-recorded": object;
  forgotten: object;
  ending: { readonly seconds: number };
  "ending-unheard": OfHost;
  /** Like "ending-unheard" and "tolerates", for a node that itself reports not ready. */
  "ending-unready": OfHost;
  "tolerates-unready": OfHost & { readonly seconds: number };
  "fits-nowhere": { readonly message: string };
  /** `victims` are the preempted pods that still terminate. */
  nominated: OfHost & { readonly victims: readonly string[] };
  /** `labels` are alternative selectors, and `nodes` match one of them. */
  "needs-label": { readonly labels: readonly string[]; readonly nodes: readonly string[] };
  "managed-masters": object;
  /** `others` are the rejected nodes by their zone or region, which is "" if they have none. */
  "volume-pinned": VolumeLocation & {
    readonly claim: string;
    readonly others: readonly { readonly place: string; readonly nodes: readonly string[] }[];
  };
  "not-looked-at": object;
  gated: { readonly name: string };
  tolerates: OfHost & { readonly seconds: number };
  "no-image": Retried & OfContainer & { readonly image: string };
  "image-fails": Retried & OfContainer & { readonly image: string; readonly message: string };
  crashes: Retried &
    OfContainer & {
      readonly times: number;
      readonly code: number;
      readonly ended: string;
      readonly initContainer?: string;
    };
  /** A running init container, and the last line of a container's log. */
  "init-runs": { readonly name: string };
  "partly-completed": { readonly completed: string; readonly running: string };
  "lost-found": OfContainer & RefusedDataDirectory;
  "cannot-start": OfContainer & { readonly reason: string; readonly message: string };
  starting: OfHost;
  /** `message` comes from the kubelet. */
  /** With `isSilent`, its command has printed nothing. */
  probe: OfContainer & { readonly message: string; readonly isSilent?: true };
  "killed-by-probe": { readonly probe: FatalProbe; readonly container: string };
  "not-ready": { readonly message: string };
  failed: { readonly reason: string; readonly message: string };
  "ended-by-kubelet": { readonly message: string };
  done: object;
  "mirror-deleted": OfHost;
  "no-mirror": object;
  /** Authorization refused a request `seconds` ago. `name` and `namespace` may be "". */
  forbidden: {
    readonly name: string;
    readonly resource: string;
    readonly account: string;
    readonly verb: string;
    readonly namespace: string;
    readonly seconds: number;
  };

  // Why a pod exists.
  kept: { readonly kind: string; readonly name: string; readonly want: number };
  static: OfHost;
  "custom-owner": { readonly kind: string; readonly name: string };
  /** The user's controller created the pod or its workload, and set no owner. */
  "by-controller": { readonly kind: string; readonly name: string };
  yours: { readonly name: string };

  // Objects of any kind.
  owned: { readonly kind: string; readonly name: string };
  "owner-gone": { readonly kind: string; readonly name: string };
  unowned: object;
  "no-object": { readonly kind: string; readonly name: string };
  finalizers: { readonly text: string };
  "names-missing": { readonly kind: string; readonly name: string };
  "matches-none": { readonly selector: string };
  "used-by": { readonly pods: number };

  // Workloads.
  paused: object;
  held: { readonly hold: Exclude<HoldReason, "paused"> };
  /** `message` is that of a failed Job, or of an exceeded progress deadline. */
  "workload-failed": { readonly message: string };
  converging: object;
  completions: { readonly succeeded: number; readonly want: number };
  cron: {
    readonly schedule: string;
    readonly active: number;
    /** The next run's time in UTC, with its date unless that is today, and the microseconds until then. */
    readonly nextRun?: { readonly time: string; readonly wait: number };
  };
  autoscaler: { readonly decision: ScalingDecision };
  rolling: {
    readonly minAvailable: number;
    readonly maxTotal: number;
    readonly held: "old" | "new" | "both";
  };
  "ordered-wait": OrderedWait;
  "not-made": { readonly message: string };
  lacks: OfPod & { readonly ready: number; readonly want: number };
  "as-declared": { readonly name: string; readonly want: number };

  // Volumes.
  "no-claim": { readonly name: string };
  unbound: { readonly name: string; readonly message: string };
  attaching: OfHost & { readonly name: string };
  "not-attached": Reasons["attaching"];
  "attached-elsewhere": OfHost & { readonly name: string };
  /** `name` is a volume of the pending claim's class, and `claim` the one that has it. */
  "volume-taken": { readonly name: string; readonly claim: string };
  /** `storageClass` is "" for none. */
  "volume-available": { readonly storageClass: string };
  "volume-free": { readonly name: string };
  "volume-used": OfHost & OfPod & { readonly name: string };

  // The page adds both for each broken link of the displayed scene.
  "broken-link": { readonly problem: Problem };
  "link-detail": { readonly problem: Problem };
  /** The page adds this for each diagnosed problem. */
  diagnosis: { readonly problem: Problem; readonly isFieldOnly?: boolean };

  // Services.
  "selects-none": { readonly selector: string };
  "selects-unready": { readonly selector: string; readonly pods: number };
  "selects-nothing": object;
  "external-name": { readonly name: string };
  "port-not-found": { readonly name: string };
  "port-name-mismatch": { readonly slice: string; readonly name: string };
  "balancer-pending": object;
  "no-address": object;
  serves: { readonly selector: string; readonly ready: number; readonly isHeadless?: boolean };

  // Ingresses and Gateways. `name` is the class name, or "".
  "no-controller": { readonly name: string };
  "unmodelled-controller": { readonly name: string };
  "no-class": object;
  "unknown-class": { readonly name: string };
  "address-soon": object;
  /** `message` comes from the controller. */
  "leads-nowhere": { readonly place: string; readonly message: string };
  "broken-backend": BackendProblem;
  /** A missing backend has a namesake in these namespaces. */
  "service-elsewhere": {
    readonly name: string;
    readonly namespaces: readonly string[];
    readonly isIngress: boolean;
  };
  "in-its-words": { readonly message: string };
  "leads-on": { readonly address: string };

  /** The pod passes some checks only because its program is not modelled. */
  "stand-in": object;

  // NetworkPolicies.
  /** A connection was blocked by the receiver's ingress or the sender's egress policies. */
  stopped: {
    readonly way: Direction;
    readonly from: string;
    readonly to: string;
    readonly port: number;
    readonly policies: readonly string[];
  };
  /** Why the rule that comes nearest to allowing the connection does not match. */
  "rule-mismatch": { readonly denial: PolicyDenial };
  /** The rule that `pod` would need. */
  "would-need": {
    readonly way: Direction;
    readonly pod: string;
    readonly peers: readonly PolicyPeerView[];
    /** The port and protocol, for example `80/TCP`. */
    readonly on: string;
  };
  /** Most user requests arrive through another node. */
  masqueraded: object;
  "shut-out": { readonly name: string; readonly policies: readonly string[] };
  guarded: { readonly way: Direction; readonly policies: readonly string[] };
  "policy-selects": { readonly selector: string; readonly pods: number };
  "policy-silent": { readonly way: Direction };
  "policy-shuts": { readonly way: Direction };
  /** `ports` look like `80/TCP`. Empty `ports` or `peers` match all. */
  "policy-lets": {
    readonly way: Direction;
    readonly peers: readonly PolicyPeerView[];
    readonly ports: readonly string[];
  };

  // Nodes.
  "provider-machine": OfHost;
  "not-joined": OfHost;
  silent: OfHost & { readonly seconds: number };
  unready: OfHost & { readonly message: string };
  "disk-pressure": OfHost;
  /** `text` is the value of the budget's `field`. */
  "drain-blocked": ProblemValues["drain-blocked"] & { readonly field: string; readonly text: string };
  "drain-waits": ProblemValues["drain-waits"];
  cordoned: OfHost;
  "no-pod-cidr": OfHost;
  uninitialized: OfHost;
  "node-fine": OfHost & { readonly seconds: number };
  /** The node has a problem that the cluster has not yet detected. */
  "believed-ready": OfHost;

  // Processes, the workstation and users.
  leads: { readonly process: string; readonly isAlone?: boolean; readonly lacksSuccessor?: true };
  "stands-by": { readonly process: string; readonly leader: string };
  runs: { readonly process: string; readonly seconds: number };
  "no-answer": { readonly error: string };
  refused: { readonly status: number; readonly message: string };
  answered: object;
  "users-fail": { readonly percent: number; readonly error: string };
  "http-error": HttpErrorSource;
  "users-served": object;
  "no-requests": object;
  /** The chosen target exists, but users have no address for it. */
  "target-unexposed": { readonly kind: string; readonly name: string };
  /** Users call another Service than `web`. */
  "users-elsewhere": object;
}

export type ReasonKey = keyof Reasons;

export type Reason = {
  readonly [K in ReasonKey]: {
    readonly key: K;
    readonly values: Reasons[K];
    /** Short name of the pod concerned, if the diagnosis is for another entity. */
    readonly pod?: string;
  };
}[ReasonKey];

/** The scheduler's verdict on one node. */
export interface Verdict {
  readonly node: string;
  /** The scheduler's reason for rejecting the node; "" if it is feasible. */
  readonly reason: string;
  /** The filter plugin that rejected the node. */
  readonly plugin?: string;
  /** The key of the first untolerated taint, which TaintToleration's reason omits. */
  readonly taint?: string;
  /** The first requirement of the node selector or affinity that the node does not meet, as alternative selectors. */
  readonly labels?: readonly string[];
  /** The location of a volume that the node cannot reach. */
  readonly volume?: VolumeLocation;
  readonly score: number;
  readonly chosen: boolean;
}

export interface Why {
  /** The time that the diagnosis applies to. */
  readonly time: number;
  /** Actual causes that the control plane cannot know. Shown first or not at all. */
  readonly really: readonly Reason[];
  /** Reasons derived from records and decisions, most important first; empty if none are known. */
  readonly reasons: readonly Reason[];
  /** Ids as in a caption's `about`. The causal chain comes from the newest caption of the first id that has one. */
  readonly from: readonly string[];
  /** The scheduler's newest decision, node by node; only for pods. */
  readonly verdicts: readonly Verdict[];
  /** The problem from which the entity's own problem follows. The page sets it. */
  readonly follows?: Problem;
  /** Related NetworkPolicies, by `namespace/name`. */
  readonly policies?: readonly string[];
}

export function because<K extends ReasonKey>(key: K, values: Reasons[K]): Reason {
  return { key, values } as Reason;
}
