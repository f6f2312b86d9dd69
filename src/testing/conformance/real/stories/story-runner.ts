/** Runs stories on a cluster and collects the raw observations. */
import { at, textIn } from "../../../../shared/data/record";
import type { ClientResult } from "../../clients/programs";
import { retryWatch } from "../retry-watch";
import type { Layout, Target } from "../target";

/** A string is a kubectl command whose output is compared. A number is a wait in seconds. */
export type Step = string | number | ((play: StoryRunner) => unknown) | readonly Step[];
/** Stories by name. Each runs in the namespace of that name. */
export type Stories = Readonly<Record<string, readonly Step[]>>;

/** Stories that share a cluster. */
export interface Suite {
  readonly layout: Layout;
  readonly stories: Stories;
  /** The number of stories that run concurrently. */
  readonly atOnce: number;
}

export interface ObservedObject {
  readonly plural: string;
  readonly object: unknown;
}

export interface Change extends ObservedObject {
  readonly time: number;
  readonly type: string;
}

export interface Timing {
  readonly what: string;
  readonly seconds: number;
  /** Seconds by which the simulation may fall outside the recorded range. */
  readonly tolerance: number;
}

/** The raw observations of one run of a story. */
export interface StoryRun {
  readonly commands: (ClientResult & { readonly line: string })[];
  readonly notes: { readonly what: string; readonly value: unknown }[];
  readonly snapshots: { readonly what: string; readonly objects: readonly ObservedObject[] }[];
  readonly timings: Timing[];
  readonly changes: Change[];
}

const WATCHED = {
  "api/v1": `pods nodes namespaces endpoints replicationcontrollers persistentvolumeclaims persistentvolumes
    resourcequotas events services serviceaccounts secrets configmaps`,
  "apis/apps/v1": "deployments replicasets statefulsets daemonsets controllerrevisions",
  "apis/batch/v1": "jobs cronjobs",
  "apis/policy/v1": "poddisruptionbudgets",
  "apis/discovery.k8s.io/v1": "endpointslices",
  "apis/coordination.k8s.io/v1/namespaces/kube-node-lease": "leases",
};

export const nameOf = (object: unknown): string => textIn(at(object, "metadata"), "name");
export const uidOf = (object: unknown): string => textIn(at(object, "metadata"), "uid");

export class StoryRunner {
  readonly target: Target;
  readonly name: string;
  readonly take: StoryRun = { commands: [], notes: [], snapshots: [], timings: [], changes: [] };
  /** Matches the names of the story's objects outside its namespace. */
  extraNames = /^$/;
  /** The start time for timings. */
  markTime = 0;
  /** A value passed from one step to a later one. */
  kept = "";
  readonly #objects = new Map<string, ObservedObject>();

  constructor(target: Target, name: string) {
    this.target = target;
    this.name = name;
  }

  /** Receives every change in the cluster, and records those that belong to the story. */
  onChange(change: Change): void {
    const { plural, object, type } = change;
    const about = at(object, plural === "events" ? "involvedObject" : "metadata");
    const [namespace, name] = [textIn(about, "namespace"), textIn(about, "name")];
    const isOutside = namespace === "" || plural === "leases";
    if (isOutside ? name !== this.name && !this.extraNames.test(name) : namespace !== this.name) return;
    this.take.changes.push(change);
    if (type === "DELETED") this.#objects.delete(uidOf(object));
    else if (plural !== "events" && plural !== "leases") this.#objects.set(uidOf(object), { plural, object });
  }

  all(plural: string): unknown[] {
    return [...this.#objects.values()].filter((seen) => seen.plural === plural).map(({ object }) => object);
  }

  one(plural: string, name?: string): unknown {
    return this.all(plural).find((object) => name === undefined || nameOf(object) === name);
  }

  kubectl(line: string, stdin?: string): Promise<ClientResult> {
    return this.target.kubectl(`-n ${this.name} ${line}`, stdin);
  }

  async compare(line: string, stdin?: string): Promise<void> {
    this.take.commands.push({ line, ...(await this.kubectl(line, stdin)) });
  }

  async get(path: string): Promise<unknown> {
    return (await this.target.request({ method: "GET", path })).body;
  }

  note(what: string, value: unknown): void {
    this.take.notes.push({ what, value });
  }

  time(what: string, tolerance: number, since = this.markTime): void {
    this.take.timings.push({ what, tolerance, seconds: this.target.now() - since });
  }

  snapshot(what: string, objects: readonly ObservedObject[] = [...this.#objects.values()]): void {
    this.take.snapshots.push({ what, objects });
  }

  /** @returns whether the condition held within `limit` seconds */
  async until(holds: () => boolean | Promise<boolean>, limit = 100): Promise<boolean> {
    const end = this.target.now() + limit;
    while (!(await holds())) {
      if (this.target.now() > end) return false;
      await this.target.wait(0.25);
    }
    return true;
  }

  async run(step: Step): Promise<void> {
    if (typeof step === "string") await this.compare(step);
    else if (typeof step === "number") await this.target.wait(step);
    else if (typeof step === "function") await step(this);
    else for (const each of step) await this.run(each);
  }
}

/** Runs `act` on each item with bounded concurrency. */
export async function inParallel<T>(
  items: readonly T[],
  concurrency: number,
  act: (item: T) => Promise<void>,
): Promise<void> {
  const queue = items.values();
  const work = async (): Promise<void> => {
    for (const item of queue) await act(item);
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}

/** Runs a suite, and calls `onFinished` as each story ends. */
export async function runSuite(
  target: Target,
  suite: Suite,
  onFinished: (name: string, take: StoryRun) => void,
): Promise<void> {
  const plays = new Set<StoryRunner>();
  const stops = Object.entries(WATCHED).flatMap(([root, plurals]) =>
    plurals.split(/\s+/).map((plural) =>
      retryWatch(target, `/${root}/${plural}`, (type, object) => {
        for (const play of plays) play.onChange({ time: target.now(), plural, type, object });
      }),
    ),
  );
  await target.wait(5);
  await inParallel(Object.entries(suite.stories), suite.atOnce, async ([name, steps]) => {
    const play = new StoryRunner(target, name);
    plays.add(play);
    await target.request({ method: "POST", path: "/api/v1/namespaces", body: { metadata: { name } } });
    await play.until(() => play.one("serviceaccounts") !== undefined && play.one("configmaps") !== undefined);
    await play.run([steps, 4]);
    play.snapshot("end");
    onFinished(name, { ...play.take, changes: [...play.take.changes] });
    await target.request({ method: "DELETE", path: `/api/v1/namespaces/${name}` });
    if (suite.atOnce === 1) await play.until(() => play.one("pods") === undefined, 20);
    plays.delete(play);
  });
  for (const stop of stops) stop();
}
