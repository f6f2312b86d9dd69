import { actualPods } from "../../scene/actual";
import { hostUid } from "../../scene/pod-timers";
import { actualOf } from "../../scene/pod-view";
import { hasQuorum, isEtcdFull, standingOf } from "../../scene/standing";
import { isMachinePart } from "../../scene/machine-part";
import { saysUnready } from "../../scene/why/probes";
import { workloadOf } from "../../scene/workload-views";
import { isPodReady, isPodTerminal } from "../../sim/api/objects/meta";
import type { Pod } from "../../sim/api/types";
import type { Cluster } from "../../sim/cluster/cluster";
import { SECOND, type Micros } from "../../sim/kernel/time";
import { FARES, type Fare, type Stretch, type What } from "../experiment";

/** How one workload fares at an instant. */
export interface Look {
  readonly fare: Fare;
  /** Copies that really work, of so many. */
  readonly ready: number;
  readonly want: number;
  /** Of the pods to which its Services send requests, so many do not answer. */
  readonly dead: number;
  readonly endpoints: number;
  /** Does the cluster believe that a copy works? */
  readonly believed: boolean;
}

/** A look that holds from then on (µs since the watch began). */
export interface Since extends Look {
  readonly from: Micros;
}

/** What is counted of a workload's pods. */
interface Count {
  ready: number;
  endpoints: number;
  dead: number;
  believed: boolean;
}

const NONE: Count = { ready: 0, endpoints: 0, dead: 0, believed: false };

/** Programs take up to so long to begin. Where no probe asks them, they are believed to work at once. */
const BEGINNING: Micros = 10 * SECOND;

export const worse = (a: Fare, b: Fare): Fare => (FARES.indexOf(a) > FARES.indexOf(b) ? a : b);

/** Pods to which some Service sends requests, by `namespace/name`. */
function served({ recorded }: Cluster): ReadonlySet<string> {
  const pods = new Set<string>();
  for (const { metadata, endpoints } of recorded.endpointSlices.values()) {
    const service = recorded.services.get(
      `${metadata.namespace}/${metadata.labels?.["kubernetes.io/service-name"]}`,
    );
    // By such a one members find each other. Clients ask another.
    if (service?.spec.publishNotReadyAddresses === true) continue;
    for (const { conditions, targetRef } of endpoints ?? [])
      if (conditions?.ready !== false && targetRef?.kind === "Pod")
        pods.add(`${metadata.namespace}/${targetRef.name}`);
  }
  return pods;
}

/** How many copies are declared of each workload that says so. */
function declared({ recorded }: Cluster): ReadonlyMap<string, number> {
  const { deployments, statefulSets, replicaSets, replicationControllers } = recorded;
  const wanted = new Map<string, number>();
  const kinds = {
    Deployment: deployments,
    StatefulSet: statefulSets,
    ReplicaSet: replicaSets,
    ReplicationController: replicationControllers,
  };
  for (const [kind, table] of Object.entries(kinds))
    for (const { metadata, spec } of table.values())
      // The sets of others are theirs: pods count for whoever stands above.
      if (kind !== "ReplicaSet" || !metadata.ownerReferences?.some(({ controller }) => controller))
        wanted.set(`${kind}/${metadata.namespace}/${metadata.name}`, spec.replicas ?? 1);
  for (const { metadata, status } of recorded.daemonSets.values())
    wanted.set(`DaemonSet/${metadata.namespace}/${metadata.name}`, status.desiredNumberScheduled ?? 0);
  return wanted;
}

/** What part of all requests fails is told as so many of these. */
const PARTS = 20;

const DECLARED = new Set(["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController"]);
/** They belong to a machine, or end. */
const UNCOUNTED = new Set(["Job", "CronJob", "Node"]);
const kindOf = (workload: string): string => workload.slice(0, workload.indexOf("/"));

/** Does it say how many copies there should be? Others are pods alone, or of a kind that nothing here leads. */
export const hasNumber = (workload: string): boolean => DECLARED.has(kindOf(workload));

/** Is it one of those that help the cluster itself, rather than people? */
export const isHelper = (workload: string): boolean => workload.split("/")[1] === "kube-system";

/**
 * Watches how those fare who ask the workloads of a cluster. It only looks. What was not as declared when the watch
 * began is nobody's doing, and does not count.
 */
export class Watch {
  readonly #cluster: Cluster;
  readonly #only: ReadonlySet<string> | undefined;
  readonly #byPeople: boolean;
  readonly #about: string | undefined;
  readonly #begun: Micros;
  readonly #workloads = new Map<string, Since[]>();
  /** How it was when the watch began. */
  readonly #before = new Map<string, Look>();
  /** To which workload a pod belongs. */
  readonly #owners = new WeakMap<Pod, string>();
  /** Where the pods of these workloads were when the watch began. */
  readonly #places: readonly { readonly workload: string; readonly host: string }[];
  readonly #down: readonly string[];
  readonly #frozen: { readonly from: Micros; readonly is: boolean }[] = [];

  /** `only`: workloads that are asked about; else all are. `what` is about to happen. */
  constructor(cluster: Cluster, only?: readonly string[], what?: What) {
    // What people outside are answered counts, too.
    this.#byPeople = what?.key === "set" && what.fate === "rushed";
    this.#about = what !== undefined && "workload" in what ? what.workload : undefined;
    this.#cluster = cluster;
    this.#only = only && new Set(only);
    this.#begun = cluster.kernel.now;
    this.look();
    const unfinished = new Set(
      [...cluster.recorded.pods.values()]
        .filter((pod) => !isPodTerminal(pod))
        .map((pod) => this.#owners.get(pod)),
    );
    this.#down = [...this.#before]
      .filter(([id, { ready, want }]) => ready === 0 && want > 0 && (hasNumber(id) || unfinished.has(id)))
      .map(([id]) => id);
    this.#places = [...cluster.recorded.pods.values()]
      .map((pod) => ({ workload: workloadOf(cluster.recorded, pod), host: pod.spec.nodeName ?? "" }))
      .filter(({ workload, host }) => host !== "" && this.#workloads.has(workload));
  }

  /** Machines on which a workload ran when the watch began; without one: any of them. */
  hostsOf(id?: string): readonly string[] {
    const places = this.#places.filter(({ workload }) => id === undefined || workload === id);
    return [...new Set(places.map(({ host }) => host))];
  }

  /** By the ids of the workloads. */
  get workloads(): ReadonlyMap<string, readonly Since[]> {
    return this.#workloads;
  }

  /** Workloads that should have had a working copy when the watch began, and had none. */
  get down(): readonly string[] {
    return this.#down;
  }

  /** Since when nobody can write anything, or can again. */
  get frozen(): readonly { readonly from: Micros; readonly is: boolean }[] {
    return this.#frozen;
  }

  /** Since when all is as declared, and can be changed; undefined while it is not. */
  get wellSince(): Micros | undefined {
    const last = [...this.#workloads.values()].flatMap((looks) => looks.slice(-1));
    const frozen = this.#frozen.at(-1);
    if (frozen?.is !== false || last.some(({ fare }) => fare !== "declared")) return undefined;
    return last.reduce((since, { from }) => Math.max(since, from), frozen.from);
  }

  /** Do people ask it, rather than the cluster itself, or is it what they ask about? */
  isAsked(workload: string): boolean {
    return this.#only !== undefined || workload === this.#about || !isHelper(workload);
  }

  /** To be called often: nothing is known of the time between two looks. */
  look(): void {
    const { recorded, kernel } = this.#cluster;
    recorded.refresh();
    const from = kernel.now - this.#begun;
    const counts = this.#count();
    const wanted = declared(this.#cluster);
    for (const id of new Set([...this.#workloads.keys(), ...wanted.keys(), ...counts.keys()])) {
      if (this.#only?.has(id) === false || UNCOUNTED.has(kindOf(id))) continue;
      // Without a Service only its own machine misses it.
      if (kindOf(id) === "DaemonSet" && !this.#workloads.has(id) && !counts.get(id)?.endpoints) continue;
      // Of pods that nobody keeps here as many are missed as there were.
      const want = wanted.get(id) ?? (hasNumber(id) ? 0 : Infinity);
      const look = this.#judge(id, want, counts.get(id) ?? NONE);
      const known = this.#workloads.get(id);
      if (known === undefined) this.#workloads.set(id, [{ ...look, from }]);
      else if (!isSame(known.at(-1), look)) {
        if (look.fare !== "gone") forgive(known, from);
        known.push({ ...look, from });
      }
    }
    const standing = standingOf(this.#cluster);
    const is = !hasQuorum(standing) || !standing.api || isEtcdFull(standing);
    if (this.#frozen.at(-1)?.is !== is) this.#frozen.push({ from, is });
  }

  /** At each instant the worst that holds for any of them, but for the cluster's own. */
  strip(): readonly Stretch[] {
    const own = [...this.#workloads].filter(([id]) => this.isAsked(id)).map(([, looks]) => looks);
    const turns = [...new Set([0, ...own.flat().map(({ from }) => from)])];
    const strip: Stretch[] = [];
    for (const from of turns.sort((a, b) => a - b)) {
      let fare: Fare = "declared";
      for (const looks of own)
        fare = worse(fare, looks.findLast((look) => look.from <= from)?.fare ?? "declared");
      if (strip.at(-1)?.fare !== fare) strip.push({ from, fare });
    }
    return strip;
  }

  #count(): ReadonlyMap<string, Count> {
    const { recorded, kernel } = this.#cluster;
    const counts = new Map<string, Count>();
    const endpoints = served(this.#cluster);
    for (const pod of recorded.pods.values()) {
      if (isMachinePart(pod)) continue;
      let id = this.#owners.get(pod);
      if (id === undefined) this.#owners.set(pod, (id = workloadOf(recorded, pod)));
      let count = counts.get(id);
      if (count === undefined) counts.set(id, (count = { ...NONE }));
      const host = kernel.network.hosts.get(pod.spec.nodeName ?? "");
      const runs = host !== undefined && actualOf(actualPods(host).get(hostUid(pod)), pod) === "ready";
      const works = runs && (isPodReady(pod) || !saysUnready(this.#cluster, pod));
      if (works) count.ready++;
      count.believed ||= isPodReady(pod) && pod.metadata.deletionTimestamp === undefined;
      if (!endpoints.has(`${pod.metadata.namespace}/${pod.metadata.name}`)) continue;
      count.endpoints++;
      if (!works) count.dead++;
    }
    return counts;
  }

  /** Who has too much to do answers late, or not at all. */
  #asAnswered(look: Look): Look {
    const { total, ok } = this.#byPeople ? this.#cluster.machines.users.outcomes() : { total: 0, ok: 0 };
    if (ok === total) return look;
    const dead = Math.max(1, Math.round(PARTS * (1 - ok / total)));
    return { ...look, fare: worse(look.fare, ok === 0 ? "gone" : "failing"), dead, endpoints: PARTS };
  }

  #judge(id: string, declaredNow: number, { ready, endpoints, dead, believed }: Count): Look {
    const before = this.#before.get(id);
    const want = before === undefined ? declaredNow : Math.min(declaredNow, before.ready);
    const hasService = (before?.endpoints ?? endpoints) > 0;
    const answering = hasService ? endpoints - dead : ready;
    // Who wants none has none; but those who ask its Service see that nobody answers.
    const isWanted = want > 0 || (hasService && (before?.ready ?? 0) > 0);
    let fare: Fare = "declared";
    if (isWanted && answering <= 0) fare = "gone";
    else if (isWanted && dead > 0) fare = "failing";
    else if (ready < want) fare = "fewer";
    const look = this.#asAnswered({ fare, ready, want, dead, endpoints, believed });
    if (before !== undefined) return look;
    this.#before.set(id, look);
    return { ...look, want: Math.min(want, ready), fare: "declared" };
  }
}

const isSame = (a: Look | undefined, b: Look): boolean =>
  a !== undefined &&
  a.fare === b.fare &&
  a.ready === b.ready &&
  a.want === b.want &&
  a.dead === b.dead &&
  a.endpoints === b.endpoints &&
  a.believed === b.believed;

/**
 * It answers again, at this time. If copies were only beginning, whoever came meanwhile is soon answered: to them, some
 * requests have failed.
 */
function forgive(looks: Since[], now: Micros): void {
  const begun = looks.findLastIndex(({ fare }) => fare !== "gone") + 1;
  const gone = looks.slice(begun);
  const isShort = now - (gone[0]?.from ?? now) < BEGINNING;
  if (isShort && gone.every(({ believed }) => believed))
    looks.splice(begun, gone.length, ...gone.map(asFailing));
}

const asFailing = (look: Since): Since => ({ ...look, fare: "failing", dead: 1, endpoints: 1 });
