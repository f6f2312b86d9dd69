/** Release actions: install, upgrade, rollback and uninstall. */
import {
  formatMicroTime,
  KUBERNETES_VERSION,
  minorOf,
  resources,
  withoutFloats,
  yamlLines,
} from "../kit/api";
import type { Task } from "../kit/kernel";
import {
  fail,
  Failure,
  groupVersion,
  pathOf,
  TemplateLimitError,
  waitForObject,
  type Context,
  type Info,
} from "../kit/kubectl";
import { isRecord, recordsIn, textIn } from "../kit/shared";
import { ignoredValuesWarning, includesBuiltIn } from "./built-in";
import { nameOf, type Chart } from "./chart";
import { ChartFailure } from "./chart-failure";
import { deadlineOf, dryRunOf, isOn, isWaiting } from "./flags";
import { inRange } from "./functions/versions";
import { DEBUG, manifestText, readManifests, sortManifests, type Hook, type Manifest } from "./manifests";
import {
  applyAll,
  checkOwners,
  holds,
  infosOf,
  look,
  remove,
  removeAll,
  runHooks,
  waitForAll,
} from "./objects";
import { become, currentOf, forget, keep, storedChart, storedHook, type Release } from "./releases";
import { render, type RenderContext } from "./render";
import { describeRender } from "./sources/describe";
import { publishRender } from "./sources/publish";
import { RenderTrace } from "./sources/trace";
import type { UserValues, Values } from "./values";

export type Event = "install" | "upgrade" | "rollback";

/** The result of rendering a chart with its values. */
export interface Rendered {
  readonly manifests: readonly Manifest[];
  readonly hooks: readonly Hook[];
  readonly notes: string;
}

type ClusterCapabilities = Omit<RenderContext, "release">;

const isAmong = (
  all: readonly (Parameters<typeof groupVersion>[0] & { kind: string })[],
  api: string,
): boolean => all.some((one) => [groupVersion(one), `${groupVersion(one)}/${one.kind}`].includes(api));

/** Capabilities assumed when no cluster is queried. */
export const DEFAULT_CAPABILITIES: ClusterCapabilities = {
  version: `v${minorOf(KUBERNETES_VERSION)}.0`,
  serves: (api) => isAmong(resources, api),
};

function* clusterOf(context: Context): Task<ClusterCapabilities> {
  const { gitVersion } = yield* context.rest.get<{ readonly gitVersion: string }>("/version");
  const all = yield* context.mapper.discovered();
  return {
    process: context.io.process,
    version: gitVersion,
    serves: (api) => isAmong(all.resources, api),
  };
}

/** Thrown when a template looks up an object that has not been fetched yet. */
class PendingLookup extends Error {}
/** Maximum number of distinct `lookup` queries, well above what real charts need. */
const MAX_LOOKUPS = 200;
/** The renderings that are restarted for a `lookup` may together use the limits of this many. */
const MAX_REPEATED_WORK = 3;

function* lookUp(
  context: Context,
  [version = "", kind = "", namespace = "", name = ""]: readonly string[],
): Task<unknown> {
  const mapping = yield* context.mapper.forKind(version, kind);
  const found = yield* context.rest.attempt("GET", pathOf(mapping, namespace, name || undefined));
  if (!(found instanceof Failure)) return found;
  if (found.status?.reason === "NotFound") return {};
  throw found;
}

/** Renders against the cluster. Templates are synchronous, so rendering restarts after each `lookup`. */
export function* renderFor(
  context: Context,
  chart: Chart,
  given: UserValues,
  about: Pick<Release, "name" | "namespace" | "version">,
  event: Event = "install",
): Task<Rendered> {
  const known = new Map<string, unknown>();
  let wanted: readonly string[] = [];
  let repeated = 0;
  const recall = (args: readonly string[], shareSpent: number): unknown => {
    if (known.has(args.join(" "))) return known.get(args.join(" "));
    wanted = args;
    repeated += shareSpent;
    if (known.size >= MAX_LOOKUPS || repeated > MAX_REPEATED_WORK)
      throw new TemplateLimitError(`so many calls of lookup exceed Kubarium's limit`);
    throw new PendingLookup();
  };
  const cluster = {
    ...(yield* clusterOf(context)),
    skipsSchemas: context.flags.bool("skip-schema-validation"),
    ...(dryRunOf(context) === "client" ? {} : { lookUp: recall }),
  };
  for (;;)
    try {
      return renderCommand(context, chart, given, cluster, about, event);
    } catch (e) {
      if (!(e instanceof PendingLookup)) throw e;
      known.set(wanted.join(" "), yield* lookUp(context, wanted));
    }
}

/** Renders for a command, and publishes the result with its sources. `--debug` prints output that is no YAML. */
export function renderCommand(
  context: Context,
  chart: Chart,
  { values, layers }: UserValues,
  cluster: ClusterCapabilities,
  about: Pick<Release, "name" | "namespace" | "version">,
  event: Event,
): Rendered {
  const trace = new RenderTrace();
  const show = context.flags.bool("debug") ? (text: string) => context.out(text) : undefined;
  const publish = (failure?: Failure): void =>
    publishRender(context, () => describeRender({ chart, release: about.name, layers, trace, failure }));
  try {
    const rendered = renderRelease(chart, values, { ...cluster, trace }, about, event, show);
    publish();
    if (trace.resolved !== undefined && includesBuiltIn(trace.resolved))
      context.err(ignoredValuesWarning(trace.resolved, layers, trace));
    return rendered;
  } catch (e) {
    if (e instanceof Failure) publish(e);
    throw e;
  }
}

/** Dependencies that are declared but have not been fetched. */
export const missingIn = (chart: Chart): readonly unknown[] =>
  recordsIn(chart.metadata["dependencies"])
    .map((one) => one["name"])
    .filter((wanted) => !chart.charts.some((inner) => nameOf(inner) === wanted));

/** @throws Failure if a template fails or produces invalid YAML */
export function renderRelease(
  chart: Chart,
  values: Values,
  cluster: ClusterCapabilities,
  { name, namespace, version }: Pick<Release, "name" | "namespace" | "version">,
  event: Event = "install",
  show?: (text: string) => void,
): Rendered {
  const missing = missingIn(chart);
  if (missing.length > 0) {
    const index = recordsIn(chart.metadata["dependencies"]).findIndex(({ name: one }) => one === missing[0]);
    const line = yamlLines(chart.source?.metadata ?? "").lineOf(["dependencies", index]);
    throw new ChartFailure(
      "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to " +
        `fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(", ")}`,
      { kind: "dependency", places: [{ file: "Chart.yaml", line }] },
    );
  }
  const range = textIn(chart.metadata, "kubeVersion");
  if (range !== "" && inRange(range, cluster.version) !== true)
    throw new ChartFailure(
      `chart requires kubeVersion: ${range} which is incompatible with Kubernetes ${cluster.version}`,
      {
        kind: "chart",
        places: [
          { file: "Chart.yaml", line: yamlLines(chart.source?.metadata ?? "").lineOf(["kubeVersion"]) },
        ],
      },
      DEBUG,
    );
  const release = {
    Name: name,
    Namespace: namespace,
    Revision: version,
    IsInstall: event === "install",
    IsUpgrade: event !== "install",
    Service: "Helm",
  } as const;
  let pages: ReadonlyMap<string, string> = new Map();
  try {
    pages = render(chart, values, { release, ...cluster });
    return { ...sortManifests(pages), notes: pages.get(`${nameOf(chart)}/templates/NOTES.txt`) ?? "" };
  } catch (e) {
    for (const [path, text] of pages)
      if (text.trim() !== "" && !path.endsWith("NOTES.txt")) show?.(`---\n# Source: ${path}\n${text}\n`);
    throw e;
  }
}

/** Creates the initial record of a revision. */
export function newRelease(
  context: Context,
  about: Pick<Release, "name" | "version" | "chart" | "config" | "manifest" | "hooks"> & {
    readonly notes: string;
  },
  event: Event,
  first?: Release,
): Release {
  const now = formatMicroTime(context.io.process.wallTime);
  const { notes, ...rest } = about;
  return {
    ...rest,
    namespace: context.namespace,
    info: {
      first_deployed: first?.info.first_deployed ?? now,
      last_deployed: now,
      deleted: "",
      description: event === "install" ? "Initial install underway" : "Preparing upgrade",
      status: `pending-${event}`,
      ...(notes === "" ? {} : { notes }),
    },
    apply_method: "ssa",
  };
}

export function releaseOf(
  context: Context,
  name: string,
  version: number,
  chart: Chart,
  config: Values,
  { manifests, hooks, notes }: Rendered,
  event: Event,
  first?: Release,
): Release {
  const kept = withoutFloats(config);
  const parts = {
    name,
    version,
    chart: storedChart(chart),
    config: isRecord(kept) ? kept : {},
    manifest: manifestText(manifests),
    hooks: hooks.map(storedHook),
    notes,
  };
  return newRelease(context, parts, event, first);
}

/** Installs a chart's CRDs before any of its custom resources. */
export function* makeKinds(context: Context, chart: Chart): Task {
  const manifests = chart.kinds.flatMap(({ name, text }) => readManifests(name, text));
  if (manifests.length === 0) return;
  for (const info of yield* infosOf(context, manifests)) {
    const path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    const made = yield* context.rest.attempt("POST", path, { body: info.object });
    if (made instanceof Failure && made.status?.reason !== "AlreadyExists") throw made;
    yield* waitForObject(context, info, deadlineOf(context), (object) => holds(object, "Established"));
  }
  context.discovery.invalidate();
}

const isSame = (a: Info, b: Info): boolean =>
  a.name === b.name && a.namespace === b.namespace && a.mapping.resource === b.mapping.resource;

const without = (infos: readonly Info[], others: readonly Info[]): Info[] =>
  infos.filter((info) => !others.some((one) => isSame(one, info)));

/** A rollback starts from the latest revision in any status, so it removes what a failed upgrade added. */
const liveOf = (before: readonly Release[], event: Event): Release | undefined =>
  event === "upgrade" ? currentOf(before) : before.at(-1);

/**
 * The objects of a revision, and those that it no longer has.
 * @throws Failure if a new object exists and belongs to someone else
 */
export function* planRelease(
  context: Context,
  { name, manifest }: Release,
  event: Event,
  before: readonly Release[],
): Task<{ readonly infos: readonly Info[]; readonly dropped: readonly Info[] }> {
  const infos = yield* infosOf(context, readManifests(name, manifest));
  const live = event === "install" ? undefined : liveOf(before, event);
  const old = live === undefined || live.info.status === "uninstalled" ? "" : live.manifest;
  const had = yield* infosOf(context, readManifests(name, old));
  if (event !== "rollback" && !isOn(context, "take-ownership"))
    yield* checkOwners(context, without(infos, had), name, event === "install" ? "install" : "update");
  return { infos, dropped: without(had, infos) };
}

function* absentOf(context: Context, infos: readonly Info[]): Task<readonly Info[]> {
  const absent: Info[] = [];
  for (const info of infos) if ((yield* look(context, info)) === undefined) absent.push(info);
  return absent;
}

/** Helm cannot replace objects with server-side apply. An installation that only creates objects ignores the flag. */
function* refuseReplacing(context: Context, infos: readonly Info[], event: Event): Task {
  if (!isOn(context, "force-replace") && !isOn(context, "force")) return;
  if (event !== "install" || (yield* absentOf(context, infos)).length < infos.length)
    throw fail("invalid operation: cannot use server-side apply and force replace together");
}

/** Applies a release to the cluster. `before` lists all its earlier revisions. */
export function* applyRelease(
  context: Context,
  release: Release,
  hooks: readonly Hook[],
  event: Event,
  done: string,
  before: readonly Release[],
): Task<Release> {
  const { flags } = context;
  const live = liveOf(before, event);
  const { infos, dropped } = yield* planRelease(context, release, event, before);
  if (event === "install" && live?.info.status === "uninstalled")
    yield* keep(context, become(live, "superseded", "superseded by new release"));
  // An upgrade passes `--history-max` and `--cleanup-on-fail` neither to its installation nor to its rollback.
  const hasOwnFlags = event !== "install" && context.path.at(-1)?.name === event;
  const kept = hasOwnFlags ? yield* pruneHistory(context, before) : before;
  yield* keep(context, release, true);
  const run = flags.bool("no-hooks") ? [] : hooks;
  let step: Step = "pre";
  let toCleanUp: readonly Info[] = [];
  try {
    yield* runHooks(context, run, `pre-${event}`);
    step = "apply";
    yield* refuseReplacing(context, infos, event);
    if (hasOwnFlags && flags.bool("cleanup-on-fail")) toCleanUp = yield* absentOf(context, infos);
    yield* applyAll(context, infos, release.name, flags.bool("force-conflicts"));
    yield* removeAll(context, dropped);
    if (event === "rollback") toCleanUp = [];
    step = "wait";
    if (isWaiting(context)) yield* waitForAll(context, infos);
    step = "post";
    yield* runHooks(context, run, `post-${event}`);
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    // The resource policy `keep` does not apply here.
    for (const info of toCleanUp) yield* remove(context, info);
    if (event === "rollback" && step === "apply" && live !== undefined && kept.includes(live))
      yield* keep(context, become(live, "superseded"));
    throw yield* recordFailure(context, release, event, step, e);
  }
  for (const one of kept)
    if (one.info.status === "deployed" || (event === "upgrade" && one === live))
      yield* keep(context, become(one, "superseded"));
  const deployed = become(release, "deployed", (event !== "rollback" && flags.string("description")) || done);
  yield* keep(context, deployed);
  return deployed;
}

/** Makes room for a new revision under `--history-max`, sparing the deployed one. @returns the remaining revisions */
function* pruneHistory(context: Context, before: readonly Release[]): Task<readonly Release[]> {
  const max = context.flags.int("history-max");
  const excess = max > 0 ? Math.max(before.length + 1 - max, 0) : 0;
  const pruned = before.filter(({ info }) => info.status !== "deployed").slice(0, excess);
  for (const one of pruned) yield* forget(context, one);
  return before.filter((one) => !pruned.includes(one));
}

/** The steps of a change, in order: hooks, objects, `--wait`, and hooks again. */
type Step = "pre" | "apply" | "wait" | "post";

/** Marks a revision as failed. @returns the error, in the words that Helm has for that event and step */
function* recordFailure(
  context: Context,
  release: Release,
  event: Event,
  step: Step,
  cause: Failure,
): Task<Failure> {
  const isHook = step === "pre" || step === "post";
  // Helm records nothing if a hook of a rollback fails, so the revision stays pending.
  if (isHook && event === "rollback") return cause;
  const hook = event === "install" ? `failed ${step}-install` : `${step}-upgrade hooks failed`;
  const error = isHook ? fail(`${hook}: ${cause.message}`) : cause;
  const isRollbackWait = event === "rollback" && step === "wait";
  const subject =
    event === "install" || isRollbackWait ? "Release" : event === "upgrade" ? "Upgrade" : "Rollback";
  yield* keep(context, become(release, "failed", `${subject} "${release.name}" failed: ${error.message}`));
  return isRollbackWait ? fail(`release ${release.name} failed: ${cause.message}`) : error;
}
