/**
 * What a class is told, one thing at a time. Of all captions a beat is one that says who decided what; what happens to
 * several at a moment is one beat, and what happens again and again is none.
 */
import { handsIn, handsOf } from "../shared/hands";
import { asSeen } from "./as-seen";
import type { TellingKey, Tellings } from "./tellings";
import type { Seen } from "./truths";
import type { CaptionView } from "./types";

type Values<K extends TellingKey> = Tellings[K];
/** For the story alone: these never are beats. */
type Aside =
  | "you-cut-power"
  | "you-gave-power"
  | "you-killed-process"
  | "you-killed-container"
  | "you-typed"
  | "you-sent"
  | "you-did"
  | "processes-run"
  | "leases-lost"
  | "backend-back"
  | "backend-out"
  | "backends-out"
  | "node-tainted"
  | "node-untainted"
  | "pods-gone"
  | "claims-made"
  | "claims-bound"
  | "claims-lost"
  | "claims-gone"
  | "volumes-attached"
  | "volumes-detached"
  | "replicaset-scaled";
/** What can be a beat. */
export type BeatKey = Exclude<TellingKey, Aside>;
/** Names the news in a caption: what has this name already is no beat. */
type Names = { readonly [K in BeatKey]: (values: Values<K>) => string };

/** `web-x7k2p` and `web-q9w4z` are of one family. */
const family = ({ pods }: { readonly pods: readonly string[] }): string =>
  (pods[0] ?? "").slice(0, Math.max(0, (pods[0] ?? "").lastIndexOf("-")));
const host = (values: { readonly host: string }): string => values.host;
const name = (values: { readonly name: string }): string => values.name;
const fault = (values: Values<"fault-began">): string => `${values.fault} ${values.target}`;
const always = (): string => "";

const BEATS: Names = {
  "you-added-worker": always,
  "you-removed-worker": host,
  "you-slowed-disk": ({ host: at, factor }) => `${at} ${factor}`,
  "you-set-traffic": ({ rate }) => `${rate}`,
  "no-answer": always,
  refused: ({ status, message }) => `${status} ${message}`,
  "power-lost": host,
  "power-back": host,
  "container-died": ({ pod }) => family({ pods: [pod] }),
  "processes-died": ({ host: at, processes }) => `${at}/${processes.join()}`,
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
  "node-unready": ({ host: at, message }) => `${at} ${message.includes("PLEG")}`,
  "disk-pressure": ({ host: at, on }) => `${at} ${on}`,
  "node-cordoned": host,
  "node-uncordoned": host,
  "pods-created": family,
  "pods-placed": family,
  "pods-bound": family,
  "pods-rejected": family,
  "pods-found": family,
  "pods-unplaced": family,
  "pods-ready": family,
  "pods-back": family,
  "pods-unready": family,
  "pods-restarted": family,
  // First the pull fails, then it is waited for: one news.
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
  "deployments-done": ({ names }) => names.join(" "),
  "workloads-settled": ({ names }) => names.join(" "),
  "deployment-gone": name,
  "replicaset-made": name,
  "service-empty": name,
  "service-served": name,
  "service-address": name,
  "namespace-ending": name,
  "namespace-gone": name,
  "policy-made": name,
  "policy-gone": name,
  "users-shut-out": name,
  "users-let-in": name,
  "users-fail": always,
  "not-let-in": ({ from, to }) => `${from} ${to}`,
  "not-let-out": ({ from, to }) => `${from} ${to}`,
};

/** The same for whoever does not know yet whether it is a beat. */
const NEWS: { readonly [K in TellingKey]?: (values: Values<K>) => string } = BEATS;

/** What needs no beat of its own when the other is told at that moment. */
const SAYS_ALSO: { readonly [K in TellingKey]?: readonly TellingKey[] } = {
  "deployments-done": ["pods-ready", "workloads-settled"],
  "pods-restarted": ["container-died"],
  "cut-off": ["link-bad", "link-cut"],
  "network-set": ["link-bad", "link-back", "link-cut"],
  "in-touch": ["link-back"],
};

/** The power of a zone is one beat, however many machines it has. */
const isOfZone = ({ values, at }: CaptionView, other: CaptionView): boolean =>
  "fault" in values && values.fault === "zone-outage" && at === other.at && other.key.startsWith("power-");

/** Does a beat say of the same thing what the other would? */
const covers = (beat: CaptionView, other: CaptionView): boolean =>
  isOfZone(beat, other) ||
  (SAYS_ALSO[beat.key]?.includes(other.key) === true && beat.about.some((id) => other.about.includes(id)));

const isEnding = ({ values }: CaptionView): boolean => "wants" in values;
const isSystemEnding = (caption: CaptionView): boolean =>
  isEnding(caption) && caption.about.every((id) => id.includes("/kube-system/"));

type Fields = Readonly<Record<string, unknown>>;

/** Two that tell of the same happening to others; undefined when they tell of different things. */
function together(one: CaptionView, other: CaptionView): CaptionView | undefined {
  if (one.key !== other.key) return undefined;
  // The same again of things that are told of already: nobody is counted twice.
  const isAgain = other.about.length > 0 && other.about.every((id) => one.about.includes(id));
  const values: Record<string, unknown> = {};
  for (const [field, value] of Object.entries(one.values as Fields)) {
    const more = (other.values as Fields)[field];
    if (Array.isArray(value) && Array.isArray(more))
      values[field] = isAgain ? value : [...value, ...(more as unknown[])];
    else if (value === more) values[field] = value;
    else return undefined;
  }
  const { compared, path: _path, besides: _besides, ...rest } = one;
  // What was compared for some of them says nothing of the others.
  const isShared = compared?.by === other.compared?.by && compared?.key === other.compared?.key;
  return {
    ...rest,
    ...(isShared && compared && { compared }),
    ...handsIn([...handsOf(one), ...handsOf(other)]),
    until: other.at,
    values,
    about: [...new Set([...one.about, ...other.about])],
  } as CaptionView;
}

/** A beat that waits to be told. */
interface Waiting {
  /** All that happened. */
  readonly heard: CaptionView;
  /** What of it the picture shows that it is told with; undefined until there is one. */
  readonly told?: CaptionView;
  /** By this name it is news. */
  readonly news: string;
}

const last = ({ at, until = at }: CaptionView): number => until;
/** The picture of a beat is that of its end: all that it tells of has happened there. */
const pictured = ({ heard, told = heard }: Waiting): number => last(told);

/** Chooses the beats, and keeps those that nobody has been told yet. */
export class Narrator {
  readonly #told = new Set<string>();
  #waiting: Waiting[] = [];
  /** A workload that is not the system's has had its ending. */
  #hasEnded = false;

  /** Has it anything to say? */
  get hasNews(): boolean {
    return this.#waiting.length > 0;
  }

  /** Is there anything of which there is no picture yet? */
  get isUnseen(): boolean {
    return this.#waiting.some(({ told }) => told === undefined);
  }

  /** Somebody did something: what was to be said of before is old, and what happens now is news again. */
  acted(): void {
    this.#told.clear();
    this.#hasEnded = false;
    this.#waiting = [];
  }

  hear(caption: CaptionView): void {
    const nameOf = NEWS[caption.key] as ((values: object) => string) | undefined;
    if (nameOf === undefined || caption.weight === 0 || this.#givesWay(caption)) return;
    for (const [i, { heard, news }] of this.#waiting.entries()) {
      const both = together(heard, caption);
      if (both === undefined) continue;
      this.#waiting[i] = { heard: both, news };
      return;
    }
    const news = `${caption.key} ${nameOf(caption.values)}`;
    if (this.#told.has(news) || this.#waiting.some(({ heard }) => covers(heard, caption))) return;
    this.#told.add(news);
    const also = SAYS_ALSO[caption.key] ?? [];
    const others = this.#waiting.filter(
      ({ heard }) => !also.includes(heard.key) && !isOfZone(caption, heard),
    );
    this.#waiting = [...others, { heard: caption, news }];
  }

  /** A story ends with the workloads of its audience, not with coredns. */
  #givesWay(caption: CaptionView): boolean {
    if (!isEnding(caption)) return false;
    const isOfSystem = isSystemEnding(caption);
    this.#hasEnded ||= !isOfSystem;
    if (!this.#hasEnded) return false;
    this.#waiting = this.#waiting.filter(({ heard }) =>
      isOfSystem ? heard.key !== "pods-ready" : !isSystemEnding(heard),
    );
    return isOfSystem;
  }

  /** There is a picture: what has happened since the last one is told with it, as far as it is true there. */
  see(seen: Seen, now: number): void {
    if (!this.isUnseen) return;
    this.#waiting = this.#waiting.flatMap((one) => {
      if (one.told !== undefined) return one;
      const told = asSeen(one.heard, seen);
      if (told !== undefined) return { ...one, told: { ...told, until: now } };
      this.#told.delete(one.news);
      return [];
    });
  }

  /** The next beat: the one whose picture comes first, so that what a class sees never runs backwards. */
  next(): CaptionView | undefined {
    const next = this.#waiting.toSorted(
      (a, b) => pictured(a) - pictured(b) || last(a.heard) - last(b.heard),
    )[0];
    this.#waiting = this.#waiting.filter((beat) => beat !== next);
    return next?.told;
  }

  /** The newest beat, when there is no time for all: a decision comes before a remark. */
  newest(): CaptionView | undefined {
    const beat = this.#waiting.findLast(({ heard }) => heard.weight === 2) ?? this.#waiting.at(-1);
    this.#waiting = [];
    return beat?.told;
  }
}
