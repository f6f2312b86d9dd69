import type { FaultName } from "../shared/faults";
import type { Deed } from "./deeds";
import type { Convergence } from "./gap/types";

/** One host, by name. */
interface OfHost {
  readonly host: string;
}

/** One or more pods, by short name: what happens to several at a moment is told in one sentence. */
interface OfPods {
  readonly pods: readonly string[];
}

/** `isFault`: by a bug of ours. */
interface Ended {
  readonly code: number;
  readonly isFault?: true;
}

interface OfFault {
  readonly fault: FaultName;
  readonly target: string;
}

interface OfClaims {
  readonly claims: readonly string[];
}

interface OfWorkload {
  readonly name: string;
}

/** Workloads are as desired. `gaps`: how each came there; left out where that is only believed. */
interface Settled {
  readonly names: readonly string[];
  readonly wants: readonly number[];
  readonly gaps?: readonly Convergence[];
}

interface StoppedOnItsWay {
  readonly from: string;
  readonly to: string;
  readonly port: number;
  readonly policies: readonly string[];
}

/** `all`: how many its controller creates or deletes one after the other, where that is more. */
interface OneByOne extends OfPods {
  readonly all?: number;
}

/**
 * All that the story can tell, by key, with what its sentence needs. The page finds the words. Values that are lists
 * grow when the same happens to others at that moment.
 */
export interface Tellings {
  // What was done from outside.
  "you-cut-power": OfHost;
  "you-gave-power": OfHost;
  "you-killed-process": OfHost & { readonly process: string };
  "you-killed-container": { readonly pod: string; readonly hangs?: true };
  "you-added-worker": object;
  "you-removed-worker": OfHost;
  "you-slowed-disk": OfHost & { readonly factor: number };
  "you-set-traffic": { readonly rate: number };
  /** `byLesson`: at the lesson's own terminal, by nobody's hand. */
  "you-typed": { readonly line: string; readonly byLesson?: true; readonly noMajority?: true };
  /** `client`: what it calls itself, "" for the page's own requests, of which `deed` says what they do. */
  "you-sent": {
    readonly client: string;
    readonly method: string;
    readonly path: string;
    readonly deed?: Deed;
    readonly noMajority?: true;
  };
  /** Something else was done, of which `insteadOf` has more to say. */
  "you-did": object;
  /** `noMajority`: etcd has none at that moment. */
  "no-answer": { readonly error: string; readonly noMajority?: true };
  refused: { readonly status: number; readonly message: string; readonly noMajority?: true };

  // Machines, processes and what joins them.
  /** `known`: the cluster counts it as not ready already. */
  "power-lost": OfHost & { readonly known?: boolean; readonly shutDown?: true };
  "power-back": OfHost;
  "container-died": OfHost & Ended & { readonly pod: string; readonly reason: string };
  "processes-died": OfHost & Ended & { readonly processes: readonly string[] };
  "processes-run": OfHost & { readonly processes: readonly string[] };
  "link-cut": { readonly from: string; readonly to: string };
  "link-bad": { readonly from: string; readonly to: string };
  "link-back": { readonly from: string; readonly to: string };
  /** All its links at once; they are well again where both numbers are 0. */
  "network-set": OfHost & { readonly ms: number; readonly percent: number };
  "fault-began": OfFault;
  "fault-ended": OfFault;
  "cut-off": OfHost;
  "in-touch": OfHost;
  "cloud-silent": object;
  "cloud-back": object;

  // Who leads, and whether anything can be written.
  "leases-lost": OfHost & { readonly processes: readonly string[] };
  /** They were frozen for longer than their leases last. */
  "woke-late": Tellings["leases-lost"];
  "leases-taken": { readonly hosts: readonly string[]; readonly processes: readonly string[] };
  /** `votes` of `members`; 0 where nobody had to be asked. */
  "etcd-leads": OfHost & { readonly term: number; readonly votes: number; readonly members: number };
  "settings-unsimulated": OfHost & { readonly process: string; readonly settings: readonly string[] };
  "etcd-restored": OfHost & { readonly revision: number };
  "quorum-lost": { readonly alive: number; readonly members: number };
  "quorum-back": { readonly alive: number; readonly members: number };
  "backend-back": OfHost;
  "backend-out": OfHost;
  "backends-out": OfHost;
  "api-gone": object;
  "api-back": object;

  // Nodes.
  "node-registered": OfHost;
  "node-deleted": OfHost;
  "node-ready": OfHost;
  "node-silent": OfHost;
  "node-unready": OfHost & { readonly message: string };
  "disk-pressure": OfHost & { readonly on: boolean };
  "node-cordoned": OfHost;
  "node-uncordoned": OfHost;
  /** `seconds`: the shortest toleration of its pods. */
  "node-tainted": OfHost & { readonly seconds?: number };
  "node-untainted": OfHost;

  // Pods.
  /** `owner`: kind of what keeps them, "" for a pod of one's own. `placed`: how many of them have a machine already. */
  "pods-created": OneByOne & { readonly owner: string; readonly placed?: number };
  "pods-placed": OfPods & { readonly nodes: readonly string[] };
  /** By hand, and not by a scheduler. */
  "pods-bound": OfPods & OfHost;
  /** Their kubelet does not admit them. */
  "pods-rejected": OfPods & OfHost & { readonly reason: string };
  /** Kubelets have seen that these are theirs, and begin with them. */
  "pods-found": OfPods & { readonly nodes: readonly string[] };
  "pods-unplaced": OfPods & { readonly message: string };
  "pods-ready": OfPods & { readonly nodes: readonly string[] };
  "pods-unready": OfPods;
  "pods-restarted": OfPods & { readonly times: number };
  /** `message`: why, in the kubelet's words, where it says more than the reason. */
  "pods-waiting": OfPods & { readonly reason: string; readonly image?: string; readonly message?: string };
  "pods-done": OfPods;
  /** `seconds`: how long they put up with their node's taint. */
  "pods-evicted": OfPods & OfHost & { readonly seconds: number };
  /** By their own kubelet. */
  "pods-ended": OfPods & OfHost & { readonly because: "disk" | "shutdown" };
  "pods-preempted": OfPods;
  /** `by`: the controller that did it, as `replicaset-controller`. */
  "pods-deleted": OneByOne & { readonly seconds: number; readonly byYou: boolean; readonly by?: string };
  /** Evicted by the API, as a drain does. */
  "pods-moved-on": OfPods & OfHost;
  "pods-gone": OfPods;

  /** They are ready on another machine than before, and so are their volumes. */
  "pods-back": OfPods & { readonly nodes: readonly string[]; readonly from: string };

  // Storage.
  "claims-made": OfClaims & { readonly size: string };
  "claims-bound": OfClaims & { readonly size: string };
  "claims-lost": OfClaims;
  "claims-gone": OfClaims;
  "volumes-attached": OfClaims & OfHost;
  "volumes-detached": OfClaims & OfHost;

  // What keeps pods, and what leads to them.
  "deployment-made": OfWorkload & { readonly want: number };
  "deployment-scaled": OfWorkload & { readonly want: number; readonly before: number };
  "deployment-image": OfWorkload & { readonly images: string };
  "deployments-done": Settled;
  /** The same of other kinds, and of a Deployment that was to have fewer. */
  "workloads-settled": Settled;
  "deployment-gone": OfWorkload;
  "replicaset-made": OfWorkload & { readonly want: number };
  "replicaset-scaled": OfWorkload & { readonly want: number; readonly before: number };
  /** No ready pod is behind it any more, or one is again. */
  "service-empty": OfWorkload;
  "service-served": OfWorkload;
  "service-address": OfWorkload & { readonly address: string };
  /** It is deleted, and stays until nothing is left in it. */
  "namespace-ending": OfWorkload;
  "namespace-gone": OfWorkload;

  // NetworkPolicies.
  "policy-made": OfWorkload;
  "policy-gone": OfWorkload;
  /** `nobody`: the policies let nobody in at all. */
  "users-shut-out": OfWorkload & { readonly policies: readonly string[]; readonly nobody: boolean };
  "users-let-in": OfWorkload;
  /** Requests of users fail, and no policy is why. */
  "users-fail": { readonly error: string };
  /** One does not reach another ("" for an address that nobody here has): the receiver's policies, or the sender's. */
  "not-let-in": StoppedOnItsWay;
  "not-let-out": StoppedOnItsWay;
}

export type TellingKey = keyof Tellings;

/** A key with its values. */
export type Told = {
  readonly [K in TellingKey]: { readonly key: K; readonly values: Tellings[K] };
}[TellingKey];
