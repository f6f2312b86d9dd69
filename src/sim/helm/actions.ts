/** A release's life: installed, upgraded, rolled back, uninstalled. */
import { isRecord, recordsIn } from "../../shared/record";
import { withoutFloats } from "../api/notation/go-float";
import { formatMicroTime } from "../api/notation/time";
import { resources } from "../api/registry";
import { KUBERNETES_VERSION, minorOf } from "../api/version";
import type { Task } from "../kernel/task";
import { fail, Failure } from "../kubectl/cli/failure";
import { waitForObject } from "../kubectl/commands/waiting";
import type { Context } from "../kubectl/context";
import { TemplateError } from "../kubectl/print/template/parse";
import { groupVersion } from "../kubectl/rest/discovery";
import type { Chart } from "./chart";
import { nameOf } from "./chart";
import { DEBUG, manifestText, readManifests, sortManifests, type Hook, type Manifest } from "./manifests";
import { applyAll, checkOwners, holds, infosOf, removeAll, runHooks, waitForAll } from "./objects";
import { become, keep, storedChart, storedHook, type Release } from "./releases";
import { render, type Situation } from "./render";
import type { Values } from "./values";

export type Event = "install" | "upgrade" | "rollback";

/** What a chart comes to with its values. */
export interface Rendered {
  readonly manifests: readonly Manifest[];
  readonly hooks: readonly Hook[];
  readonly notes: string;
}

type Cluster = Omit<Situation, "release">;

/** Every cluster of this version, when none is asked. */
export const ANY_CLUSTER: Cluster = {
  version: `v${minorOf(KUBERNETES_VERSION)}.0`,
  serves: (api) =>
    resources.some((one) => [groupVersion(one), `${groupVersion(one)}/${one.kind}`].includes(api)),
};

export function* clusterOf(context: Context): Task<Cluster> {
  const { gitVersion } = yield* context.rest.get<{ readonly gitVersion: string }>("/version");
  const all = yield* context.mapper.discovered();
  return {
    process: context.io.process,
    version: gitVersion,
    serves: (api) =>
      all.resources.some((one) => [groupVersion(one), `${groupVersion(one)}/${one.kind}`].includes(api)),
  };
}

/** @throws Failure for a template that cannot be carried out, or that makes no YAML */
export function renderRelease(
  chart: Chart,
  values: Values,
  cluster: Cluster,
  { name, namespace, version }: Pick<Release, "name" | "namespace" | "version">,
  event: Event = "install",
): Rendered {
  const missing = recordsIn(chart.metadata["dependencies"])
    .map((one) => one["name"])
    .filter((wanted) => !chart.charts.some((inner) => nameOf(inner) === wanted));
  if (missing.length > 0)
    throw fail(
      "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to " +
        `fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(", ")}`,
    );
  const release = {
    Name: name,
    Namespace: namespace,
    Revision: version,
    IsInstall: event === "install",
    IsUpgrade: event !== "install",
    Service: "Helm",
  } as const;
  try {
    const pages = render(chart, values, { release, ...cluster });
    return { ...sortManifests(pages), notes: pages.get(`${nameOf(chart)}/templates/NOTES.txt`) ?? "" };
  } catch (e) {
    throw e instanceof TemplateError ? fail(e.message + DEBUG) : e;
  }
}

/** A revision as it begins. */
export function newRelease(
  context: Context,
  about: Pick<Release, "name" | "version" | "chart" | "config" | "manifest" | "hooks"> & {
    readonly notes: string;
  },
  event: Event,
  first?: Release,
): Release {
  const now = formatMicroTime(context.io.process.now);
  const { notes, ...rest } = about;
  return {
    ...rest,
    namespace: context.namespace,
    info: {
      first_deployed: first?.info.first_deployed ?? now,
      last_deployed: now,
      deleted: "",
      description: "",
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

/** Makes the definitions of a chart's own kinds, before anything is of these kinds. */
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

/** Is what fails to be taken back? */
export const isAtomic = ({ flags }: Context): boolean =>
  ["rollback-on-failure", "atomic"].some((name) => flags.has(name) && flags.bool(name));

export const deadlineOf = (context: Context): number =>
  context.io.process.now + context.flags.duration("timeout");

/** Has the cluster hold what a release says. `before`: all its earlier revisions. */
export function* carryOut(
  context: Context,
  release: Release,
  hooks: readonly Hook[],
  event: Event,
  done: string,
  before: readonly Release[],
): Task<Release> {
  const { flags } = context;
  const { name } = release;
  const deadline = deadlineOf(context);
  const infos = yield* infosOf(context, readManifests(name, release.manifest));
  const live = before.findLast(({ info }) => info.status === "deployed") ?? before.at(-1);
  const old = live === undefined || live.info.status === "uninstalled" ? "" : live.manifest;
  const had = yield* infosOf(context, readManifests(name, old));
  const same = (a: (typeof infos)[number], b: (typeof infos)[number]): boolean =>
    a.name === b.name && a.namespace === b.namespace && a.mapping.resource === b.mapping.resource;
  const added = infos.filter((info) => !had.some((one) => same(one, info)));
  yield* checkOwners(context, added, name, event === "install" ? "install" : "update");
  yield* keep(context, release, true);
  const run = flags.bool("no-hooks") ? [] : hooks;
  try {
    yield* runHooks(context, run, `pre-${event}`, deadline);
    yield* applyAll(context, infos, name, flags.bool("force-conflicts"));
    yield* removeAll(
      context,
      had.filter((info) => !infos.some((one) => same(one, info))),
    );
    if (flags.bool("wait") || isAtomic(context)) yield* waitForAll(context, infos, deadline);
    yield* runHooks(context, run, `post-${event}`, deadline);
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    const what =
      event === "install"
        ? `Release "${name}" failed`
        : `${event === "upgrade" ? "Upgrade" : "Rollback"} "${name}" failed`;
    yield* keep(context, become(release, "failed", `${what}: ${e.message}`));
    throw e;
  }
  for (const one of before)
    if (one.info.status === "deployed") yield* keep(context, become(one, "superseded"));
  const deployed = become(release, "deployed", flags.string("description") || done);
  yield* keep(context, deployed);
  return deployed;
}
