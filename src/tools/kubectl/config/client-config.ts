/**
 * A command's connection settings: server, credentials, namespace. Flags override the kubeconfig (client-go
 * `clientcmd/client_config.go`).
 */
import type { Destination } from "../../../kubernetes/api/requests/socks";
import type { ClientCertificate } from "../../../shared/http/http";
import type { ProgramIo } from "../../../machine/userland/io";
import { fail, Failure } from "../cli/failure";
import type { FlagValues } from "../cli/flags";
import { goQuote } from "../cli/quote";
import { identityOf } from "./credentials";
import { inCluster } from "./in-cluster";
import { logConfigFiles } from "../rest/verbose-log";
import {
  kubeconfigFiles,
  loadKubeconfig,
  parseTimeout,
  type ClusterEntry,
  type ContextEntry,
  type Kubeconfig,
  type UserEntry,
} from "./kubeconfig";
import { resolvePath } from "./paths";
import { proxyOf } from "./proxy";

export interface ClientConfig {
  /** Address as configured, e.g. `https://10.0.0.10:6443`. */
  readonly server: string;
  readonly proxy?: Destination | undefined;
  readonly identity: ClientCertificate | undefined;
  /** Whether to skip verification of the server's certificate. */
  readonly isInsecure: boolean;
  /** Headers that carry credentials and impersonation. */
  readonly headers: Readonly<Record<string, string>>;
  readonly namespace: string;
  /** Whether the namespace was set by a flag. */
  readonly isNamespaceExplicit: boolean;
  /** The request timeout in microseconds, or 0 for none. */
  readonly timeout: number;
  /** The log level for requests (`-v`). */
  readonly verbosity: number;
}

const DEFAULT_SERVER = "http://localhost:8080";

/** Returns `--context`, or the kubeconfig's current context. */
export function contextName(flags: FlagValues, file: Kubeconfig): string {
  return flags.string("context") || file.currentContext;
}

/** Merges the flags and the kubeconfig. @throws Failure if the configuration is invalid */
export function clientConfig(io: ProgramIo, flags: FlagValues): ClientConfig {
  const file = loadKubeconfig(io, flags.string("kubeconfig"));
  logConfigFiles(io, flags.int("v"), kubeconfigFiles(io, flags.string("kubeconfig")).files);
  const wrong: string[] = [];
  const requested = contextOf(flags, file, wrong);
  const cluster = clusterOf(flags, file, requested, wrong);
  const userName = userNameOf(flags, requested);
  const configuredUser = file.users.get(userName) ?? {};
  const configuredServer = flags.string("server") || cluster.server || "";
  const own = configuredServer === "" ? inCluster(io) : undefined;
  const context = requested.namespace === undefined ? (own?.context ?? requested) : requested;
  const user = withFlags(flags, own?.user ?? configuredUser);
  const identity = identityOf(io, userName, user, wrong);
  const server = configuredServer || own?.cluster.server || "";
  if (wrong.length > 0) throw new Failure({ type: "config", messages: wrong });
  const address = server === "" ? DEFAULT_SERVER : withScheme(server);
  return {
    server: address,
    proxy: proxyOf(io, address, cluster["proxy-url"]),
    identity,
    isInsecure: flags.bool("insecure-skip-tls-verify") || cluster["insecure-skip-tls-verify"] === true,
    headers: headersOf(io, flags, user),
    namespace: flags.string("namespace") || context.namespace || "default",
    isNamespaceExplicit: flags.string("namespace") !== "",
    timeout: parseTimeout(flags.string("request-timeout") || "0"),
    verbosity: flags.int("v"),
  };
}

function withScheme(server: string): string {
  return server.includes("://") ? server : `http://${server}`;
}

function contextOf(flags: FlagValues, file: Kubeconfig, wrong: string[]): ContextEntry {
  const name = contextName(flags, file);
  const context = file.contexts.get(name);
  if (context === undefined && name !== "")
    wrong.push(`context was not found for specified context: ${name}`);
  return context ?? {};
}

/** A cluster named by `--cluster` must exist. A missing cluster in a context is treated as unset. */
function clusterOf(
  flags: FlagValues,
  file: Kubeconfig,
  context: ContextEntry,
  wrong: string[],
): ClusterEntry {
  const requested = flags.string("cluster");
  const cluster = file.clusters.get(requested || context.cluster || "");
  if (requested !== "" && cluster === undefined && flags.string("server") === "") {
    wrong.push(`no server found for cluster ${goQuote(requested)}`);
  }
  return cluster ?? {};
}

function userNameOf(flags: FlagValues, context: ContextEntry): string {
  // Commands that take RBAC subjects shadow the global --user flag.
  const isGlobal = flags.known.some(({ name, type }) => name === "user" && type === "string");
  const requested = isGlobal ? flags.string("user") : "";
  return requested || context.user || "";
}

/** A credential file flag overrides both the file path and the inline data in the kubeconfig. */
function withFlags(flags: FlagValues, user: UserEntry): UserEntry {
  const override = (name: string): UserEntry =>
    flags.string(name) === "" ? {} : { [name]: flags.string(name), [`${name}-data`]: "" };
  return { ...user, ...override("client-certificate"), ...override("client-key") };
}

function headersOf(io: ProgramIo, flags: FlagValues, user: UserEntry): Record<string, string> {
  const headers: Record<string, string> = {};
  const token = flags.string("token") || user.token || tokenInFile(io, user.tokenFile);
  if (token !== "") headers["authorization"] = `Bearer ${token}`;
  const as = flags.string("as") || user.as || "";
  if (as !== "") headers["impersonate-user"] = as;
  const groups = flags.strings("as-group");
  if (groups.length > 0) headers["impersonate-group"] = groups.join(",");
  if (flags.string("as-uid") !== "") headers["impersonate-uid"] = flags.string("as-uid");
  return headers;
}

function tokenInFile(io: ProgramIo, path = ""): string {
  if (path === "") return "";
  const text = io.files.read(resolvePath(io, path));
  if (text === undefined) throw fail(`open ${path}: no such file or directory`);
  return text.trim();
}
