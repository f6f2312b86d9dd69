/** Extracts the comparable observations from a story run. */
import { at, recordsIn, textIn, textsIn } from "../../../../shared/data/record";
import { flatten, normalizeText } from "./normalize";
import { nameOf, type Change, type StoryRun, type Timing } from "./story-runner";
import { hasNoExecuteTaint, has, isDeleted } from "./steps";

/** Sets of lines, keyed by subject. */
export type Observations = Map<string, Set<string>>;

/** The key for Events and transient states. A race can add extra ones, so only the recorded ones are required. */
export const WATCHED = "watched";
/** Prefix of timings whose range is pooled over all stories. */
export const ANY_NODE = "any node";

const IGNORED_EVENT_SOURCES = /^(kubelet|kube-proxy|route_controller|cloud-|service-controller)/;

/** Returns one line per resource, regardless of how the rules are grouped. */
function permissionsOf(role: unknown): string[] {
  const verbs = new Map<string, string[]>();
  for (const rule of recordsIn(at(role, "rules"))) {
    const of = (field: string): readonly string[] => textsIn(rule[field]);
    const resources = of("apiGroups").flatMap((group) => of("resources").map((name) => `${group}/${name}`));
    for (const resource of [...resources, ...of("nonResourceURLs")]) {
      const key = [resource, ...of("resourceNames")].join(" ");
      verbs.set(key, [...(verbs.get(key) ?? []), ...of("verbs")]);
    }
  }
  return [...verbs].map(([key, all]) => `${key} = ${[...new Set(all)].sort().join()}`);
}

function watchedLines({ plural, type, object }: Change): string[] {
  if (plural !== "events")
    return type === "MODIFIED" && isDeleted(object)
      ? [`${plural} ${nameOf(object)} is marked as deleted`]
      : [];
  const source = textIn(at(object, "source"), "component") || textIn(object, "reportingComponent");
  const fields = ["involvedObject.kind", "involvedObject.name", "type", "reason", "message"];
  return IGNORED_EVENT_SOURCES.test(source)
    ? []
    : [`${source}: ${fields.map((field) => String(at(object, field))).join(" ")}`];
}

export function observe(take: StoryRun): Observations {
  const seen: Observations = new Map();
  const add = (key: string, lines: readonly string[]): void =>
    void seen.set(key, new Set([...(seen.get(key) ?? []), ...lines]));
  const uniqueKey = (key: string): string => (seen.has(key) ? uniqueKey(`${key}'`) : key);
  for (const { line, code, stdout, stderr } of take.commands) {
    const lines = normalizeText(`${stdout}\n${stderr}`)
      .split("\n")
      .map((it) => it.trim().replace(/\s+/g, " "));
    add(uniqueKey(normalizeText(`kubectl ${line}`)), [`exit = ${code}`, ...lines.filter((it) => it !== "")]);
  }
  for (const { what, value } of take.notes) add(uniqueKey(what), flatten(value));
  for (const { what, objects } of take.snapshots)
    for (const { plural, object } of objects) {
      const namespace = plural.startsWith("role") ? `${textIn(at(object, "metadata"), "namespace")}/` : "";
      const lines = plural.endsWith("roles") ? permissionsOf(object) : flatten(object, plural);
      add(`${what}: ${plural} ${namespace}${normalizeText(nameOf(object))}`, ["is there", ...lines]);
    }
  add(
    WATCHED,
    take.changes.flatMap(watchedLines).map((line) => normalizeText(line).replace(/\s+/g, " ").trim()),
  );
  return seen;
}

/** Returns the step timings, plus those of the first node that became unreachable. */
export function timingsOf({ timings, changes }: StoryRun): Timing[] {
  const nodes = changes.filter(({ plural }) => plural === "nodes");
  const unknown = nodes.find(({ object }) => has(object, "Ready", "Unknown"));
  if (unknown === undefined) return timings;
  const renewal = changes.findLast(
    ({ plural, object, time }) =>
      plural === "leases" && nameOf(object) === nameOf(unknown.object) && time < unknown.time,
  );
  const between = (what: string, from?: Change, to?: Change): Timing[] =>
    from && to ? [{ what, seconds: to.time - from.time, tolerance: 1 }] : [];
  const isAlone = nodes.every(({ object }) => nameOf(object) === nameOf(unknown.object));
  const tainted = isAlone ? nodes.find(({ object }) => hasNoExecuteTaint(object)) : undefined;
  return [
    ...timings,
    ...between(`${ANY_NODE}, from its last renewal to Unknown`, renewal, unknown),
    ...between("from Unknown to NoExecute", unknown, tainted),
  ];
}
