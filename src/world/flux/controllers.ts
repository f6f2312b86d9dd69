/** Flux's source, kustomize and Helm controllers. Each fetches its sources directly. */
import { resources, type ApiObject, type ResourceDefinition } from "../kit/api";
import type { RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import { healthOf } from "../kit/health";
import { MINUTE, type Micros, type Task } from "../kit/kernel";
import { textAt, type Custom } from "../kit/operands";
import { fetched, KUSTOMIZATIONS, objectsIn, printed } from "../kit/repository";
import { namesOf, type Call } from "../kit/runtime";
import { at, bytesOfText, longHash, recordsIn, sha256, textIn } from "../kit/shared";
import { download } from "../kit/shell";
import { durationAt, failure, startReconciler, type FluxSyncResult } from "./reconcile";

const GIT = definitionOf("source.toolkit.fluxcd.io/v1", "GitRepository", "gitrepositories", true);
const CHARTS = definitionOf("source.toolkit.fluxcd.io/v1", "HelmRepository", "helmrepositories", true);
const KUSTOMIZATION = definitionOf("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "kustomizations", true);
const RELEASE = definitionOf("helm.toolkit.fluxcd.io/v2", "HelmRelease", "helmreleases", true);

const stored = (revision: string): FluxSyncResult => ({
  ready: "True",
  reason: "Succeeded",
  message: `stored artifact for revision '${revision}'`,
  status: { artifact: { revision } },
});

function remoteOf({ spec }: Custom): { repoURL: string; targetRevision: string; top: string } {
  const repoURL = textIn(spec, "url");
  const targetRevision = textAt(spec, "ref.tag", textAt(spec, "ref.branch", "master"));
  return { repoURL, targetRevision, top: `/tmp/${longHash(repoURL, 2)}` };
}

/** An inventory entry ID: `NAMESPACE_NAME_GROUP_KIND`. */
const idOf = ({ group, kind }: ResourceDefinition, { metadata }: ApiObject): string =>
  [metadata.namespace ?? "", metadata.name, group, kind].join("_");

const inventoryOf = (object: Custom): readonly string[] =>
  recordsIn(at(object, "status.inventory.entries")).map((one) => textIn(one, "id"));

class Flux {
  readonly #client: RestClient;
  readonly #call: Call;

  constructor(client: RestClient, call: Call) {
    this.#client = client;
    this.#call = call;
  }

  *git(source: Custom): Task<FluxSyncResult> {
    const remote = remoteOf(source);
    const problem = yield* fetched(this.#call, remote, remote.top);
    // Each simulated repository has one commit, with the same hash as in `git clone`.
    if (problem === undefined) return stored(`${remote.targetRevision}@sha1:${longHash(remote.repoURL, 5)}`);
    const what = `failed to checkout and determine revision: unable to clone '${remote.repoURL}'`;
    return failure("GitOperationFailed", `${what}: ${problem}`);
  }

  *charts({ spec }: Custom): Task<FluxSyncResult> {
    const address = `${textIn(spec, "url").replace(/^oci:/, "https:").replace(/\/$/, "")}/index.yaml`;
    const found = yield* download(this.#call.process, namesOf(this.#call), address);
    if ("body" in found && found.status === "200 OK")
      return stored(`sha256:${sha256(bytesOfText(found.body))}`);
    const why = "problem" in found ? found.problem : found.status;
    return failure("Failed", `failed to fetch Helm repository index: failed to fetch ${address} : ${why}`);
  }

  /** Returns the referenced source once it has an artifact. */
  *#source(
    def: ResourceDefinition<Custom>,
    { metadata }: Custom,
    ref: unknown,
  ): Task<Custom | FluxSyncResult> {
    const namespace = textIn(ref, "namespace") || metadata.namespace;
    const found = yield* this.#client.get(def, namespace, textIn(ref, "name"), { quiet: true });
    if (found.ok && at(found.value, "status.artifact") !== undefined) return found.value;
    const why = found.ok ? "Source artifact not found, retrying in 30s" : (found.error.message ?? "");
    return { ...failure("ArtifactFailed", why), waits: true };
  }

  /** Builds a Kustomization's path and applies the overrides in its spec. */
  *#built({ spec }: Custom, source: Custom): Task<readonly ApiObject[] | FluxSyncResult> {
    const { files } = this.#call;
    const remote = remoteOf(source);
    const problem = yield* fetched(this.#call, remote, remote.top);
    if (problem !== undefined) return failure("ArtifactFailed", problem);
    const folder = `${remote.top}/${textIn(spec, "path")}`.replaceAll(/\/\.?(?=\/|$)/g, "");
    const names = files.list(folder);
    if (names === undefined)
      return failure(
        "ArtifactFailed",
        `kustomization path not found: stat ${folder}: no such file or directory`,
      );
    if (!KUSTOMIZATIONS.some((name) => names.includes(name)))
      files.write(
        `${folder}/kustomization.yaml`,
        JSON.stringify({ resources: names.filter((name) => /\.ya?ml$/.test(name)) }),
      );
    const own = ["patches", "images", "namePrefix", "nameSuffix"].map((field) => [field, at(spec, field)]);
    const overlay = { resources: [folder.replace("/tmp", "..")], namespace: at(spec, "targetNamespace") };
    files.write(
      "/tmp/overlay/kustomization.yaml",
      JSON.stringify({ ...overlay, ...Object.fromEntries(own) }),
    );
    const said = yield* printed(this.#call, "/tmp/overlay", ["kubectl", "kustomize", "."]);
    const objects = said.ok ? objectsIn(said.value) : said.error;
    return typeof objects === "string"
      ? failure("BuildFailed", `kustomize build failed: ${objects}`)
      : objects;
  }

  *kustomize(object: Custom, since: Micros): Task<FluxSyncResult> {
    const source = yield* this.#source(GIT, object, at(object.spec, "sourceRef"));
    if ("ready" in source) return source;
    const objects = yield* this.#built(object, source);
    if ("ready" in objects) return objects;
    const owner = {
      [`${KUSTOMIZATION.group}/name`]: object.metadata.name,
      [`${KUSTOMIZATION.group}/namespace`]: object.metadata.namespace,
    };
    const entries: { id: string; v: string }[] = [];
    const unwell: string[] = [];
    for (const one of objects) {
      const def = resources.find(
        ({ apiVersion, kind }) => apiVersion === one.apiVersion && kind === one.kind,
      );
      const { namespace, name = "", labels } = one.metadata;
      const what = [one.kind, namespace ?? [], name].flat().join("/");
      if (def === undefined)
        return failure("ReconciliationFailed", `${what}: no matches for kind "${one.kind}"`);
      if (def.namespaced && namespace === undefined)
        return failure("ReconciliationFailed", `${what} namespace not specified`);
      const body = { ...one, metadata: { ...one.metadata, labels: { ...labels, ...owner } } };
      const live = yield* this.#client.patch(def, namespace, name, {
        type: "apply",
        manager: "kustomize-controller",
        body,
      });
      if (!live.ok) return failure("ReconciliationFailed", `${what} dry-run failed: ${live.error.message}`);
      entries.push({ id: idOf(def, one), v: def.version });
      if (healthOf(def.kind, live.value) !== "Healthy") unwell.push(`${what} status: 'InProgress'`);
    }
    yield* this.prune(
      object,
      entries.map(({ id }) => id),
    );
    const revision = textAt(source, "status.artifact.revision", "");
    const status = { inventory: { entries }, lastAttemptedRevision: revision };
    if (unwell.length === 0 || at(object.spec, "wait") !== true) {
      const message = `Applied revision: ${revision}`;
      return {
        ready: "True",
        reason: "ReconciliationSucceeded",
        message,
        status: { ...status, lastAppliedRevision: revision },
      };
    }
    if (
      this.#call.process.now <
      since + durationAt(object, "timeout", durationAt(object, "interval", MINUTE))
    )
      return { ready: "Unknown", reason: "Progressing", message: "Reconciliation in progress", status };
    return {
      ...failure("HealthCheckFailed", `health check failed: timeout waiting for: [${unwell.join(", ")}]`),
      status,
    };
  }

  /** If `spec.prune` is set, deletes the Kustomization's objects other than `kept`. */
  *prune(object: Custom, kept: readonly string[] = []): Task {
    if (at(object.spec, "prune") !== true) return;
    for (const id of inventoryOf(object).filter((one) => !kept.includes(one))) {
      const [namespace, name = "", group, kind] = id.split("_");
      const def = resources.find((one) => one.group === group && one.kind === kind);
      if (def !== undefined) yield* this.#client.delete(def, namespace || undefined, name);
    }
  }

  *release(object: Custom): Task<FluxSyncResult> {
    const { spec, metadata } = object;
    const source = yield* this.#source(CHARTS, object, at(spec, "chart.spec.sourceRef"));
    if ("ready" in source) return source;
    const [last] = recordsIn(at(object, "status.conditions"));
    if (last?.["status"] === "True" && last["observedGeneration"] === metadata.generation)
      return { ready: "True", reason: textIn(last, "reason"), message: textIn(last, "message") };
    const [chart, version] = [textAt(spec, "chart.spec.chart", ""), textAt(spec, "chart.spec.version", "")];
    const url = textIn(source.spec, "url");
    const [name, namespace] = releaseOf(object);
    this.#call.files.write("/tmp/values.yaml", JSON.stringify(at(spec, "values") ?? {}));
    const said = yield* printed(this.#call, "/tmp", [
      ...[
        "helm",
        "upgrade",
        "--install",
        name,
        "--namespace",
        namespace,
        "--values",
        "values.yaml",
        "--wait",
      ],
      ...(url.startsWith("oci:") ? [`${url}/${chart}`] : [chart, "--repo", url]),
      ...(/^[\d.]+$/.test(version) ? ["--version", version] : []),
      ...(at(spec, "install.createNamespace") === true ? ["--create-namespace"] : []),
    ]);
    const verb = at(object, "status.lastAttemptedRevision") === undefined ? "Install" : "Upgrade";
    const head = `Helm ${verb.toLowerCase()}`;
    if (!said.ok)
      return failure(`${verb}Failed`, `${head} failed for release ${namespace}/${name}: ${said.error}`);
    const listed = yield* printed(this.#call, "/tmp", ["helm", "list", "--namespace", namespace]);
    const row =
      (listed.ok ? listed.value : "").split("\n").find((line) => line.split(/\s/)[0] === name) ?? "";
    const installed = row
      .split(/\s+/)
      .find((cell) => cell.startsWith(`${chart}-`) && /\d$/.test(cell) && cell !== name);
    const revision = installed?.slice(chart.length + 1) ?? "";
    const number = /^REVISION: (\d+)/m.exec(said.value)?.[1];
    const message = `${head} succeeded for release ${namespace}/${name}.v${number} with chart ${chart}@${revision}`;
    return {
      ready: "True",
      reason: `${verb}Succeeded`,
      message,
      status: { lastAttemptedRevision: revision },
    };
  }

  *uninstall(object: Custom): Task {
    const [name, namespace] = releaseOf(object);
    yield* printed(this.#call, "/tmp", ["helm", "uninstall", name, "--namespace", namespace]);
  }
}

function releaseOf({ spec, metadata }: Custom): readonly [name: string, namespace: string] {
  const target = textIn(spec, "targetNamespace");
  const name = textAt(spec, "releaseName", target === "" ? metadata.name : `${target}-${metadata.name}`);
  return [name, target || (metadata.namespace ?? "")];
}

/** Starts the controller that corresponds to the container's image. */
export function fluxController(client: RestClient, call: Call): void {
  const flux = new Flux(client, call);
  const { image } = call.context.container;
  if (image.includes("helm-controller"))
    return startReconciler(client, call, {
      def: RELEASE,
      sync: (one) => flux.release(one),
      finalize: (one) => flux.uninstall(one),
    });
  if (image.includes("kustomize-controller"))
    return startReconciler(client, call, {
      def: KUSTOMIZATION,
      sync: (one, since) => flux.kustomize(one, since),
      finalize: (one) => flux.prune(one),
    });
  startReconciler(client, call, { def: CHARTS, sync: (one) => flux.charts(one) });
  return startReconciler(client, call, { def: GIT, sync: (one) => flux.git(one) });
}
