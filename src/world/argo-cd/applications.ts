/** Argo CD's application controller: reconciles the cluster with a repository. */
import { formatTime, namespaces, resources, type ApiObject, type ResourceDefinition } from "../kit/api";
import type { RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import { healthOf, type Health } from "../kit/health";
import { MINUTE, SECOND, type Micros, type Task } from "../kit/kernel";
import { isUpToDate, patchObject } from "../kit/objects";
import type { Custom } from "../kit/operands";
import { reconcile } from "../kit/reconcile";
import { manifestsOf, type Source } from "../kit/repository";
import type { Call } from "../kit/runtime";
import { at, isRecord, longHash, recordsIn, textIn, textsIn } from "../kit/shared";
import { hasSubset } from "../kit/subset";

export const APPLICATIONS = definitionOf("argoproj.io/v1alpha1", "Application", "applications", true);
const TRACKING = "argocd.argoproj.io/tracking-id";
const REFRESH = "argocd.argoproj.io/refresh";
const FINALIZER = "resources-finalizer.argocd.argoproj.io";

/** Poll intervals for the cluster and for repositories. */
const INTERVAL = 3 * SECOND;
const POLL = 3 * MINUTE;

interface Known {
  readonly key: string;
  readonly until: number;
  readonly found: readonly ApiObject[] | string;
}

const WORST: readonly Health[] = ["Healthy", "Progressing", "Missing", "Degraded"];

interface Part {
  readonly def: ResourceDefinition;
  readonly wanted: ApiObject;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly isSynced: boolean;
  readonly health: Health;
}

export class Applications {
  readonly #client: RestClient;
  readonly #call: Call;
  readonly #repositories = new Map<string, Known>();

  constructor(client: RestClient, call: Call) {
    this.#client = client;
    this.#call = call;
  }

  start(): void {
    reconcile(this.#client, this.#call, { for: APPLICATIONS, reconcile: (app) => this.#reconcile(app) });
  }

  *#reconcile(app: Custom): Task<Micros | void> {
    const { metadata, spec } = app;
    if (metadata.namespace !== this.#call.context.sandbox.namespace) return;
    if (metadata.deletionTimestamp !== undefined) {
      yield* this.#prune(app, recordsIn(at(app, "status.resources")));
      return yield* patchObject(this.#client, APPLICATIONS, app, { metadata: { finalizers: null } });
    }
    const source = sourceOf(app);
    const isAsked = metadata.annotations?.[REFRESH] !== undefined;
    if (isAsked)
      yield* patchObject(this.#client, APPLICATIONS, app, { metadata: { annotations: { [REFRESH]: null } } });
    const wanted = yield* this.#manifests(app, source, isAsked);
    const revision = longHash(JSON.stringify(wanted), 5);
    const comparedTo = { source: at(spec, "source") ?? recordsIn(at(spec, "sources"))[0] };
    if (typeof wanted === "string") {
      const condition = { type: "ComparisonError", message: `Failed to load target state: ${wanted}` };
      const sync = { status: "Unknown", comparedTo };
      yield* this.#updateStatus(app, { sync, health: { status: "Healthy" }, conditions: [condition] });
      return INTERVAL;
    }
    const parts = yield* this.#compare(app, wanted);
    const operation = at(app, "operation");
    const isSynced = parts.every((part) => part.isSynced);
    const automated = at(spec, "syncPolicy.automated");
    const last = textIn(at(app, "status.operationState.syncResult"), "revision");
    // A revision that was already synced is synced again only on request or with `selfHeal`.
    const isDue = !isSynced && isRecord(automated) && (last !== revision || automated["selfHeal"] === true);
    const operationState = isRecord(operation) || isDue ? yield* this.#sync(app, parts, revision) : undefined;
    const now = operationState === undefined ? parts : yield* this.#compare(app, wanted);
    const health = WORST.findLast((one) => now.some((part) => part.health === one)) ?? "Healthy";
    const listed = now.map(({ def, namespace, name, isSynced: is, health: its }) => ({
      ...(def.group === "" ? {} : { group: def.group }),
      version: def.version,
      kind: def.kind,
      ...(namespace === undefined ? {} : { namespace }),
      name,
      status: is ? "Synced" : "OutOfSync",
      health: { status: its },
    }));
    const images = wanted.flatMap((object) =>
      recordsIn(at(object, "spec.template.spec.containers")).map((one) => textIn(one, "image")),
    );
    yield* this.#updateStatus(app, {
      sync: {
        status: now.every((part) => part.isSynced) ? "Synced" : "OutOfSync",
        revision,
        comparedTo,
      },
      health: { status: health },
      resources: listed,
      summary: { images },
      conditions: null,
      ...(operationState && { operationState }),
    });
    return INTERVAL;
  }

  *#manifests({ metadata }: Custom, source: Source, fresh: boolean): Task<readonly ApiObject[] | string> {
    const key = JSON.stringify(source);
    const known = this.#repositories.get(metadata.uid);
    const { now } = this.#client.process.kernel;
    if (known?.key === key && known.until > now && !fresh) return known.found;
    const found = yield* manifestsOf(this.#call, source);
    this.#repositories.set(metadata.uid, { key, until: now + POLL, found });
    return found;
  }

  /** Compares the desired objects with their actual state. */
  *#compare(app: Custom, wanted: readonly ApiObject[]): Task<readonly Part[]> {
    const parts: Part[] = [];
    for (const object of wanted) {
      const def = resources.find((one) => one.apiVersion === object.apiVersion && one.kind === object.kind);
      if (def === undefined) continue;
      const home = object.metadata.namespace ?? textIn(at(app.spec, "destination"), "namespace");
      const namespace = def.namespaced ? home || "default" : undefined;
      const name = object.metadata.name ?? "";
      const id = `${app.metadata.name}:${def.group}/${def.kind}:${namespace ?? ""}/${name}`;
      const { annotations } = object.metadata;
      const metadata = { ...object.metadata, name, annotations: { ...annotations, [TRACKING]: id } };
      const body = { ...object, metadata: namespace === undefined ? metadata : { ...metadata, namespace } };
      const found = yield* this.#client.get(def, namespace, name, { quiet: true });
      const live = found.ok ? found.value : undefined;
      parts.push({
        def,
        wanted: body,
        namespace,
        name,
        isSynced:
          live !== undefined && hasSubset(live, { ...body, apiVersion: live.apiVersion, kind: live.kind }),
        health: live === undefined ? "Missing" : healthOf(def.kind, live),
      });
    }
    return parts;
  }

  /** Syncs the cluster to the repository. @returns the operation's result */
  *#sync(app: Custom, parts: readonly Part[], revision: string): Task<object> {
    const time = (): string => formatTime(this.#client.process.wallTime);
    const startedAt = time();
    const options = textsIn(at(app.spec, "syncPolicy.syncOptions"));
    const home = textIn(at(app.spec, "destination"), "namespace");
    if (options.includes("CreateNamespace=true") && home !== "")
      yield* this.#client.create(namespaces, undefined, {
        apiVersion: "v1",
        kind: "Namespace",
        metadata: { name: home },
      });
    const failures: string[] = [];
    for (const { def, wanted, namespace, name, isSynced } of parts) {
      if (isSynced) continue;
      const patch = { type: "apply", manager: "argocd-controller", body: wanted } as const;
      const written = yield* this.#client.patch(def, namespace, name, patch);
      if (!written.ok) failures.push(written.error.message ?? "");
    }
    const gone = recordsIn(at(app, "status.resources")).filter(
      (one) => !parts.some(({ def, name }) => def.kind === one["kind"] && name === one["name"]),
    );
    const prunes =
      at(app, "operation.sync.prune") === true || at(app.spec, "syncPolicy.automated.prune") === true;
    if (prunes) yield* this.#prune(app, gone);
    const isWell = failures.length === 0;
    const said = isWell
      ? "successfully synced (all tasks run)"
      : `one or more objects failed to apply, reason: ${failures.join(", ")}`;
    return {
      phase: isWell ? "Succeeded" : "Failed",
      message: said,
      startedAt,
      finishedAt: time(),
      operation: at(app, "operation") ?? { sync: { revision } },
      syncResult: { revision, source: at(app.spec, "source") },
    };
  }

  *#prune(app: Custom, listed: readonly Readonly<Record<string, unknown>>[]): Task {
    if (app.metadata.deletionTimestamp !== undefined && !(app.metadata.finalizers ?? []).includes(FINALIZER))
      return;
    for (const one of listed) {
      const def = resources.find((def) => def.kind === one["kind"] && def.group === textIn(one, "group"));
      if (def !== undefined)
        yield* this.#client.delete(def, textIn(one, "namespace") || undefined, textIn(one, "name"));
    }
  }

  *#updateStatus(app: Custom, status: object): Task {
    // Clear the sync request in the same write that records its result.
    const done = "operationState" in status && at(app, "operation") !== undefined && { operation: null };
    if (isUpToDate(app, { ...done, status })) return;
    const reconciledAt = formatTime(this.#client.process.wallTime);
    yield* patchObject(this.#client, APPLICATIONS, app, { ...done, status: { ...status, reconciledAt } });
  }
}

function sourceOf({ metadata, spec }: Custom): Source {
  const source = at(spec, "source") ?? recordsIn(at(spec, "sources"))[0];
  const revision = textIn(source, "targetRevision");
  return {
    repoURL: textIn(source, "repoURL"),
    path: textIn(source, "path"),
    targetRevision: revision === "" ? "HEAD" : revision,
    chart: textIn(source, "chart"),
    helm: at(source, "helm"),
    release: metadata.name,
    namespace: textIn(at(spec, "destination"), "namespace") || "default",
  };
}
