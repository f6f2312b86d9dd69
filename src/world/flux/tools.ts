/** The flux CLI: installs the controllers, creates their objects and reports their status. */
import { formatTime } from "../kit/api";
import { MINUTE, SECOND, type Task } from "../kit/kernel";
import { archiveAtGitHub, type Release } from "../kit/releases";
import { at, readJson, recordsIn, textIn, tryGoFlags, type GoFlags } from "../kit/shared";
import { inColumns, programs, quotedForShell, readNamed, type ShellIo, type Tool } from "../kit/shell";
import { KINDS, type Kind } from "./kinds";

const FLAGS = `namespace,n= url= branch= tag= interval= source= path= target-namespace= retry-interval=
  health-check-timeout= chart= chart-version= values= prune wait export all-namespaces,A watch,w pre version,v
  silent,s create-target-namespace with-source`;

const VERSION = "2.7.5";
const MANIFEST = "https://github.com/fluxcd/flux2/releases/latest/download/install.yaml";
const HOME = "flux-system";
const TIMEOUT = 5 * MINUTE;
const HERE =
  "Here: flux check, install, uninstall; create, get, reconcile, suspend, resume and delete, " +
  "each of source git, source helm, kustomization and helmrelease";

type Found = Readonly<Record<string, unknown>>;

/** An object specified on the command line. */
interface Named {
  readonly io: ShellIo;
  readonly of: Kind;
  readonly name: string;
  readonly namespace: string;
}

const logLines = (io: ShellIo, ...lines: readonly string[]): void => io.err(`${lines.join("\n")}\n`);

function failed(io: ShellIo, why: string): number {
  logLines(io, `✗ ${why}`);
  return 1;
}

const line = (words: readonly string[]): string => `kubectl ${words.map(quotedForShell).join(" ")}`;
const resourceOf = ({ kind, apiVersion }: Kind): string =>
  `${kind.toLowerCase()}.${apiVersion.split("/")[0]}`;
const readyOf = (object: unknown): Found | undefined =>
  recordsIn(at(object, "status.conditions")).find(({ type }) => type === "Ready");

function* json(io: ShellIo, ...words: readonly string[]): Task<unknown> {
  return readJson(yield* io.output(`${line([...words, "-o", "json"])} 2>/dev/null`));
}

const read = ({ io, of, name, namespace }: Named): Task<unknown> =>
  json(io, "get", resourceOf(of), name, "-n", namespace);

const change = ({ io, of, name, namespace }: Named, patch: object): Task<number> =>
  io.runLine(
    `${line(["patch", resourceOf(of), name, "-n", namespace, "--type=merge", "-p", JSON.stringify(patch)])} >/dev/null`,
  );

/** Waits until the object's current version is reconciled. Prints `done` on success. */
function* settled(named: Named, done: readonly string[] = []): Task<number> {
  const { io, of } = named;
  logLines(io, `◎ waiting for ${of.kind} reconciliation`);
  for (const end = io.process.now + TIMEOUT; io.process.now < end; yield 2 * SECOND) {
    const object = yield* read(named);
    const ready = readyOf(object);
    const asked = textIn(at(object, "metadata.annotations"), "reconcile.fluxcd.io/requestedAt");
    const isSeen =
      at(object, "status.observedGeneration") === at(object, "metadata.generation") &&
      textIn(at(object, "status"), "lastHandledReconcileAt") === asked;
    if (!isSeen || ready === undefined || ready["status"] === "Unknown") continue;
    if (ready["status"] === "False") return failed(io, textIn(ready, "message"));
    const [path, verb] = of.revision;
    logLines(io, ...done, `✔ ${verb} revision ${String(at(object, path))}`);
    return 0;
  }
  return failed(io, "context deadline exceeded");
}

function* create(named: Named, given: GoFlags): Task<number> {
  const { io, of, name, namespace } = named;
  const { yaml } = programs.get();
  const file = given.value("values");
  const text = file === undefined ? "" : readNamed(io, file);
  if (text === undefined) return 1;
  const values = yaml.read(text);
  if (!values.ok) return failed(io, `unmarshaling values from ${file} failed: ${values.error}`);
  const spec = of.spec(given, values.value ?? undefined);
  if (typeof spec === "string") return failed(io, spec);
  const stdin = JSON.stringify({
    apiVersion: of.apiVersion,
    kind: of.kind,
    metadata: { name, namespace },
    spec,
  });
  if (given.has("export")) {
    io.out(`---\n${yaml.write(readJson(stdin))}`);
    return 0;
  }
  const called = of.kind.endsWith("Repository") ? `${of.kind} source` : of.kind;
  logLines(io, `✚ generating ${called}`, `► applying ${called}`);
  const isNew = (yield* read(named)) === undefined;
  const apply = "kubectl apply --server-side --force-conflicts --field-manager=flux -f - >/dev/null";
  if ((yield* io.run(["sh", "-c", apply], { stdin })) !== 0) return 1;
  logLines(io, `✔ ${called} ${isNew ? "created" : "updated"}`);
  return yield* settled(named, [`✔ ${of.kind} ${name} is ready`]);
}

function* rowsOf(io: ShellIo, of: Kind, where: readonly string[], withKind: boolean): Task<string[][]> {
  const short = (text: string): string => text.replaceAll(/(sha\d+:\w{8})\w+/g, "$1");
  return recordsIn(at(yield* json(io, "get", resourceOf(of), ...where), "items")).map((one) => [
    ...(where.includes("-A") ? [textIn(one["metadata"], "namespace")] : []),
    `${withKind ? `${of.kind.toLowerCase()}/` : ""}${textIn(one["metadata"], "name")}`,
    short([at(one, of.revision[0])].join()),
    at(one, "spec.suspend") === true ? "True" : "False",
    textIn(readyOf(one), "status") || "False",
    short(textIn(readyOf(one), "message") || "waiting to be reconciled"),
  ]);
}

function* get(io: ShellIo, kinds: readonly Kind[], name: string, given: GoFlags): Task<number> {
  const namespace = given.value("namespace") ?? HOME;
  const where = [
    ...(given.has("all-namespaces") ? ["-A"] : ["-n", namespace]),
    ...(name === "" ? [] : [`--field-selector=metadata.name=${name}`]),
  ];
  const head = [
    ...(given.has("all-namespaces") ? ["NAMESPACE"] : []),
    "NAME",
    "REVISION",
    "SUSPENDED",
    "READY",
    "MESSAGE",
  ];
  for (let shown = ""; ; yield 2 * SECOND) {
    const tables: string[] = [];
    for (const of of kinds) {
      const rows = yield* rowsOf(io, of, where, kinds.length > 1);
      if (rows.length > 0) tables.push(inColumns([head, ...rows], 2));
    }
    if (tables.join("\n") !== shown) io.out((shown = tables.join("\n")));
    if (given.has("watch")) continue;
    return shown !== "" || kinds.length > 1
      ? 0
      : failed(io, `no ${kinds[0]?.kind} objects found in "${namespace}" namespace`);
  }
}

/** Prints each controller's availability. */
function* controllers(io: ShellIo): Task<boolean> {
  const all = recordsIn(at(yield* json(io, "get", "deployments", "-n", HOME), "items"));
  let isWell = all.length > 0;
  if (!isWell) failed(io, `no controllers found in the '${HOME}' namespace`);
  for (const name of all.map(({ metadata }) => textIn(metadata, "name"))) {
    const wait = line([
      "wait",
      "--for=condition=Available",
      `deployment/${name}`,
      "-n",
      HOME,
      "--timeout=5m",
    ]);
    const isReady = (yield* io.runLine(`${wait} >/dev/null 2>&1`)) === 0;
    logLines(io, isReady ? `✔ ${name}: deployment ready` : `✗ ${name}: deployment not ready`);
    isWell &&= isReady;
  }
  return isWell;
}

function* check(io: ShellIo, isBefore: boolean): Task<number> {
  logLines(io, "► checking prerequisites");
  const version = textIn(at(yield* json(io, "version"), "serverVersion"), "gitVersion");
  if (version === "") return failed(io, "Kubernetes API call failed");
  logLines(
    io,
    `✔ Kubernetes ${version.slice(1)} >=1.32.0-0`,
    isBefore ? "✔ prerequisites checks passed" : "► checking controllers",
  );
  if (isBefore) return 0;
  if (!(yield* controllers(io))) return failed(io, "check failed");
  logLines(io, "✔ all checks passed");
  return 0;
}

function* install(io: ShellIo, isExport: boolean): Task<number> {
  if (isExport) return yield* io.run(["curl", "-sL", MANIFEST]);
  logLines(
    io,
    "✚ generating manifests",
    "✔ manifests build completed",
    `► installing components in ${HOME} namespace`,
  );
  if ((yield* io.runLine(`kubectl apply -f ${MANIFEST} >&2`)) !== 0) return 1;
  logLines(io, "◎ verifying installation");
  if (!(yield* controllers(io))) return failed(io, "install failed");
  logLines(io, "✔ install finished");
  return 0;
}

/** Applied objects are not pruned, because the controllers are deleted before they can process finalizers. */
function* uninstall(io: ShellIo): Task<number> {
  logLines(io, `► deleting components in ${HOME} namespace`);
  if (
    (yield* io.runLine(`kubectl delete deployments --all -n ${HOME} --cascade=foreground >/dev/null`)) !== 0
  )
    return 1;
  logLines(io, "► deleting toolkit.fluxcd.io finalizers in all namespaces");
  for (const of of KINDS)
    for (const [namespace = "", name = ""] of yield* rowsOf(io, of, ["-A"], false))
      yield* change({ io, of, name, namespace }, { metadata: { finalizers: null } });
  logLines(io, "► deleting toolkit.fluxcd.io custom resource definitions");
  const code = yield* io.runLine(`kubectl delete --ignore-not-found -f ${MANIFEST} >/dev/null`);
  if (code === 0) logLines(io, "✔ uninstall finished");
  return code;
}

function* onObject(verb: string, named: Named): Task<number> {
  const { io, of, name, namespace } = named;
  const object = yield* read(named);
  if (object === undefined) return failed(io, `${resourceOf(of)} "${name}" not found`);
  const where = `${name} in ${namespace} namespace`;
  if (verb === "reconcile") {
    if (at(object, "spec.suspend") === true) return failed(io, "resource is suspended");
    logLines(io, `► annotating ${of.kind} ${where}`);
    const annotations = { "reconcile.fluxcd.io/requestedAt": formatTime(io.process.wallTime) };
    if ((yield* change(named, { metadata: { annotations } })) !== 0) return 1;
    logLines(io, `✔ ${of.kind} annotated`);
    return yield* settled(named);
  }
  const stem = verb.replace(/e$/, "");
  logLines(io, `► ${stem}ing ${of.words} ${where}`);
  const remove = `${line(["delete", resourceOf(of), name, "-n", namespace, "--wait=false"])} >/dev/null`;
  if (
    (yield* verb === "delete"
      ? io.runLine(remove)
      : change(named, { spec: { suspend: verb === "suspend" } })) !== 0
  )
    return 1;
  logLines(io, `✔ ${of.words} ${stem}ed`);
  return verb === "resume" ? yield* settled(named, [`✔ ${of.kind} ${name} reconciliation completed`]) : 0;
}

export function* flux(io: ShellIo): Task<number> {
  if (io.args[0] === "bootstrap")
    return failed(
      io,
      "nobody can write to the simulated GitHub: `flux install` brings the same controllers, and\n" +
        "`flux create …` without --export gives them their objects",
    );
  const given = tryGoFlags(io.args, FLAGS);
  if (given.problem !== undefined) return failed(io, `${given.problem}\n${HERE}`);
  const [verb = "", ...rest] = given.rest;
  if (given.has("version") || verb === "version") {
    io.out(verb === "" ? `flux version ${VERSION}\n` : `flux: v${VERSION}\n`);
    return 0;
  }
  if (verb === "check") return yield* check(io, given.has("pre"));
  if (verb === "install") return yield* install(io, given.has("export"));
  if ((verb === "delete" || verb === "uninstall") && !given.has("silent")) {
    io.out(`Are you sure you want to ${verb} ${rest.length > 0 ? "this" : "Flux"}? [y/N] `);
    if ((yield* io.input.line())?.trim().toLowerCase() !== "y") return failed(io, "aborting");
  }
  if (verb === "uninstall") return yield* uninstall(io);
  const words = rest.join(" ");
  if (verb === "get" && /^(?:sources )?all$/.test(words))
    return yield* get(io, words === "all" ? KINDS : KINDS.slice(0, 2), "", given);
  const of = KINDS.find(({ typed }) => typed.test(words));
  if (of === undefined || !/^(?:get|create|reconcile|suspend|resume|delete)$/.test(verb))
    return failed(io, HERE);
  const name = words.replace(of.typed, "").trim();
  if (verb === "get") return yield* get(io, [of], name, given);
  if (name === "") return failed(io, "name is required");
  const named = { io, of, name, namespace: given.value("namespace") ?? HOME };
  return yield* verb === "create" ? create(named, given) : onObject(verb, named);
}

export const TOOLS: Readonly<Record<string, Tool>> = { flux: { run: flux } };

export const RELEASES: readonly Release[] = [archiveAtGitHub("flux")];
