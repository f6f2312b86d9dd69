/** Helm commands that modify the cluster. */
import { deepEqual, EPOCH_SECONDS, formatMicroTime } from "../kit/api";
import { SECOND, type Task } from "../kit/kernel";
import { fail, Failure, toYaml, waitForObject, type Command, type Context, type Flag } from "../kit/kubectl";
import {
  applyRelease,
  DEFAULT_CAPABILITIES,
  makeKinds,
  newRelease,
  planRelease,
  releaseOf,
  renderCommand,
  renderFor,
} from "./actions";
import type { Chart } from "./chart";
import { chartAt, count } from "./commands";
import {
  checkFlags,
  deadlineOf,
  DRY_RUN,
  dryRunOf,
  isAtomic,
  isWaiting,
  OUTPUT_FLAG,
  REUSE_FLAGS,
  SKIP_KINDS,
  SOURCE_FLAGS,
  VALUE_FLAGS,
} from "./flags";
import { readHooks, readManifests, type Hook } from "./manifests";
import { infosOf, removeAll, runHooks } from "./objects";
import { become, checkName, currentOf, forget, historyOf, keep, releasesIn, type Release } from "./releases";
import { ansic, formatOf, objectsText, printStatus, valuesText } from "./report";
import { readUserValues, overlay, type UserValues } from "./values";

const TIMEOUT: Flag = { name: "timeout", type: "duration", default: "5m0s", help: "How long to wait." };
const WAIT = { name: "wait", type: "string", default: "hookOnly", bare: "watcher" } as const;
const CHANGE_FLAGS: readonly Flag[] = [
  DRY_RUN,
  { name: "force-conflicts", type: "bool", help: "Take over fields that others have set." },
  { name: "no-hooks", type: "bool", help: "Without hooks." },
  TIMEOUT,
  { ...WAIT, help: "Until all pods are ready." },
  {
    name: "force-replace",
    type: "bool",
    help: "Fails with server-side apply; see --force-conflicts.",
  },
  { name: "force", type: "bool", help: "The name that --force-replace had in Helm 3." },
  { name: "wait-for-jobs", type: "bool", help: "With --wait: also until all Jobs are done." },
];
/** Flags for a release that has earlier revisions. */
const REVISION_FLAGS: readonly Flag[] = [
  { name: "cleanup-on-fail", type: "bool", help: "If it fails, remove the objects that it has created." },
  { name: "history-max", type: "int", default: "10", help: "So many revisions are kept; 0: all." },
  { name: "server-side", type: "string", default: "auto", help: "Only true and auto are simulated." },
];
const CHART_FLAGS: readonly Flag[] = [
  ...CHANGE_FLAGS,
  { name: "description", type: "string", help: "What the history says of it." },
  ...VALUE_FLAGS,
  ...SOURCE_FLAGS,
  OUTPUT_FLAG,
  { name: "create-namespace", type: "bool", help: "Make the namespace if there is none." },
  {
    name: "dependency-update",
    type: "bool",
    help: "First fetch the charts that it depends on, if one is missing.",
  },
  { name: "rollback-on-failure", type: "bool", help: "Wait, and take back what fails." },
  { name: "atomic", type: "bool", help: "The name that --rollback-on-failure had in Helm 3." },
  {
    name: "disable-openapi-validation",
    type: "bool",
    help: "Makes no difference: the server checks objects.",
  },
  { name: "hide-notes", type: "bool", help: "Without what the chart has to say." },
  {
    name: "take-ownership",
    type: "bool",
    help: "Adopt objects that are there already, but not the fields that others have set.",
  },
  SKIP_KINDS,
];

function* chartOf(context: Context, path: string): Task<Chart> {
  const chart = yield* chartAt(context, path);
  if (chart.metadata["type"] === "library") throw fail("library charts are not installable");
  return chart;
}

/** Runs `work`, and undoes the release if it fails under `--rollback-on-failure`. */
function* atomic(
  context: Context,
  { name, version }: Release,
  work: Task<Release>,
  undone: string,
  undo: (all: readonly Release[], failure: Failure) => Task,
): Task<Release> {
  try {
    return yield* work;
  } catch (e) {
    if (!(e instanceof Failure) || !isAtomic(context)) throw e;
    const all = yield* releasesIn(context, context.namespace, name);
    if (all.at(-1)?.version !== version) throw e;
    yield* undo(all, e);
    throw fail(
      `release ${name} failed, and has been ${undone} due to rollback-on-failure being set: ${e.message}`,
    );
  }
}

/** Prefixes errors with the failed action, as Helm does. */
function* named<T>(what: string, work: Task<T>): Task<T> {
  try {
    return yield* work;
  } catch (e) {
    throw e instanceof Failure && e.reason.type !== "bare" ? fail(`${what} FAILED: ${e.message}`) : e;
  }
}

const isDry = (context: Context): boolean => dryRunOf(context) !== "none";

/** Prints the release status, plus manifests for a dry run, and both values and manifests with `--debug`. */
function printDone(context: Context, release: Release): void {
  const own = release.info.status === "pending-upgrade" ? context.flags.string("description") : "";
  const shown = isDry(context) ? become(release, release.info.status, own || "Dry run complete") : release;
  const isDebug = context.flags.bool("debug");
  const more = (isDebug ? valuesText(release) : "") + (isDebug || isDry(context) ? objectsText(release) : "");
  const hidesNotes = context.flags.bool("hide-notes") && formatOf(context) === "";
  printStatus(context, hidesNotes ? withoutNotes(shown) : shown, more);
}

function* installRelease(
  context: Context,
  name: string,
  path: string,
  before: readonly Release[],
): Task<number> {
  const { flags, namespace } = context;
  checkName(name);
  const chart = yield* chartOf(context, path);
  const last = before.at(-1);
  const given = yield* readUserValues(context);
  if (!isDry(context) && !flags.bool("skip-crds")) yield* makeKinds(context, chart);
  const version = (last?.version ?? 0) + 1;
  // Templates see revision 1 even where an earlier release is replaced.
  const about = { name, namespace, version: 1 };
  const offline = {
    ...DEFAULT_CAPABILITIES,
    process: context.io.process,
    skipsSchemas: flags.bool("skip-schema-validation"),
  };
  const rendered =
    dryRunOf(context) === "client"
      ? renderCommand(context, chart, given, offline, about, "install")
      : yield* renderFor(context, chart, given, about);
  const release = releaseOf(context, name, version, chart, given.values, rendered, "install");
  if (isDry(context)) {
    if (dryRunOf(context) === "server") yield* planRelease(context, release, "install", before);
    printDone(context, release);
    return 0;
  }
  if (flags.bool("create-namespace")) {
    const body = {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name: namespace, labels: { name: namespace } },
    };
    const made = yield* context.rest.attempt("POST", "/api/v1/namespaces", { body });
    if (made instanceof Failure && made.status?.reason !== "AlreadyExists") throw made;
  }
  const work = applyRelease(context, release, rendered.hooks, "install", "Install complete", before);
  printDone(
    context,
    yield* atomic(context, release, work, "uninstalled", (all) =>
      uninstallRelease(context, release, all, false),
    ),
  );
  return 0;
}

export const install: Command = {
  name: "install",
  summary: "Makes a release of a chart",
  usage: "install [NAME] [CHART]",
  examples: ["helm install shop ./shop --set replicaCount=2"],
  flags: [
    ...CHART_FLAGS,
    { name: "server-side", type: "bool", default: "true", help: "Only true is simulated." },
    { name: "replace", type: "bool", help: "Also where one of this name was uninstalled." },
    { name: "generate-name", short: "g", type: "bool", help: "Make up a name." },
    { name: "name-template", type: "string", help: "The name, where it does not stand before the chart." },
  ],
  *run(context) {
    checkFlags(context);
    const words = count(context, 1, 2);
    return yield* named("INSTALLATION", begin());
    function* begin(): Task<number> {
      const name = releaseNameOf(context, words);
      const before = isDry(context) ? [] : yield* releasesIn(context, context.namespace, name);
      const status = before.at(-1)?.info.status;
      const isReplaced = context.flags.bool("replace") && (status === "uninstalled" || status === "failed");
      if (status !== undefined && !isReplaced)
        throw fail("release name check failed: cannot reuse a name that is still in use");
      return yield* installRelease(context, name, words.at(-1) ?? "", before);
    }
  },
};

function releaseNameOf({ flags, io }: Context, [first = "", second]: readonly string[]): string {
  const template = flags.string("name-template");
  const makesName = flags.bool("generate-name");
  if (second !== undefined && (makesName || template !== ""))
    throw fail(`cannot set --${makesName ? "generate-name" : "name-template"} and also specify a name`);
  if (second !== undefined) return first;
  if (template.includes("{{")) throw fail("actions in --name-template are not simulated in Kubarium");
  if (template !== "") return template;
  if (!makesName) throw fail("must either provide a name or specify --generate-name");
  const base = first.split("/").findLast((part) => part !== "") ?? ".";
  const prefix = base === "." ? "chart" : base.replace(/\..*/, "");
  return `${prefix}-${EPOCH_SECONDS + Math.floor(io.process.wallTime / SECOND)}`;
}

export const upgrade: Command = {
  name: "upgrade",
  summary: "Changes a release: other values, another chart",
  usage: "upgrade [RELEASE] [CHART]",
  examples: ["helm upgrade shop ./shop --set replicaCount=3", "helm upgrade --install shop ./shop"],
  flags: [
    ...CHART_FLAGS,
    { name: "install", short: "i", type: "bool", help: "Install it if there is none." },
    ...REVISION_FLAGS,
    ...REUSE_FLAGS,
  ],
  *run(context) {
    checkFlags(context);
    const [name = "", path = ""] = count(context, 2);
    const before = yield* releasesIn(context, context.namespace, name);
    const isGone = before.length === 0 || before.at(-1)?.info.status === "uninstalled";
    if (isGone && context.flags.bool("install")) {
      if (formatOf(context) === "") context.out(`Release "${name}" does not exist. Installing it now.\n`);
      return yield* installRelease(context, name, path, before);
    }
    return yield* named("UPGRADE", upgradeRelease(context, name, path, before));
  },
};

function* upgradeRelease(
  context: Context,
  name: string,
  path: string,
  before: readonly Release[],
): Task<number> {
  const loaded = yield* chartOf(context, path);
  checkName(name);
  const last = before.at(-1);
  // Only an upgrade is refused while a revision is pending. A rollback or an uninstall is the way out.
  if (last?.info.status.startsWith("pending") === true)
    throw fail("another operation (install/upgrade/rollback) is in progress");
  if (last === undefined || currentOf(before)?.info.status.startsWith("uninstall") === true)
    throw fail(`"${name}" has no deployed releases`);
  const [chart, given] = yield* valuesAfter(context, loaded, before);
  const version = last.version + 1;
  const about = { name, namespace: context.namespace, version };
  const rendered = yield* renderFor(context, chart, given, about, "upgrade");
  const release = releaseOf(context, name, version, chart, given.values, rendered, "upgrade", before[0]);
  if (isDry(context)) {
    yield* planRelease(context, release, "upgrade", before);
    return printUpgraded(context, release);
  }
  const work = applyRelease(context, release, rendered.hooks, "upgrade", "Upgrade complete", before);
  const good = before.findLast(({ info }) => ["deployed", "superseded"].includes(info.status));
  const done = yield* atomic(context, release, work, "rolled back", function* (all, { message }) {
    if (good === undefined)
      throw fail(
        "unable to find a previously successful release when attempting to rollback. " +
          `original upgrade error: ${message}`,
      );
    try {
      yield* rollBack(context, good, all);
    } catch (e) {
      if (!(e instanceof Failure)) throw e;
      throw fail(
        `an error occurred while rolling back the release. original upgrade error: ${message}: ${e.message}`,
      );
    }
  });
  return printUpgraded(context, done);
}

function printUpgraded(context: Context, release: Release): number {
  if (formatOf(context) === "") context.out(`Release "${release.name}" has been upgraded. Happy Helming!\n`);
  printDone(context, release);
  return 0;
}

/**
 * Computes the next revision's values. A failed revision's values are used only if no revision is deployed.
 * @returns also the chart, whose defaults `--reuse-values` replaces with those of that revision
 */
export function* valuesAfter(
  context: Context,
  chart: Chart,
  before: readonly Release[],
): Task<readonly [Chart, UserValues]> {
  const given = yield* readUserValues(context);
  // If no new values are specified, reuse the previous revision's.
  const { flags } = context;
  const isReused = flags.bool("reuse-values") || flags.bool("reset-then-reuse-values");
  const stays = !flags.bool("reset-values") && (isReused || Object.keys(given.values).length === 0);
  const current = currentOf(before);
  if (!stays || current === undefined) return [chart, given];
  const { name, config } = current;
  const kept =
    Object.keys(config).length === 0 ? [] : [{ kind: "release", name, text: toYaml(config) } as const];
  const all = { values: overlay(config, given.values), layers: [...kept, ...given.layers] };
  const defaults = current.chart.values ?? {};
  if (!flags.bool("reuse-values") || deepEqual(defaults, chart.values)) return [chart, all];
  const source = chart.source && { ...chart.source, values: toYaml(defaults) };
  return [{ ...chart, values: defaults, ...(source && { source }) }, all];
}

/** Creates a new revision from an earlier one. */
function* rollBack(context: Context, target: Release, before: readonly Release[]): Task {
  const about = { ...target, notes: target.info.notes ?? "", version: (before.at(-1)?.version ?? 0) + 1 };
  const release = newRelease(context, about, "rollback", before[0]);
  const description = `Rollback to ${target.version}`;
  const pending = become(release, "pending-rollback", description);
  yield* applyRelease(context, pending, readHooks(target.hooks), "rollback", description, before);
}

export const rollback: Command = {
  name: "rollback",
  summary: "Makes a release what it was",
  usage: "rollback <RELEASE> [REVISION]",
  flags: [...CHANGE_FLAGS, ...REVISION_FLAGS],
  *run(context) {
    checkFlags(context);
    const [name = "", revision = "0"] = count(context, 1, 2);
    if (!/^\d+$/.test(revision))
      throw fail(
        `could not convert revision to a number: strconv.Atoi: parsing "${revision}": invalid syntax`,
      );
    const before = yield* historyOf(context, name);
    const last = before.at(-1) ?? before[0];
    const wanted = Number(revision) === 0 ? last.version - 1 : Number(revision);
    const target = before.find(({ version }) => version === wanted);
    if (target === undefined) throw fail(`release has no ${wanted} version`);
    if (!isDry(context)) yield* rollBack(context, target, before);
    context.out("Rollback was a success! Happy Helming!\n");
    return 0;
  },
};

export const uninstall: Command = {
  name: "uninstall",
  aliases: ["delete", "del", "un"],
  summary: "Removes a release and what it made",
  usage: "uninstall RELEASE_NAME [...]",
  flags: [
    { name: "ignore-not-found", type: "bool", help: "What is not there is no failure." },
    { name: "keep-history", type: "bool", help: "Remember the release, so that it can be rolled back." },
    { name: "no-hooks", type: "bool", help: "Without hooks." },
    { name: "dry-run", type: "bool", help: "Remove nothing." },
    { ...WAIT, help: "Until all that it made is gone." },
    TIMEOUT,
  ],
  *run(context) {
    checkFlags(context);
    for (const name of count(context, 1, Number.POSITIVE_INFINITY)) {
      const all = yield* releasesIn(context, context.namespace, name);
      const last = all.at(-1);
      if (last === undefined && !context.flags.bool("ignore-not-found"))
        throw fail(`uninstall: Release not loaded: ${name}: release: not found`);
      if (last !== undefined && !context.flags.bool("dry-run"))
        yield* uninstallRelease(context, last, all, context.flags.bool("keep-history"));
      context.out(`release "${name}" uninstalled\n`);
    }
    return 0;
  },
};

function* uninstallRelease(
  context: Context,
  last: Release,
  all: readonly Release[],
  keepsHistory: boolean,
): Task {
  const { flags } = context;
  if (last.info.status === "uninstalled" && keepsHistory)
    throw fail(`the release named "${last.name}" is already deleted`);
  if (last.info.status !== "uninstalled") {
    const hooks = flags.bool("no-hooks") ? [] : readHooks(last.hooks);
    yield* runHooks(context, hooks, "pre-delete");
    yield* keep(context, become(last, "uninstalling", "Deletion in progress (or silently failed)"));
    const infos = yield* infosOf(context, readManifests(last.name, last.manifest));
    const kept = yield* removeAll(context, infos);
    for (const info of isWaiting(context) ? infos.filter((one) => !kept.includes(one)) : [])
      yield* waitForObject(context, info, deadlineOf(context), (object) => object === undefined);
    if (kept.length > 0) {
      const names = kept.map(({ mapping, name }) => `[${mapping.kind}] ${name}\n`).join("");
      context.err(`These resources were kept due to the resource policy:\n${names}\n`);
    }
    yield* runHooks(context, hooks, "post-delete");
  }
  if (!keepsHistory) {
    for (const release of all) yield* forget(context, release);
    return;
  }
  const gone = become(last, "uninstalled", "Uninstallation complete");
  yield* keep(context, {
    ...gone,
    info: { ...gone.info, deleted: formatMicroTime(context.io.process.wallTime) },
  });
  for (const one of all)
    if (one !== last && one.info.status === "deployed") yield* keep(context, become(one, "superseded"));
}

const withoutNotes = (release: Release): Release => ({ ...release, info: { ...release.info, notes: "" } });

function* logOf(context: Context, { object }: Hook): Task<string> {
  const name = object.metadata?.name;
  const log = yield* context.rest.attempt("GET", `/api/v1/namespaces/${context.namespace}/pods/${name}/log`);
  return typeof log === "string" ? `\nPOD LOGS: ${name}\n${log}\n` : "";
}

export const test: Command = {
  name: "test",
  summary: "Runs the tests of a release",
  usage: "test [RELEASE]",
  flags: [TIMEOUT, { name: "logs", type: "bool", help: "Also what their pods have written." }],
  *run(context) {
    const [name = ""] = count(context, 1);
    const release = (yield* historyOf(context, name)).at(-1);
    if (release === undefined) return 0;
    const begun = ansic(formatMicroTime(context.io.process.wallTime));
    let failure: Failure | undefined;
    let [text, logs] = ["", ""];
    for (const hook of readHooks(release.hooks).filter(({ events }) => events.includes("test"))) {
      try {
        if (failure === undefined) yield* runHooks(context, [hook], "test");
      } catch (e) {
        if (!(e instanceof Failure)) throw e;
        failure = e;
      }
      if (context.flags.bool("logs") && hook.object.kind === "Pod") logs += yield* logOf(context, hook);
      const ended = ansic(formatMicroTime(context.io.process.wallTime));
      text +=
        `TEST SUITE:     ${hook.object.metadata?.name}\nLast Started:   ${begun}\nLast Completed: ${ended}\n` +
        `Phase:          ${failure === undefined ? "Succeeded" : "Failed"}\n`;
    }
    printStatus(context, withoutNotes(release), text);
    context.out(logs);
    if (failure !== undefined) throw failure;
    return 0;
  },
};
