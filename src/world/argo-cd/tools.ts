/** The argocd CLI. Accesses Applications directly instead of through Argo CD's server. */
import { decodeBase64 } from "../kit/api";
import type { Task } from "../kit/kernel";
import { binaryAtGitHub, type Release } from "../kit/releases";
import {
  at,
  goFlags,
  isRecord,
  KUBECONFIG_FLAGS,
  readJson,
  recordsIn,
  textIn,
  type GoFlags,
} from "../kit/shared";
import { inColumns, reportToolError, type ShellIo, type Tool } from "../kit/shell";
import { refusal, SECRET, withPassword } from "./admin-password";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `account= allow-empty annotation= annotations= app-namespace,N= apply-out-of-sync-only argocd-context=
  assumeYes async auth-token= auto-prune aws-cluster-name= aws-profile= aws-role-arn= callback= cascade client
  client-crt-key= client-crt= cluster,c= cluster-endpoint= cluster-resources config-management-plugin= config=
  controller-name= core current-password= degraded delete dest-name= dest-namespace= dest-server=
  directory-disable-extension-filter directory-exclude= directory-include= directory-recurse dry-run dry-source-path=
  dry-source-repo= dry-source-revision= env= exec-command-api-version= exec-command-args= exec-command-env=
  exec-command-install-hint= exec-command= file,f= force grpc-web grpc-web-root-path= hard-refresh header,H= health
  helm-api-versions= helm-chart= helm-kube-version= helm-namespace= helm-pass-credentials helm-set-file=
  helm-set-string= helm-set= helm-skip-crds helm-skip-schema-validation helm-skip-tests helm-version= http-retry-max=
  hydrate-to-branch= hydrated ignore-missing-components ignore-missing-value-files
  ignore-normalizer-jq-execution-timeout= in-cluster info= insecure jsonnet-ext-var-code= jsonnet-ext-var-str=
  jsonnet-libs= jsonnet-tla-code= jsonnet-tla-str= kube-context= kustomize-api-versions= kustomize-common-annotation=
  kustomize-common-label= kustomize-force-common-annotation kustomize-force-common-label kustomize-image=
  kustomize-kube-version= kustomize-label-include-templates kustomize-label-without-selector kustomize-namespace=
  kustomize-replica= kustomize-version= label,l= local-repo-root= local= logformat= loglevel= name= nameprefix=
  namesuffix= new-password= operation output,o= parameter,p= path,P= plaintext plugin-env= port-forward
  port-forward-namespace= preview-changes project= prompts-enabled propagation-policy= prune redis-compress=
  redis-haproxy-name= redis-name= ref= refresh release-name= replace repo,r= repo-server-name= resource=
  retry-backoff-duration= retry-backoff-factor= retry-backoff-max-duration= retry-limit= retry-refresh
  revision-history-limit= revision= revisions= selector= self-heal server-crt= server-name= server-proxy-url=
  server-side server-side-diff-concurrency= server-side-diff-max-batch-kb= service-account= set-finalizer shard=
  short show-operation show-params skip-test-tls source-name= source-names= source-position= source-positions= sso
  sso-launch-browser sso-port= strategy= suspended sync sync-option= sync-policy= sync-retry-backoff-duration=
  sync-retry-backoff-factor= sync-retry-backoff-max-duration= sync-retry-limit= sync-retry-refresh
  sync-source-branch= sync-source-path= system-namespace= tag-prefix= timeout= upsert validate values-literal-file=
  values= wait yes,y ${KUBECONFIG_FLAGS}`;

const HOME = "argocd";
const wordAt = (value: unknown, path: string): string => {
  const found = at(value, path);
  return typeof found === "string" ? found : "";
};

/** Helm settings from `--helm-set replicaCount=2 --values values-production.yaml`. */
function helmOf(flags: GoFlags): object {
  const listed = (...names: readonly string[]): readonly string[] =>
    names.flatMap((name) => flags.all(name)).flatMap((list) => list.split(","));
  const parameters = listed("helm-set", "parameter").map((pair) => {
    const [name = "", ...value] = pair.split("=");
    return { name, value: value.join("=") };
  });
  const valueFiles = listed("values");
  const releaseName = flags.value("release-name");
  const helm = {
    ...(parameters.length > 0 && { parameters }),
    ...(valueFiles.length > 0 && { valueFiles }),
    ...(releaseName !== undefined && { releaseName }),
  };
  return Object.keys(helm).length === 0 ? {} : { helm };
}

function* applicationsIn(io: ShellIo): Task<readonly Readonly<Record<string, unknown>>[]> {
  const found = readJson(
    yield* io.output(`kubectl get applications.argoproj.io -n ${HOME} -o json 2>/dev/null`),
  );
  return recordsIn(at(found, "items"));
}

/** Prints an RPC error and returns the exit code. */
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

/** Changes an Application with kubectl, discarding its output. */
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

/** Polls an Application until `isDone` returns true. */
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

type Command = (io: ShellIo, flags: GoFlags) => Task<number>;

const APP: Readonly<Record<string, Command>> = {
  *create(io, flags) {
    const [name = ""] = flags.rest;
    if (name === "" || !flags.has("repo") || !(flags.has("path") || flags.has("helm-chart")))
      return reportToolError(
        io,
        `Here: argocd app create NAME --repo URL --path FOLDER --dest-server URL --dest-namespace NAMESPACE`,
      );
    const automated =
      flags.value("sync-policy")?.startsWith("auto") === true
        ? { automated: { prune: flags.has("auto-prune"), selfHeal: flags.has("self-heal") } }
        : {};
    const syncOptions = flags.has("sync-option") ? { syncOptions: [flags.value("sync-option")] } : {};
    const body = {
      apiVersion: "argoproj.io/v1alpha1",
      kind: "Application",
      metadata: { name, namespace: HOME },
      spec: {
        project: flags.value("project") ?? "default",
        source: {
          repoURL: flags.value("repo"),
          ...(flags.has("helm-chart") ? { chart: flags.value("helm-chart") } : { path: flags.value("path") }),
          targetRevision: flags.value("revision") ?? "",
          ...helmOf(flags),
        },
        destination: {
          server: flags.value("dest-server") ?? "https://kubernetes.default.svc",
          namespace: flags.value("dest-namespace") ?? "default",
        },
        syncPolicy: { ...automated, ...syncOptions },
      },
    };
    const code = yield* io.run(["sh", "-c", "kubectl apply -f - > /dev/null"], {
      stdin: JSON.stringify(body),
    });
    if (code !== 0) return code;
    // The real controller reacts immediately, but the simulated one polls every few seconds.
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
  *sync(io, flags) {
    const [name = ""] = flags.rest;
    const app = yield* application(io, name);
    if (app === undefined) return 20;
    const trouble = recordsIn(at(app, "status.conditions")).find(({ type }) => type === "ComparisonError");
    if (trouble !== undefined) return fatal(io, "FailedPrecondition", textIn(trouble, "message"));
    if (flags.has("dry-run")) {
      show(io, app);
      return 0;
    }
    const before = textIn(at(app, "status.operationState"), "startedAt");
    const code = yield* patch(io, name, { operation: { sync: { prune: flags.has("prune") } } });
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
  *set(io, flags) {
    const [name = ""] = flags.rest;
    const policy = flags.value("sync-policy");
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
      ...(flags.has("path") && { path: flags.value("path") }),
      ...(flags.has("revision") && { targetRevision: flags.value("revision") }),
      ...helmOf(flags),
    };
    return yield* patch(io, name, { spec: { ...automated, source } });
  },
  *delete(io, flags) {
    const [name = ""] = flags.rest;
    const finalizers = flags.value("cascade") === "false" ? [] : ["resources-finalizer.argocd.argoproj.io"];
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

const COMMANDS: Readonly<Record<string, Command>> = {
  *app(io, flags) {
    const [verb = "", ...rest] = flags.rest;
    const command = Object.hasOwn(APP, verb) ? APP[verb] : undefined;
    if (command === undefined) return reportToolError(io, `Here: argocd app ${Object.keys(APP).join(", ")}`);
    return yield* command(io, { ...flags, rest });
  },
  *admin(io, flags) {
    const password = decodeBase64(yield* io.output(secret)) ?? "";
    if (flags.rest[0] !== "initial-password" || password === "")
      return reportToolError(io, "Here: argocd admin initial-password -n argocd");
    io.out(
      `${password}\n\n This password must be only used for first time login. We strongly recommend you update the ` +
        "password using `argocd account update-password`.\n",
    );
    return 0;
  },
  *login(io, flags) {
    const [server = "kubernetes"] = flags.rest;
    if (!flags.has("core")) {
      const user = flags.value("username") ?? (yield* typed(io, "Username"));
      const password = flags.value("password") ?? (yield* typed(io, "Password"));
      const why = refusal(yield* kept(io), user, password);
      if (why !== undefined) return fatal(io, "Unauthenticated", why);
    }
    io.out(`'admin:login' logged in successfully\nContext '${server}' updated\n`);
    return 0;
  },
  *account(io, flags) {
    if (flags.rest[0] !== "update-password" || (flags.value("account") ?? "admin") !== "admin")
      return reportToolError(io, "Here: argocd account update-password, for admin");
    const old =
      flags.value("current-password") ??
      (yield* typed(io, "*** Enter password of currently logged in user (admin)"));
    const next = flags.value("new-password") ?? (yield* typed(io, "*** Enter new password for user admin"));
    if (!flags.has("new-password") && next !== (yield* typed(io, "*** Confirm new password for user admin")))
      return io.printError("Passwords do not match", 20);
    if (refusal(yield* kept(io), "admin", old) !== undefined)
      return fatal(io, "InvalidArgument", "current password does not match");
    if (!/^.{8,32}$/.test(next))
      return fatal(io, "Unknown", "new password does not match the following expression: ^.{8,32}$");
    const body = JSON.stringify(withPassword(next));
    const code = yield* io.runLine(`kubectl patch secret ${SECRET} -n ${HOME} -p '${body}' > /dev/null`);
    if (code === 0) io.out("Password updated\n");
    return code;
  },
  *cluster(io, flags) {
    if (flags.rest[0] !== "list") io.out("Here: this cluster is known as https://kubernetes.default.svc\n");
    io.out(
      table([
        ["SERVER", "NAME", "STATUS"],
        ["https://kubernetes.default.svc", "in-cluster", "Successful"],
      ]),
    );
    return 0;
  },
  *version(io) {
    io.out("argocd: v3.2.1\n");
    return 0;
  },
};

export function* argocd(io: ShellIo): Task<number> {
  const flags = goFlags(io.args, FLAGS);
  const [verb = "", ...rest] = flags.rest;
  const command = Object.hasOwn(COMMANDS, verb) ? COMMANDS[verb] : undefined;
  if (command === undefined) return reportToolError(io, `Here: argocd ${Object.keys(COMMANDS).join(", ")}`);
  return yield* command(io, { ...flags, rest });
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  argocd: { run: argocd, on: ["workstation"], help: ["app list", "shows and syncs Argo CD's applications"] },
};

export const RELEASES: readonly Release[] = [binaryAtGitHub("argocd")];
