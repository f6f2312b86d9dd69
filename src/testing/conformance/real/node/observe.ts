/** Reduces a run of a node story to sequences that do not depend on the machine's speed. */
import { at, listIn, recordsIn, textIn } from "../../../../shared/data/record";
import { flatten, normalizeText } from "../stories/normalize";
import { nameOf, type Change, type StoryRun } from "../stories/story-runner";
import { CHANGE_COUNT, containerStatuses, ROWS } from "./steps";

/** The successive values of each subject, such as `pod: phase`. */
export type Sequences = Map<string, string[]>;
type Observation = readonly [subject: string, value: string];

const REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/\b[0-9a-f]{32,64}\b/g, "ID"],
  [/(?<=(?:used|capacity): )\d+/g, "N"],
  [/(?<=KUBE-SEP-)\w+/g, "*"],
  [/\n/g, "\\n"],
];
/** Fields whose values describe the machine. Only their presence is recorded. */
const MACHINE_FIELDS = /(?<=(?:\.hostIP\S*|\.imageID) = ).*/;

const normalize = (text: string): string =>
  normalizeText(REPLACEMENTS.reduce((result, [from, to]) => result.replace(from, to), text));

/** Joins the non-empty values at the given paths. */
const fields = (record: unknown, ...paths: string[]): string =>
  paths
    .map((path) => at(record, path))
    .filter((value) => typeof value === "number" || (typeof value === "string" && value !== ""))
    .join(" ");

/** The changes before the story's cleanup. */
export function changesOf({ changes, notes }: StoryRun): Change[] {
  return changes.slice(0, Number(notes.find(({ what }) => what === CHANGE_COUNT)?.value));
}

function conditionsOf(object: unknown): Observation[] {
  const conditions = recordsIn(at(object, "status.conditions"));
  return [
    [`${nameOf(object)}: order of conditions`, conditions.map((it) => it["type"]).join(" ")],
    ...conditions.map((it): Observation => [
      `${nameOf(object)}: condition ${textIn(it, "type")}`,
      fields(it, "status", "reason", "message"),
    ]),
  ];
}

function stateOf(status: unknown, field: string): string {
  const state = ["waiting", "running", "terminated"].find((it) => at(status, `${field}.${it}`) !== undefined);
  return `${state ?? "none"} ${fields(at(status, `${field}.${state}`), "reason", "exitCode", "message")}`.trim();
}

function containerOf(pod: string, status: Record<string, unknown>): Observation[] {
  const subject = `${pod}: container ${textIn(status, "name")}`;
  const flags = ["started", "ready"].filter((flag) => status[flag] === true);
  return [
    [subject, [`restarts ${fields(status, "restartCount")}`, ...flags, stateOf(status, "state")].join(", ")],
    [`${subject}, last state`, stateOf(status, "lastState")],
  ];
}

function observeChange({ plural, object, type }: Change): Observation[] {
  if (plural === ROWS) {
    const [name, ready, status, restarts = ""] = listIn(object).map(String);
    const row = type === "DELETED" ? "deleted" : `${ready} ${status} ${Number.parseInt(restarts, 10)}`;
    return [[`${name}: READY STATUS RESTARTS`, row]];
  }
  if (plural === "nodes") return conditionsOf(object);
  if (plural !== "pods") return [];
  return [
    [`${nameOf(object)}: phase`, fields(at(object, "status"), "phase", "reason", "message")],
    ...conditionsOf(object),
    ...containerStatuses(object).flatMap((status) => containerOf(nameOf(object), status)),
  ];
}

/** The kubelet emits Events with these reasons (and `Killing` for sidecars) from concurrent goroutines. */
const CONCURRENT_REASONS = new Set(["ContainerGCFailed", "InvalidDiskCapacity", "NodeAllocatableEnforced"]);

/** Lists distinct Events in order of first occurrence. Components race, so each has its own sequence. */
function observeEvents(events: readonly unknown[]): Observation[] {
  const observations = events.map((event): Observation => {
    const source = fields(event, "reportingComponent") || fields(event, "source.component");
    const text = fields(event, "type", "reason", "involvedObject.fieldPath", "message");
    const reason = fields(event, "reason");
    const path = fields(event, "involvedObject.fieldPath");
    const stopsSidecar = reason === "Killing" && path.startsWith("spec.initContainers");
    const group = stopsSidecar || CONCURRENT_REASONS.has(reason) ? `${reason} ${path}`.trim() : "Events";
    return [`${fields(event, "involvedObject.name")}: ${group} from ${source}`, normalize(text)];
  });
  return [...new Map(observations.map((it) => [it.join(), it])).values()];
}

/** Groups iptables rules by chain. Omits system Services, which differ between the real and simulated cluster. */
function observeRules(subject: string, text: string): Observation[] {
  let table = "";
  return text.split("\n").flatMap((line): Observation[] => {
    if (line.startsWith("*")) table = line.slice(1);
    if (/^:KUBE-(?!SVC-|SEP-|EXT-)/.test(line))
      return [[`${subject}: chains of ${table}`, line.replace(/ .*/, "")]];
    const [, chain, rule] = /^-A (\S+) (.*)/.exec(line) ?? [];
    if (rule === undefined || /\b(?:default|kube-system)\//.test(rule)) return [];
    return [[`${subject}: ${table} ${chain}`, rule]];
  });
}

const sorted = (subject: string, lines: readonly string[]): Observation[] =>
  lines.toSorted().map((line) => [subject, line.replace(MACHINE_FIELDS, "*")]);

function observeNote({ what, value }: StoryRun["notes"][number]): Observation[] {
  if (what === CHANGE_COUNT) return [];
  if (what === "events") return observeEvents(listIn(at(value, "items")));
  if (typeof value === "string") return observeRules(what, value);
  if (what !== "node") return [[what, JSON.stringify(value)]];
  const metadata = { labels: at(value, "metadata.labels"), annotations: at(value, "metadata.annotations") };
  return [...conditionsOf(value), ...sorted(`${nameOf(value)}: metadata`, flatten(metadata))];
}

/** An endpoint's chain is named after its address, and kube-proxy writes Services in random order. */
const UNORDERED = /^iptables .* (?:KUBE-SEP-\*|KUBE-SERVICES)$/;

export function observe(run: StoryRun): Sequences {
  const changes = changesOf(run);
  const objects = (plural: string): unknown[] =>
    changes.filter((it) => it.plural === plural).map((it) => it.object);
  const lastPods = new Map(objects("pods").map((pod) => [nameOf(pod), pod]));
  const observations = [
    ...changes.flatMap(observeChange),
    ...observeEvents(objects("events")),
    ...[...lastPods].flatMap(([name, pod]) => sorted(`${name}: last status`, flatten(at(pod, "status")))),
    ...run.notes.flatMap(observeNote),
  ];
  const sequences: Sequences = new Map();
  for (const [subject = "", value = ""] of observations.map((it) => it.map(normalize))) {
    const values = sequences.get(subject) ?? [];
    if (value !== "" && values.at(-1) !== value) sequences.set(subject, [...values, value]);
  }
  for (const [subject, values] of sequences) if (UNORDERED.test(subject)) values.sort();
  return sequences;
}
