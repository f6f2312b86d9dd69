/** Builds an entity's causal chain, from its latest caption back to the action or timer that started it. */
import type { CaptionView, Why } from "../../../worker/protocol/protocol";

export interface Hop {
  readonly caption: CaptionView;
  /** The user action that directly caused this hop. It gets no hop of its own. */
  readonly action: CaptionView | undefined;
  /** Time since the hop before, in microseconds; 0 for the first. */
  readonly waited: number;
}

type Key = CaptionView["key"];

/** Machine, process and network events that are not reported to the control plane. */
const UNKNOWN_TO_CONTROL_PLANE: ReadonlySet<Key> = new Set<Key>([
  "you-cut-power",
  "you-gave-power",
  "you-started",
  "you-stopped",
  "component-exited",
  "component-recovered",
  "you-killed-process",
  "you-killed-container",
  "you-leaked-memory",
  "you-slowed-disk",
  "power-lost",
  "power-back",
  "container-died",
  "processes-died",
  "processes-run",
  "link-cut",
  "link-bad",
  "link-back",
  "cut-off",
  "in-touch",
  "network-set",
  "fault-began",
  "fault-ended",
  "cloud-silent",
  "cloud-back",
]);

/** True if the event can silence this node. Missing heartbeats carry no cause, so it has to be inferred. */
function silences({ key, values, about }: CaptionView, host: string): boolean {
  if (!about.includes(host)) return false;
  if (key === "processes-died") return values.processes.includes("kubelet");
  return key === "link-cut" ? about.includes("load-balancer") : key === "power-lost" || key === "cut-off";
}

const OF_ONE_LINK: ReadonlySet<Key> = new Set<Key>(["link-cut", "link-bad", "link-back"]);
const OF_ALL_LINKS: ReadonlySet<Key> = new Set<Key>(["cut-off", "in-touch", "network-set"]);

/** Maps each ID to its caption. A link that changed with all others of a machine maps to that machine's caption. */
function captionsById(story: readonly CaptionView[]): ReadonlyMap<number, CaptionView> {
  const wholes = story.filter(({ key }) => OF_ALL_LINKS.has(key));
  const wholeOf = ({ key, at, about }: CaptionView): CaptionView | undefined =>
    OF_ONE_LINK.has(key)
      ? wholes.findLast((whole) => whole.at === at && about.includes(whole.about[0] ?? ""))
      : undefined;
  return new Map(story.map((caption) => [caption.id, wholeOf(caption) ?? caption]));
}

/** Symptoms that a kubelet or controller detects by timer, and the faults that can explain them. */
const FAULTS_BY_SYMPTOM: { readonly [K in Key]?: RegExp } = {
  "node-silent": /^machine-frozen|\/kubelet$/,
  "node-unready": /^shutdown|\/containerd$/,
  "disk-pressure": /^disk-full/,
  "pods-ended": /^(?:disk-full|shutdown)/,
};

/** The latest matching fault on the caption's machine, if it was still active. */
function faultBehind(
  { id, key, values }: CaptionView,
  story: readonly CaptionView[],
): CaptionView | undefined {
  const pattern = FAULTS_BY_SYMPTOM[key];
  if (!pattern || !("host" in values) || ("because" in values && values.because === "memory"))
    return undefined;
  const last = story.findLast(
    (one) =>
      one.id < id &&
      one.about.includes(values.host) &&
      "fault" in one.values &&
      pattern.test(`${one.values.fault} ${one.values.target}`),
  );
  return last?.key === "fault-began" ? last : undefined;
}

const isAbout = ({ about }: CaptionView, id: string): boolean => about[0] === id;

/** The latest significant caption about the first of `ids` that has one. */
function latestCaptionAbout(story: readonly CaptionView[], ids: readonly string[]): CaptionView | undefined {
  for (const id of ids) {
    const found = story.findLast(
      (caption) => caption.weight > 0 && isAbout(caption, id) && !caption.key.startsWith("backend"),
    );
    if (found) return found;
  }
  return undefined;
}

/** The process or the machine that a reason is about, the more specific first. */
function subjectsOf(reason: Why["really"][number] | undefined): readonly string[] {
  if (!reason || !("host" in reason.values)) return [];
  return reason.key === "fault" ? [reason.values.target, reason.values.host] : [reason.values.host];
}

const isKubeletPodCaption = ({ key, path = [] }: CaptionView): boolean =>
  key.startsWith("pods-") && path[0]?.endsWith("/kubelet") === true;

function causeOf(
  caption: CaptionView,
  story: readonly CaptionView[],
  byId: ReadonlyMap<number, CaptionView>,
): CaptionView | undefined {
  const fault = faultBehind(caption, story);
  if (fault) return fault;
  if (caption.key === "node-silent") {
    const { host } = caption.values;
    return story.findLast((one) => one.id < caption.id && silences(one, host));
  }
  const cause = byId.get(caption.cause);
  const [subject = ""] = caption.about;
  const isOther = cause?.key.startsWith("pods-") === true && !isAbout(cause, subject);
  if (!isOther || !isKubeletPodCaption(caption)) return cause;
  // A kubelet works sequentially. That it handled another pod first is not a cause.
  const before = story.filter((one) => one.id < caption.id && one.weight > 0 && isAbout(one, subject));
  return before.findLast((one) => !isKubeletPodCaption(one)) ?? cause;
}

/** Objects created together form a chain in the trace, but only the first one or the command explains them. */
function isSibling(caption: CaptionView, after: CaptionView): boolean {
  if (isAbout(caption, after.about[0] ?? "")) return false;
  const [actor] = caption.path ?? [];
  return (
    after.key === caption.key || (actor?.startsWith("workstation/") === true && after.path?.[0] === actor)
  );
}

/** Returns the hops, oldest first. With `truth`, includes events that the control plane cannot know of. */
export function causalChainOf(
  all: readonly CaptionView[],
  { from, time, really, reasons }: Pick<Why, "from" | "time" | "really" | "reasons">,
  truth: boolean,
): readonly Hop[] {
  const past = all.filter(({ at }) => at <= time);
  const byId = captionsById(past);
  const story = past.filter((caption) => byId.get(caption.id) === caption);
  const lost = reasons[0]?.key === "no-quorum" && story.findLast(({ key }) => key === "quorum-lost");
  const chain: CaptionView[] = [];
  const [known] = truth ? really : [];
  let caption = lost || latestCaptionAbout(story, [...subjectsOf(known), ...from]);
  while (caption !== undefined && !chain.includes(caption)) {
    const [after] = chain;
    if (after === undefined || !isSibling(caption, after)) chain.unshift(caption);
    caption = causeOf(caption, story, byId);
  }
  return hopsOf(truth ? chain : chain.filter(({ key }) => !UNKNOWN_TO_CONTROL_PLANE.has(key)));
}

/** True if no component was involved besides the user. */
const isDirectUserEffect = ({ path = [] }: CaptionView): boolean =>
  path.length === 0 || path[0]?.startsWith("workstation/") === true;

function hopsOf(chain: readonly CaptionView[]): readonly Hop[] {
  const [first, second] = chain;
  const action = second && first?.key.startsWith("you-") && isDirectUserEffect(second) ? first : undefined;
  const shown = action ? chain.slice(1) : chain;
  return shown.map((caption, at) => ({
    caption,
    action: at === 0 ? action : undefined,
    waited: at === 0 ? 0 : caption.at - (shown[at - 1]?.at ?? caption.at),
  }));
}
