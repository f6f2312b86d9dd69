/**
 * Selects beats: the captions about decisions that are narrated one at a time. Merges simultaneous events and
 * suppresses repeats.
 */
import type { DrawnParts } from "../../shared/contracts/views";
import { VOLUME_BEATS } from "../captions/volume-messages";
import { needsOtherPart } from "./drawn-parts";
import {
  isEnding,
  isEndpointChange,
  mergeBeats,
  orderBeats,
  withScene,
  type PendingBeat,
} from "./pending-beats";
import type { CaptionKey, CaptionMessages } from "./caption-messages";
import type { VisibleState } from "./beat-conditions";
import type { ComponentInstance } from "../start-stop/types";
import type { CaptionView } from "../model/captions";

type Values<K extends CaptionKey> = CaptionMessages[K];
/** Captions that appear in the story but never become beats. */
type StoryOnlyKey =
  | "you-cut-power"
  | "you-gave-power"
  | "you-killed-process"
  | "you-killed-container"
  | "you-typed"
  | "you-did"
  | "you-added-master"
  | "you-removed-master"
  | "you-replaced-master"
  | "leases-lost"
  | "backend-back"
  | "backend-out"
  | "backends-out"
  | "node-tainted"
  | "node-untainted"
  | "pods-gone";
/** Keys of the captions that can become beats. */
export type BeatKey = Exclude<CaptionKey, StoryOnlyKey>;
/** Computes a deduplication key for each beat. A caption with a known key, or without one, is suppressed. */
type DedupKeys = { readonly [K in BeatKey]: (values: Values<K>) => string | undefined };

/** The shared name prefix: `web` for `web-x7k2p` and `web-q9w4z`. */
const family = ({ pods }: { readonly pods: readonly string[] }): string =>
  (pods[0] ?? "").slice(0, Math.max(0, (pods[0] ?? "").lastIndexOf("-")));
const host = (values: { readonly host: string }): string => values.host;
const name = (values: { readonly name: string }): string => values.name;
const fault = (values: Values<"fault-began">): string => `${values.fault} ${values.target}`;
const instance = (values: ComponentInstance): string => `${values.host}/${values.component}`;
const masterStep = (values: Values<"master-step">): string =>
  `${values.operation} ${values.host} ${values.step}`;
const kindAndName = (values: { readonly kind?: string; readonly name: string }): string =>
  `${values.kind} ${values.name}`;
const controller = (values: Values<"objects-adopted">): string => values.controller;
const podRequest = ({ account, verb, resource }: Values<"request-allowed">): string =>
  `${account} ${verb} ${resource}`;
const staticPod = ({ pod }: Values<"static-pod-added">): string => pod;
const always = (): string => "";

const BEATS: DedupKeys = {
  "you-started": instance,
  "you-stopped": instance,
  "kube-proxy-failed": always,
  "component-exited": (values) => `${instance(values)} ${values.exit}`,
  "component-recovered": instance,
  "addons-installed": always,
  "node-initialized": always,
  "users-unserved": always,
  "first-user-served": ({ through = "node" }) => through,
  "you-added-worker": always,
  "you-removed-worker": host,
  "master-step": masterStep,
  "master-step-failed": masterStep,
  "master-procedure": (values) => `${values.operation} ${values.host}`,
  "etcd-membership": (values) => `${values.host} ${values.state}`,
  "you-slowed-disk": ({ host: at, factor }) => `${at} ${factor}`,
  "you-leaked-memory": ({ pod }) => pod,
  "you-set-traffic": ({ rate }) => `${rate}`,
  "you-sent-users": ({ kind, name: target }) => `${kind} ${target}`,
  "container-requested": always,
  "kubelet-called": always,
  "kubelet-served": always,
  "kubelet-unreachable": always,
  "you-sent": ({ noMajority }) => noMajority && "",
  "no-answer": always,
  "manifest-unsent": always,
  refused: ({ status, message }) => `${status} ${message}`,
  "power-lost": host,
  "power-back": host,
  "container-died": ({ pod, probe = "" }) => family({ pods: [pod] }) + probe,
  "processes-died": ({ host: at, processes }) => `${at}/${processes.join()}`,
  "processes-run": ({ host: at, processes, isAgain }) => isAgain && `${at}/${processes.join()}`,
  "link-bad": ({ from, to }) => (from < to ? `${from} ${to}` : `${to} ${from}`),
  "link-cut": always,
  "link-back": always,
  "network-set": host,
  "fault-began": fault,
  "fault-ended": fault,
  "woke-late": host,
  "cut-off": host,
  "in-touch": host,
  "cloud-silent": always,
  "cloud-back": always,
  "leases-taken": ({ processes }) => processes.join(),
  "etcd-leads": ({ term }) => `${term}`,
  "settings-unsimulated": ({ process, settings }) => `${process} ${settings.join()}`,
  "etcd-restored": host,
  "quorum-lost": always,
  "quorum-back": always,
  "api-gone": always,
  "api-back": always,
  "node-registered": host,
  "node-deleted": host,
  "node-ready": host,
  "node-silent": host,
  "node-unready": ({ host: at, runtime }) => `${at} ${runtime === "stalled"}`,
  "disk-pressure": ({ host: at, on }) => `${at} ${on}`,
  "node-cordoned": host,
  "node-uncordoned": host,
  "drain-blocked": host,
  "pods-created": family,
  "pods-placed": family,
  "pods-bound": family,
  "pods-rejected": family,
  "pods-found": family,
  "pods-unplaced": family,
  "pods-ready": family,
  "pods-back": family,
  ...VOLUME_BEATS,
  "pods-unready": family,
  "pods-restarted": family,
  "pods-reported": family,
  // A failed pull and its backoff are one event.
  "pods-waiting": (values) =>
    `${family(values)} ${values.reason.replace("ErrImagePull", "ImagePullBackOff")}`,
  "pods-done": family,
  "pods-evicted": host,
  "pods-ended": family,
  "pods-preempted": family,
  "pods-deleted": family,
  "pods-moved-on": host,
  "deployment-made": name,
  "deployment-scaled": ({ name: of, want }) => `${of} ${want}`,
  "deployment-image": ({ name: of, images }) => `${of} ${images}`,
  "rollout-step": name,
  "rollout-stuck": always,
  "deployments-done": ({ names }) => names.join(" "),
  "workloads-settled": ({ names }) => names.join(" "),
  "deployment-gone": name,
  // A CronJob's Jobs differ only in their suffix.
  "workload-made": (values) => values.by ?? kindAndName(values),
  "workload-scaled": (values) => `${kindAndName(values)} ${values.want}`,
  "workload-updated": (values) => `${kindAndName(values)} ${values.images}`,
  "workload-paused": (values) => `${kindAndName(values)} ${values.isPaused}`,
  "workload-deleting": kindAndName,
  // The garbage collector deletes each old ReplicaSet or Job.
  "workload-gone": (values) => values.by ?? kindAndName(values),
  "workload-cleared": kindAndName,
  "job-completed": ({ name: of }) => of.replace(/-\d{8}$/, ""),
  "objects-adopted": controller,
  "objects-released": controller,
  "replicaset-made": name,
  "replicaset-scaled": ({ name: of, want, before }) => `${of} ${want > before}`,
  "endpoints-added": family,
  "endpoints-removed": family,
  "service-made": name,
  "service-empty": name,
  "service-served": name,
  "service-address": name,
  "namespace-ending": name,
  "namespace-gone": name,
  "policy-made": name,
  "policy-gone": name,
  "objects-written": ({ kind, change, byController }) => `${kind} ${change} ${byController}`,
  "autoscaler-set": name,
  "autoscaler-gone": name,
  "autoscaler-keeps": ({ name: of, replicas, keptBy }) => `${of} ${replicas} ${keptBy}`,
  "config-edited": kindAndName,
  "config-created": kindAndName,
  "config-file-updated": kindAndName,
  "mount-failed": kindAndName,
  "request-forbidden": podRequest,
  "request-allowed": podRequest,
  "static-pod-added": staticPod,
  "static-pod-removed": staticPod,
  "mirror-pod-deleted": staticPod,
  "mirror-pod-restored": staticPod,
  "pods-relabeled": ({ releasedBy, adoptedBy, leaves, joins }) =>
    [releasedBy, adoptedBy, leaves, joins].join("/"),
  "users-shut-out": name,
  "users-let-in": name,
  "users-fail": always,
  "not-let-in": ({ from, to }) => `${from} ${to}`,
  "not-let-out": ({ from, to }) => `${from} ${to}`,
  "problem-remains": always,
  recovered: (values) => JSON.stringify(values),
};

/** The same table, indexable by any caption key. */
const DEDUP_KEYS: { readonly [K in CaptionKey]?: (values: Values<K>) => string | undefined } = BEATS;

/** For each key, the simultaneous captions that it makes redundant. */
const SUPERSEDES: { readonly [K in CaptionKey]?: readonly CaptionKey[] } = {
  "deployments-done": ["workloads-settled"],
  "pods-restarted": ["container-died"],
  "cut-off": ["link-bad", "link-cut"],
  "network-set": ["link-bad", "link-back", "link-cut"],
  "in-touch": ["link-back"],
  "kubelet-unreachable": ["refused"],
};

/** The steps of joining. Of workers that were added together, only the first to take each step is narrated. */
const JOINING: ReadonlySet<CaptionKey> = new Set(["node-registered", "node-ready"]);

/** A zone outage is one beat, regardless of its number of machines. */
const isOfZone = ({ values, at }: CaptionView, other: CaptionView): boolean =>
  "fault" in values && values.fault === "zone-outage" && at === other.at && other.key.startsWith("power-");

/** The restart that follows does not name the probe. */
const isProbeKill = ({ values }: CaptionView): boolean => "probe" in values;

/** True if the beat makes the other caption redundant. */
const covers = (beat: CaptionView, other: CaptionView): boolean =>
  isOfZone(beat, other) ||
  (SUPERSEDES[beat.key]?.includes(other.key) === true && beat.about.some((id) => other.about.includes(id)));

/** A workload can reach its desired state just before these last steps are written. */
const precedesEnding = (caption: CaptionView): boolean =>
  caption.key === "pods-ready" || isEndpointChange(caption);
const isSystemEnding = (caption: CaptionView): boolean =>
  isEnding(caption) && caption.about.every((id) => id.includes("/kube-system/"));

/** A deletion by a program in a pod, such as a chaos test. */
const isDeletionByPod = ({ key, values }: CaptionView): boolean =>
  key === "pods-deleted" && !values.byController && values.by?.startsWith("system:serviceaccount:") === true;

/** The steps of one pod. */
const POD_STEPS: ReadonlySet<CaptionKey> = new Set<CaptionKey>([
  "replicaset-scaled",
  "pods-created",
  "pods-placed",
  "pods-found",
  "pods-ready",
  "pods-deleted",
  "endpoints-added",
  "endpoints-removed",
]);

/** Selects beats and queues them until they are narrated. */
export class Narrator {
  /** The time of the last beat that was left out because its actor is not drawn. */
  omittedAt = 0;
  /** The number of pods whose steps become beats. */
  maxPods = 1;
  /** The number of beats in this story, by deduplication key. */
  readonly #narrated = new Map<string, number>();
  /** Beats that are being collected, and may still merge. */
  #pending: PendingBeat[] = [];
  #queue: CaptionView[] = [];
  /** True once a user workload has had its closing beat. */
  #hasEnded = false;
  /** The deduplication key of the last closing beat, until a deletion reopens its story. */
  #lastEnding: string | undefined;
  /** True in the story of several added workers. */
  #isGrowing = false;

  get hasPending(): boolean {
    return this.isCollecting || this.hasQueued;
  }

  get hasQueued(): boolean {
    return this.#queue.length > 0;
  }

  get isCollecting(): boolean {
    return this.#pending.length > 0;
  }

  /** True if a pending beat has no scene yet. */
  get needsReconcile(): boolean {
    return this.#pending.some(({ told }) => told === undefined);
  }

  /** Called after a user action: drops pending beats and allows repeats again. */
  reset(): void {
    this.#narrated.clear();
    this.#hasEnded = false;
    this.#isGrowing = false;
    this.#lastEnding = undefined;
    this.#pending = [];
    this.#queue = [];
  }

  /** @param drawn by default, everything is drawn */
  add(caption: CaptionView, drawn?: DrawnParts): void {
    const nameOf = DEDUP_KEYS[caption.key] as ((values: object) => string | undefined) | undefined;
    if (caption.key === "you-added-worker") this.#isGrowing = caption.values.count !== undefined;
    const subject = this.#isGrowing && JOINING.has(caption.key) ? "" : nameOf?.(caption.values);
    if (this.#isGrowing && caption.key === "power-back") return;
    if (subject === undefined || caption.weight === 0 || this.#yieldsToUserWorkloads(caption)) return;
    if (precedesEnding(caption))
      this.#pending = this.#pending.map((one) =>
        isEnding(one.heard) ? { heard: one.heard, news: one.news } : one,
      );
    const news = `${caption.key} ${subject}`;
    for (const [i, beat] of this.#pending.entries()) {
      const both = mergeBeats(beat, { heard: caption, news }, this.#pending);
      if (both === undefined) continue;
      this.#pending[i] = both;
      return;
    }
    if (isEnding(caption)) this.#lastEnding = news;
    else if (this.#lastEnding !== undefined && isDeletionByPod(caption)) {
      // The closing beat is now false. Unless both may repeat, the stage has no caption from here on.
      this.#narrated.delete(this.#lastEnding);
      this.#narrated.delete(news);
      this.#lastEnding = undefined;
    }
    const count = this.#narrated.get(news) ?? 0;
    // A stuck rollout decides itself when it has news.
    const limit = POD_STEPS.has(caption.key) ? this.maxPods : caption.key === "rollout-stuck" ? Infinity : 1;
    if (count >= limit || this.#pending.some(({ heard }) => covers(heard, caption))) return;
    // A story that continues needs a new closing beat.
    this.#narrated.delete("problem-remains ");
    this.#narrated.set(news, count + 1);
    if (drawn && needsOtherPart(caption, drawn)) return void (this.omittedAt = caption.at);
    const also = SUPERSEDES[caption.key] ?? [];
    const others = this.#pending.filter(
      ({ heard }) => (!also.includes(heard.key) || isProbeKill(heard)) && !isOfZone(caption, heard),
    );
    this.#pending = [...others, { heard: caption, news }];
  }

  /** A story ends with the user's workloads, not with coredns. */
  #yieldsToUserWorkloads(caption: CaptionView): boolean {
    if (!isEnding(caption)) return false;
    const isOfSystem = isSystemEnding(caption);
    this.#hasEnded ||= !isOfSystem;
    if (!this.#hasEnded) return false;
    this.#pending = this.#pending.filter(({ heard }) =>
      isOfSystem ? heard.key !== "pods-ready" : !isSystemEnding(heard),
    );
    return isOfSystem;
  }

  /** Reconciles new beats with this scene, and drops those that are no longer true. */
  reconcile(seen: VisibleState, now: number): void {
    if (!this.needsReconcile) return;
    this.#pending = this.#pending.flatMap((one) => {
      const beat = withScene(one, seen, now);
      if (beat !== undefined) return beat;
      this.#narrated.delete(one.news);
      return [];
    });
  }

  /** Queues the collected beats, which later captions then no longer change. @returns the last of them */
  flush(): CaptionView | undefined {
    const beats = orderBeats(this.#pending);
    this.#queue.push(...beats);
    this.#pending = [];
    return beats.at(-1);
  }

  /** The beats that wait to be shown, as far as they are known. */
  get upcoming(): readonly CaptionView[] {
    return [...this.#queue, ...orderBeats(this.#pending)];
  }

  next(): CaptionView | undefined {
    return this.#queue.shift();
  }

  /** Skips to the newest beat, preferring a decision to a remark. A change of endpoints would hide its cause. */
  newest(): CaptionView | undefined {
    const beats = [...this.#queue.splice(0), ...this.#pending.splice(0).flatMap(({ told }) => told ?? [])];
    return beats.findLast(({ weight }) => weight === 2) ?? beats.findLast((beat) => !isEndpointChange(beat));
  }
}
