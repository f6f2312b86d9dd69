import { deepEqual } from "../sim/api/deep-equal";
import type { Cluster } from "../sim/cluster/cluster";
import type { Message } from "../sim/kernel/message";
import type { Fact } from "../sim/kernel/trace";
import { Aftermath } from "./aftermath";
import { Narrator } from "./beats";
import { asSeen, tellsHowItStands } from "./as-seen";
import { captionOf } from "./captions";
import { withToleration } from "./effective-timers";
import { say, type Sentence } from "./captions/say";
import type { Doors } from "./doors";
import { Endings } from "./gap/endings";
import { gapLogOf } from "./gap/recorder";
import { healthView } from "./health-view";
import { addFaults } from "./host-faults";
import { HostViews } from "./host-views";
import { linkViews } from "./link-view";
import { comparedFor } from "./loops";
import { lore } from "./lore";
import { messageView } from "./message-view";
import { outlookOf, type Outlook } from "./outlook";
import { cloudView, trafficView } from "./outside-view";
import { pathOf, writeOf } from "./path";
import { PodViews } from "./pod-views";
import { PolicyViews } from "./policy-views";
import { refusalOf } from "./refusals";
import { serviceView } from "./service-view";
import { ways } from "./ways";
import type { Places } from "./slots";
import { hasQuorum, standingNews, standingOf, type Standing } from "./standing";
import type { Seen } from "./truths";
import type { CaptionView, MessageView, Scene, SceneDelta } from "./types";
import { VolumeViews } from "./volume-views";
import { workloadViews } from "./workload-views";

const CAPTIONS_KEPT = 300;
/** Number of recent facts whose position in the story is retained. */
const STORY_KEPT = 20_000;
/** Maximum messages sent to the page per frame. */
const MESSAGES_PER_FRAME = 240;

/** Fact kinds that can change cluster health. */
const TURNS = new Set(["power-off", "power-on", "process-exit", "process-start", "link", "fault"]);

type Table<T> = Map<string, T>;
type Entities = Pick<Scene, "hosts" | "pods" | "workloads" | "services" | "policies" | "links" | "volumes">;
type Section = keyof Entities;
type Whole = Pick<Scene, "health" | "traffic" | "cloud">;

/**
 * Builds a cluster's scene and its per-frame deltas without affecting the cluster. Views are memoized on the
 * immutable objects they derive from.
 */
export class SceneBuilder {
  readonly #cluster: Cluster;
  readonly #pods: PodViews;
  readonly #hosts: HostViews;
  readonly #policies: PolicyViews;
  /** Created on the first firewall fact, which requires a NetworkPolicy. */
  #doors: Doors | undefined;
  readonly #volumes = new VolumeViews();
  readonly #tables: { [S in Section]: Table<Entities[S][string]> } = {
    hosts: new Map(),
    pods: new Map(),
    workloads: new Map(),
    services: new Map(),
    policies: new Map(),
    links: new Map(),
    volumes: new Map(),
  };
  /** Undefined until the first frame. */
  #whole: Whole | undefined;
  #captions: CaptionView[] = [];
  /** Captions not yet included in a delta. */
  #news: CaptionView[] = [];
  readonly #narrator = new Narrator();
  readonly #aftermath = new Aftermath();
  readonly #endings: Endings;
  #beat: CaptionView | null = null;
  #beatChanged = false;
  /** Time at which the current beat was shown. */
  #beatSince = 0;
  #standing: Standing;
  /** Maps each fact to the newest caption in its causal chain, itself included; 0 for none. */
  readonly #toldBy = new Map<number, number>();
  /** Services already captioned as having no ready pod. */
  readonly #empty = new Set<string>();
  /** Failed user requests at the last check, and whether they are still failing. */
  #failures = 0;
  #failing = false;
  #lastFact = 0;
  /** Number of blocked connections captioned so far. */
  #stops = 0;
  #messageCursor: number;

  /** @param places pod slots to carry over from the previous scene */
  constructor(cluster: Cluster, places?: Places) {
    this.#cluster = cluster;
    this.#pods = new PodViews(cluster, places);
    this.#hosts = new HostViews(cluster);
    this.#policies = new PolicyViews(cluster.recorded);
    this.#endings = new Endings(gapLogOf(cluster));
    this.#messageCursor = cluster.kernel.trace.messageCount;
    this.#standing = standingOf(cluster);
    // Earlier facts produce no beats.
    this.listen();
    this.#narrator.acted();
  }

  /** The beat on the stage. */
  get beat(): CaptionView | null {
    return this.#beat;
  }

  /**
   * Processes new facts.
   * @returns whether a beat is waiting to be shown
   */
  listen(): boolean {
    const { trace } = this.#cluster.kernel;
    if (trace.lastFact !== this.#lastFact || this.#endings.hasNews) this.#hear();
    return this.#narrator.hasNews;
  }

  /** Discards pending beats, which a user action makes stale. */
  acted(): void {
    this.listen();
    this.#narrator.acted();
  }

  /** True if a pending beat cannot be shown until a frame is built. */
  get isUnseen(): boolean {
    this.listen();
    return this.#narrator.isUnseen;
  }

  /**
   * Shows the next beat that has a frame.
   * @returns whether there was one
   */
  tell(): boolean {
    const beat = this.#narrator.next();
    if (beat !== undefined) this.#show(beat);
    return beat !== undefined;
  }

  /**
   * Shows a beat chosen by another session.
   * @returns whether it differs from the current one
   */
  repeat(beat: CaptionView | null): boolean {
    if (deepEqual(beat, this.#beat)) return false;
    this.#show(beat);
    return true;
  }

  #show(beat: CaptionView | null): void {
    this.#beat = beat;
    this.#beatChanged = true;
    this.#beatSince = this.#cluster.kernel.now;
  }

  /** Updates the current beat's counts as time advances, and clears it once it no longer holds. */
  #renew(seen: Seen): void {
    const beat = this.#beat;
    if (beat === null || this.#cluster.kernel.now === this.#beatSince || !tellsHowItStands(beat)) return;
    const now = asSeen(beat, seen);
    if (now === undefined ? this.#narrator.hasNews : deepEqual(now, beat)) return;
    this.#beat = now ?? null;
    this.#beatChanged = true;
  }

  /** The expected changes, as of the latest frame. */
  outlook(): Outlook {
    return outlookOf(
      this.#cluster,
      this.#standing,
      this.#tables.pods.values(),
      this.#tables.workloads.values(),
      this.#aftermath.outlook(this.#cluster.kernel.now),
    );
  }

  /** The whole scene as of now. */
  snapshot(): Scene {
    this.delta();
    const whole = this.#whole as Whole;
    const table = <T>(t: Table<T>): Record<string, T> => Object.fromEntries(t);
    return {
      time: this.#cluster.kernel.now,
      openedAt: this.#cluster.openedAt,
      hosts: table(this.#tables.hosts),
      pods: table(this.#tables.pods),
      workloads: table(this.#tables.workloads),
      services: table(this.#tables.services),
      policies: table(this.#tables.policies),
      links: table(this.#tables.links),
      volumes: table(this.#tables.volumes),
      ...whole,
      captions: this.#captions,
      beat: this.#beat,
    };
  }

  /**
   * Returns the changes since the last `delta` or `snapshot`.
   * @param newest skip to the newest beat, when there is no time to show each
   */
  delta(newest = false): SceneDelta {
    const { recorded } = this.#cluster;
    recorded.refresh();
    this.listen();
    const pods = this.#pods.build();
    const hosts = this.#hosts.build();
    const links = linkViews(this.#cluster.kernel.network);
    addFaults(hosts, this.#cluster.kernel.faults.active, links);
    const workloads = workloadViews(recorded, pods);
    const own = [...recorded.services.values()].map((s) => serviceView(s, recorded));
    const hasWays = recorded.ingresses.size + recorded.gateways.size > 0;
    const services = hasWays ? [...own, ...ways.get().views(recorded)] : own;
    const upsert: Record<string, unknown> = {};
    const remove: Record<string, readonly string[]> = {};
    this.#diff("pods", pods, upsert, remove);
    this.#diff("hosts", hosts, upsert, remove);
    this.#diff("volumes", this.#volumes.build(recorded, pods), upsert, remove);
    this.#diff("workloads", byId(workloads), upsert, remove);
    this.#diff("services", byId(services), upsert, remove);
    this.#diff("policies", this.#policies.build(), upsert, remove);
    this.#diff("links", byId(links), upsert, remove);
    const before = this.#whole;
    const { health, traffic, cloud } = (this.#whole = this.#look());
    this.#see({ ...this.#tables, health, traffic, cloud }, newest);
    return {
      time: this.#cluster.kernel.now,
      upsert,
      remove,
      ...(health !== before?.health && { health }),
      ...(traffic !== before?.traffic && { traffic }),
      ...(cloud !== before?.cloud && { cloud }),
      ...this.#newCaptions(),
    };
  }

  /** Ensures that the beat shown with this frame is true in it. */
  #see(seen: Seen, newest: boolean): void {
    this.#narrator.see(seen, this.#cluster.kernel.now);
    const beat = newest ? this.#narrator.newest() : undefined;
    if (beat === undefined) this.#renew(seen);
    else this.#show(beat);
  }

  /** Returns messages sent since the last call. Over the limit, non-quiet messages take priority. */
  messages(): { messages: MessageView[]; skipped: number } {
    const { trace } = this.#cluster.kernel;
    const before = this.#messageCursor;
    const sent = trace.messagesSince(before);
    this.#messageCursor = trace.messageCount;
    let chosen = sent;
    if (sent.length > MESSAGES_PER_FRAME) {
      const loud = sent.filter((m) => !m.quiet);
      chosen = (loud.length > 0 ? loud : sent).slice(-MESSAGES_PER_FRAME);
    }
    const messages: MessageView[] = [];
    for (const m of chosen) {
      if (m.kind === "syn" && !m.quiet) this.#tellStopped(m);
      const v = messageView(m);
      if (v !== undefined) messages.push(v);
    }
    return { messages, skipped: trace.messageCount - before - chosen.length };
  }

  /** Blocked packets emit no facts, so the caption is ordered after the newest fact. */
  #tellStopped(message: Message): void {
    const sentence = this.#doors?.stopped(message);
    if (sentence === undefined) return;
    const cause = this.#toldBy.get(message.story) ?? 0;
    const id = this.#lastFact + 0.5 + (this.#stops++ % 1000) / 4096;
    this.#tell([{ id, at: message.sent, cause, ...sentence } as CaptionView]);
  }

  /** Builds the health, traffic and cloud views, reusing unchanged ones. */
  #look(): Whole {
    const { hosts, workloads, pods } = this.#tables;
    const now: Whole = {
      health: healthView(this.#standing, hosts.values(), workloads.values(), pods.values()),
      traffic: trafficView(this.#cluster),
      cloud: cloudView(this.#cluster),
    };
    const before = this.#whole;
    if (before === undefined) return now;
    return {
      health: deepEqual(now.health, before.health) ? before.health : now.health,
      traffic: deepEqual(now.traffic, before.traffic) ? before.traffic : now.traffic,
      cloud: deepEqual(now.cloud, before.cloud) ? before.cloud : now.cloud,
    };
  }

  #newCaptions(): Pick<SceneDelta, "captions" | "beat"> {
    const captions = this.#news;
    this.#news = [];
    const beat = this.#beatChanged ? { beat: this.#beat } : {};
    this.#beatChanged = false;
    return captions.length > 0 ? { captions, ...beat } : beat;
  }

  #hear(): void {
    const { trace } = this.#cluster.kernel;
    const news: CaptionView[] = [];
    let rules: Fact | undefined;
    for (const f of trace.factsAfter(this.#lastFact)) {
      news.push(...this.#endings.before(f.id));
      if (f.kind === "firewall") rules = f;
      this.#volumes.hear(f);
      const base = refusalOf(trace, f) ?? withToleration(captionOf(f), this.#cluster.recorded);
      const told = this.#served(inStanding(base, this.#standing));
      const caption =
        told && this.#volumes.told(this.#endings.timed(this.#aftermath.told(told)), this.#cluster.recorded);
      const cause = this.#toldBy.get(f.cause) ?? 0;
      this.#toldBy.set(f.id, caption === undefined ? cause : f.id);
      if (caption !== undefined) news.push(withDeleter({ ...caption, cause, ...this.#hands(f, caption) }));
      if (TURNS.has(f.kind)) news.push(...this.#standsOtherwise(f, caption === undefined ? cause : f.id));
    }
    news.push(...this.#endings.before(Infinity));
    this.#lastFact = trace.lastFact;
    const trouble = this.#usersNews();
    if (trouble) {
      const at = this.#cluster.kernel.now;
      news.push({ id: this.#lastFact + 7 / 16, at, cause: 0, ...trouble } as CaptionView);
    }
    if (rules) this.#doors ??= new (lore.get().Doors)(this.#cluster);
    const doors = rules && this.#doors?.rulesChanged();
    if (rules && doors) {
      const { id, at, cause } = rules;
      const hands = { cause: this.#toldBy.get(cause) ?? 0, path: pathOf(this.#cluster, rules) };
      this.#toldBy.set(id, id);
      news.push({ id, at, ...hands, ...doors } as CaptionView);
    }
    if (this.#toldBy.size > 2 * STORY_KEPT) {
      for (const id of this.#toldBy.keys()) if (id < this.#lastFact - STORY_KEPT) this.#toldBy.delete(id);
    }
    if (news.length > 0) this.#tell(news);
  }

  #tell(news: readonly CaptionView[]): void {
    for (const caption of news) this.#narrator.hear(caption);
    this.#news.push(...news);
    this.#captions = [...this.#captions, ...news].slice(-CAPTIONS_KEPT);
  }

  /** Captions the onset of user request failures. Blocking by NetworkPolicies has its own caption. */
  #usersNews(): Sentence | undefined {
    const { failures } = this.#cluster.machines.users;
    if (failures === this.#failures && !this.#failing) return undefined;
    this.#failures = failures;
    const before = this.#failing;
    const { okShare, lastError: error, shutOutBy } = trafficView(this.#cluster);
    this.#failing = okShare >= 0 && okShare < 1;
    if (before || !this.#failing || shutOutBy.length > 0) return undefined;
    return say("users-fail", { error }, 2, ["users"]);
  }

  /** Drops the caption for an emptied slice if the Service has other ready endpoints or was deleted. */
  #served(caption: CaptionView | undefined): CaptionView | undefined {
    if (caption?.key !== "service-empty" && caption?.key !== "service-served") return caption;
    const { recorded } = this.#cluster;
    recorded.refresh();
    const [id = ""] = caption.about;
    const service = recorded.services.get(id);
    const [namespace = "", name = ""] = id.split("/");
    const empty = service !== undefined && recorded.readyEndpoints(namespace, name) === 0;
    if (caption.key === "service-served") return this.#empty.delete(id) && !empty ? caption : undefined;
    if (!empty || this.#empty.has(id)) return undefined;
    this.#empty.add(id);
    return caption;
  }

  /** The processes, write and controller comparison behind a caption. */
  #hands(fact: Fact, { weight, path }: CaptionView): Pick<CaptionView, "path" | "wrote" | "compared"> {
    if (weight === 0 || path) return {};
    const wrote = writeOf(fact);
    const compared = comparedFor(this.#cluster, fact);
    return { path: pathOf(this.#cluster, fact), ...(wrote && { wrote }), ...(compared && { compared }) };
  }

  /** Recomputes cluster health and captions any change, ordered between this fact and the next. */
  #standsOtherwise({ id, at }: Fact, cause: number): CaptionView[] {
    const before = this.#standing;
    this.#standing = standingOf(this.#cluster);
    const news = standingNews(before, this.#standing);
    return news.map((one, i) => ({ id: id + (i + 1) / 16, at, cause, ...one }) as CaptionView);
  }

  #diff<S extends Section>(
    section: S,
    next: ReadonlyMap<string, Entities[S][string]>,
    upsert: Record<string, unknown>,
    remove: Record<string, readonly string[]>,
  ): void {
    const before = this.#tables[section] as Table<Entities[S][string]>;
    const changed: Entities[S][string][] = [];
    for (const [id, view] of next) {
      const old = before.get(id);
      if (old === view || (old !== undefined && deepEqual(old, view))) continue;
      before.set(id, view);
      changed.push(view);
    }
    if (changed.length > 0) upsert[section] = changed;
    if (before.size === next.size) return;
    const gone = [...before.keys()].filter((id) => !next.has(id));
    for (const id of gone) before.delete(id);
    if (gone.length > 0) remove[section] = gone;
  }
}

/** Adds the deleting controller to a pod deletion caption. */
function withDeleter(caption: CaptionView): CaptionView {
  if (caption.key !== "pods-deleted" || caption.compared === undefined) return caption;
  return { ...caption, values: { ...caption.values, by: caption.compared.by } };
}

/**
 * Adjusts a caption for cluster health. An election highlights all members that could take part. Without quorum,
 * process exits are demoted, and stalled or failed requests mention the lost quorum.
 */
function inStanding(caption: CaptionView | undefined, standing: Standing): CaptionView | undefined {
  if (caption?.key === "processes-died" && caption.values.code === 1 && !hasQuorum(standing))
    return { ...caption, weight: 0 };
  if (!hasQuorum(standing)) {
    const about = ["workstation", ...standing.masters.map((host) => `${host}/etcd`)];
    if (caption?.key === "no-answer")
      return { ...caption, about, values: { ...caption.values, noMajority: true } };
    if (
      caption?.key === "refused" &&
      (caption.values.status >= 500 || caption.values.message.startsWith("storage is"))
    )
      return { ...caption, about, values: { ...caption.values, noMajority: true } };
    if (caption?.key === "you-sent") return { ...caption, values: { ...caption.values, noMajority: true } };
    if (caption?.key === "you-typed" && /\b(?:k|kubectl|helm) /.test(caption.values.line))
      return { ...caption, values: { ...caption.values, noMajority: true } };
  }
  if (caption?.key !== "etcd-leads") return caption;
  const { mastersUp } = standing;
  const others = mastersUp.map((host) => `${host}/etcd`).filter((id) => !caption.about.includes(id));
  return { ...caption, about: [...caption.about, ...others] };
}

function byId<T extends { readonly id: string }>(views: readonly T[]): Map<string, T> {
  return new Map(views.map((v) => [v.id, v]));
}
