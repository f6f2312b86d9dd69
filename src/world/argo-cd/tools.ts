/** argocd, which speaks with Argo CD's server; here it reads and writes the Applications itself. */
import { readJson } from "../../shared/read-json";
import { at, isRecord, recordsIn, textIn } from "../../shared/record";
import { decodeBase64 } from "../kit/api";
import type { Task } from "../kit/kernel";
import { binaryAtGitHub, type Release } from "../kit/releases";
import { inColumns, misused, type ShellIo, type ShellProgram, type Tool } from "../kit/shell";
import { refusal, SECRET, withPassword } from "./admin-password";

const HOME = "argocd";
const wordAt = (value: unknown, path: string): string => {
  const found = at(value, path);
  return typeof found === "string" ? found : "";
};

interface Words {
  readonly flags: ReadonlyMap<string, string>;
  readonly rest: readonly string[];
}

const SWITCHES = new Set([
  "insecure",
  "core",
  "plaintext",
  "grpc-web",
  "yes",
  "y",
  "cascade",
  "prune",
  "dry-run",
  "auto-prune",
  "self-heal",
  "upsert",
  "refresh",
  "hard-refresh",
  "skip-test-tls",
]);

/** What can be said several times. */
const LISTS = new Set(["helm-set", "parameter", "p", "values"]);

/** What Helm is to be told, from `--helm-set replicaCount=2 --values values-production.yaml`. */
function helmOf(flags: ReadonlyMap<string, string>): object {
  const listed = (...names: readonly string[]): readonly string[] =>
    names.flatMap((name) => flags.get(name)?.split(",") ?? []);
  const parameters = listed("helm-set", "parameter", "p").map((pair) => {
    const [name = "", ...value] = pair.split("=");
    return { name, value: value.join("=") };
  });
  const valueFiles = listed("values");
  const releaseName = flags.get("release-name");
  const helm = {
    ...(parameters.length > 0 && { parameters }),
    ...(valueFiles.length > 0 && { valueFiles }),
    ...(releaseName !== undefined && { releaseName }),
  };
  return Object.keys(helm).length === 0 ? {} : { helm };
}

/** `--repo URL` and `--repo=URL` alike. */
function wordsOf(args: readonly string[]): Words {
  const flags = new Map<string, string>();
  const rest: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const [, name, value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(args[i] ?? "") ?? [];
    if (name === undefined) rest.push(args[i] ?? "");
    else {
      const given = value ?? (SWITCHES.has(name) ? "true" : (args[++i] ?? ""));
      const before = LISTS.has(name) ? flags.get(name) : undefined;
      flags.set(name, before === undefined ? given : `${before},${given}`);
    }
  }
  return { flags, rest };
}

function* applicationsIn(io: ShellIo): Task<readonly Readonly<Record<string, unknown>>[]> {
  const found = readJson(
    yield* io.output(`kubectl get applications.argoproj.io -n ${HOME} -o json 2>/dev/null`),
  );
  return recordsIn(at(found, "items"));
}

/** Says what the server has refused; gives the exit code. */
function fatal(io: ShellIo, code: string, why: string): number {
  io.err(`${JSON.stringify({ level: "fatal", msg: `rpc error: code = ${code} desc = ${why}` })}\n`);
  return 20;
}

function* application(io: ShellIo, name: string): Task<Readonly<Record<string, unknown>> | undefined> {
  const all = yield* applicationsIn(io);
  const found = all.find((one) => textIn(one["metadata"], "name") === name.replace(/^.*\//, ""));
  if (found === undefined) fatal(io, "NotFound", `applications.argoproj.io "${name}" not found`);
  return found;
}

const table = (rows: readonly (readonly string[])[]): string => inColumns(rows, 2);

/** Has kubectl change an Application, and says nothing of it. */
const change = (io: ShellIo, verb: string, name: string, ...more: readonly string[]): Task<number> =>
  io.run([
    ...["sh", "-c", '"$@" > /dev/null', "sh"],
    ...["kubectl", verb, "applications.argoproj.io", name, "-n", HOME, ...more],
  ]);

const patch = (io: ShellIo, name: string, body: unknown): Task<number> =>
  change(io, "patch", name, "--type=merge", "-p", JSON.stringify(body));

function show(io: ShellIo, app: unknown): void {
  const text = (path: string): string => wordAt(app, path);
  const automated = at(app, "spec.syncPolicy.automated");
  const [status, revision] = [text("status.sync.status"), text("status.sync.revision").slice(0, 7)];
  const target = `${status === "Synced" ? "to" : "from"} ${text("spec.source.targetRevision")} (${revision})`;
  const rows: readonly (readonly [string, string])[] = [
    ["Name:", `${HOME}/${text("metadata.name")}`],
    ["Project:", text("spec.project")],
    ["Server:", text("spec.destination.server") || text("spec.destination.name")],
    ["Namespace:", text("spec.destination.namespace")],
    ["Source:", ""],
    ["- Repo:", text("spec.source.repoURL")],
    ["  Target:", text("spec.source.targetRevision")],
    ["  Path:", text("spec.source.path")],
    ["Sync Policy:", isRecord(automated) ? "Automated" : "Manual"],
    ["Sync Status:", revision === "" ? status : `${status} ${target}`],
    ["Health Status:", text("status.health.status")],
  ];
  for (const [name, value] of rows) io.out(`${name.padEnd(20)}${value}`.trimEnd() + "\n");
  for (const { type, message } of recordsIn(at(app, "status.conditions")))
    io.out(`\nCONDITION  MESSAGE\n${String(type)}  ${String(message)}\n`);
  const parts = recordsIn(at(app, "status.resources")).map((one) => [
    ...["group", "kind", "namespace", "name", "status"].map((key) => textIn(one, key)),
    textIn(one["health"], "status"),
  ]);
  if (parts.length > 0)
    io.out(`\n${table([["GROUP", "KIND", "NAMESPACE", "NAME", "STATUS", "HEALTH"], ...parts])}`);
}

/** Waits until an Application is as it is to be. */
function* settle(io: ShellIo, name: string, isDone: (app: unknown) => boolean): Task<number> {
  for (let turn = 0; turn < 100; turn++) {
    yield* io.runLine("sleep 3");
    const app = yield* application(io, name);
    if (app === undefined) return 20;
    if (!isDone(app)) continue;
    show(io, app);
    return at(app, "status.operationState.phase") === "Failed" ? 1 : 0;
  }
  return 20;
}

const APP: Readonly<Record<string, (io: ShellIo, words: Words) => Task<number>>> = {
  *create(io, { flags, rest }) {
    const [name = ""] = rest;
    if (name === "" || !flags.has("repo") || !(flags.has("path") || flags.has("helm-chart")))
      return misused(
        io,
        `Here: argocd app create NAME --repo URL --path FOLDER --dest-server URL --dest-namespace NAMESPACE`,
      );
    const automated =
      flags.get("sync-policy")?.startsWith("auto") === true
        ? { automated: { prune: flags.has("auto-prune"), selfHeal: flags.has("self-heal") } }
        : {};
    const syncOptions = flags.has("sync-option") ? { syncOptions: [flags.get("sync-option")] } : {};
    const body = {
      apiVersion: "argoproj.io/v1alpha1",
      kind: "Application",
      metadata: { name, namespace: HOME },
      spec: {
        project: flags.get("project") ?? "default",
        source: {
          repoURL: flags.get("repo"),
          ...(flags.has("helm-chart") ? { chart: flags.get("helm-chart") } : { path: flags.get("path") }),
          targetRevision: flags.get("revision") ?? "",
          ...helmOf(flags),
        },
        destination: {
          server: flags.get("dest-server") ?? "https://kubernetes.default.svc",
          namespace: flags.get("dest-namespace") ?? "default",
        },
        syncPolicy: { ...automated, ...syncOptions },
      },
    };
    const code = yield* io.run(["sh", "-c", "kubectl apply -f - > /dev/null"], {
      stdin: JSON.stringify(body),
    });
    if (code !== 0) return code;
    // The real controller hears of it at once; ours looks every few seconds.
    for (let turn = 0; turn < 5 && at(yield* application(io, name), "status.sync") === undefined; turn++)
      yield* io.runLine("sleep 1");
    io.out(`application '${name}' created\n`);
    return 0;
  },
  *list(io) {
    const all = yield* applicationsIn(io);
    const rows = all.map((app) => [
      `${HOME}/${textIn(app["metadata"], "name")}`,
      ...[
        "spec.destination.server",
        "spec.destination.namespace",
        "spec.project",
        "status.sync.status",
        "status.health.status",
      ].map((path) => wordAt(app, path)),
    ]);
    io.out(table([["NAME", "CLUSTER", "NAMESPACE", "PROJECT", "STATUS", "HEALTH"], ...rows]));
    return 0;
  },
  *get(io, { rest: [name = ""] }) {
    const app = yield* application(io, name);
    if (app !== undefined) show(io, app);
    return app === undefined ? 20 : 0;
  },
  *sync(io, { flags, rest: [name = ""] }) {
    const app = yield* application(io, name);
    if (app === undefined) return 20;
    const trouble = recordsIn(at(app, "status.conditions")).find(({ type }) => type === "ComparisonError");
    if (trouble !== undefined) return fatal(io, "FailedPrecondition", textIn(trouble, "message"));
    if (flags.get("dry-run") === "true") {
      show(io, app);
      return 0;
    }
    const before = textIn(at(app, "status.operationState"), "startedAt");
    const code = yield* patch(io, name, { operation: { sync: { prune: flags.get("prune") === "true" } } });
    if (code !== 0) return code;
    return yield* settle(
      io,
      name,
      (now) =>
        at(now, "operation") === undefined &&
        textIn(at(now, "status.operationState"), "startedAt") !== before,
    );
  },
  *wait(io, { rest: [name = ""] }) {
    return yield* settle(
      io,
      name,
      (app) => at(app, "status.health.status") === "Healthy" && at(app, "status.sync.status") === "Synced",
    );
  },
  *set(io, { flags, rest: [name = ""] }) {
    const policy = flags.get("sync-policy");
    const automated =
      policy === undefined
        ? {}
        : {
            syncPolicy: {
              automated:
                policy === "none"
                  ? null
                  : { prune: flags.has("auto-prune"), selfHeal: flags.has("self-heal") },
            },
          };
    const source = {
      ...(flags.has("path") && { path: flags.get("path") }),
      ...(flags.has("revision") && { targetRevision: flags.get("revision") }),
      ...helmOf(flags),
    };
    return yield* patch(io, name, { spec: { ...automated, source } });
  },
  *delete(io, { flags, rest: [name = ""] }) {
    const finalizers = flags.get("cascade") === "false" ? [] : ["resources-finalizer.argocd.argoproj.io"];
    yield* patch(io, name, { metadata: { finalizers } });
    const code = yield* change(io, "delete", name);
    if (code === 0) io.out(`application '${name}' deleted\n`);
    return code;
  },
};

const secret = `kubectl get secret argocd-initial-admin-secret -n ${HOME} -o jsonpath='{.data.password}' 2>/dev/null`;

function* kept(io: ShellIo): Task<unknown> {
  return readJson(yield* io.output(`kubectl get secret ${SECRET} -n ${HOME} -o json 2>/dev/null`));
}

function* typed(io: ShellIo, question: string): Task<string> {
  io.out(`${question}: `);
  return (yield* io.input.line()) ?? "";
}

const COMMANDS: Readonly<Record<string, ShellProgram>> = {
  *app(io) {
    const [verb = "", ...args] = io.args;
    const command = Object.hasOwn(APP, verb) ? APP[verb] : undefined;
    if (command === undefined) return misused(io, `Here: argocd app ${Object.keys(APP).join(", ")}`);
    return yield* command(io, wordsOf(args));
  },
  *admin(io) {
    const password = decodeBase64(yield* io.output(secret)) ?? "";
    if (io.args[0] !== "initial-password" || password === "")
      return misused(io, "Here: argocd admin initial-password -n argocd");
    io.out(
      `${password}\n\n This password must be only used for first time login. We strongly recommend you update the ` +
        "password using `argocd account update-password`.\n",
    );
    return 0;
  },
  *login(io) {
    const {
      flags,
      rest: [server = "kubernetes"],
    } = wordsOf(io.args);
    if (!flags.has("core")) {
      const user = flags.get("username") ?? (yield* typed(io, "Username"));
      const password = flags.get("password") ?? (yield* typed(io, "Password"));
      const why = refusal(yield* kept(io), user, password);
      if (why !== undefined) return fatal(io, "Unauthenticated", why);
    }
    io.out(`'admin:login' logged in successfully\nContext '${server}' updated\n`);
    return 0;
  },
  *account(io) {
    const { flags, rest } = wordsOf(io.args);
    if (rest[0] !== "update-password" || (flags.get("account") ?? "admin") !== "admin")
      return misused(io, "Here: argocd account update-password, for admin");
    const old =
      flags.get("current-password") ??
      (yield* typed(io, "*** Enter password of currently logged in user (admin)"));
    const next = flags.get("new-password") ?? (yield* typed(io, "*** Enter new password for user admin"));
    if (!flags.has("new-password") && next !== (yield* typed(io, "*** Confirm new password for user admin")))
      return io.complain("Passwords do not match", 20);
    if (refusal(yield* kept(io), "admin", old) !== undefined)
      return fatal(io, "InvalidArgument", "current password does not match");
    if (!/^.{8,32}$/.test(next))
      return fatal(io, "Unknown", "new password does not match the following expression: ^.{8,32}$");
    const body = JSON.stringify(withPassword(next));
    const code = yield* io.runLine(`kubectl patch secret ${SECRET} -n ${HOME} -p '${body}' > /dev/null`);
    if (code === 0) io.out("Password updated\n");
    return code;
  },
  *cluster(io) {
    yield* [];
    if (io.args[0] !== "list") io.out("Here: this cluster is known as https://kubernetes.default.svc\n");
    io.out(
      table([
        ["SERVER", "NAME", "STATUS"],
        ["https://kubernetes.default.svc", "in-cluster", "Successful"],
      ]),
    );
    return 0;
  },
  *version(io) {
    yield* [];
    io.out("argocd: v3.2.1\n");
    return 0;
  },
};

export function* argocd(io: ShellIo): Task<number> {
  const [verb = "", ...args] = io.args;
  const command = Object.hasOwn(COMMANDS, verb) ? COMMANDS[verb] : undefined;
  if (command === undefined) return misused(io, `Here: argocd ${Object.keys(COMMANDS).join(", ")}`);
  return yield* command({ ...io, args });
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  argocd: { run: argocd, on: ["workstation"], help: ["app list", "shows and syncs Argo CD's applications"] },
};

export const RELEASES: readonly Release[] = [binaryAtGitHub("argocd")];
