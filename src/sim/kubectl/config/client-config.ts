/**
 * A command's connection settings: server, credentials, namespace. Flags override the kubeconfig (client-go
 * `clientcmd/client_config.go`).
 */
import type { Destination } from "../../api/requests/socks";
import type { ClientCertificate } from "../../api/requests/http";
import type { ProgramIo } from "../../userland/io";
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
  /** The server's certificate is not checked. */
  readonly isInsecure: boolean;
  /** Headers that carry credentials and impersonation. */
  readonly headers: Readonly<Record<string, string>>;
  readonly namespace: string;
  /** Whether the namespace was set by a flag. */
  readonly namespaceGiven: boolean;
  /** Limit of each request in microseconds; 0 for none. */
  readonly timeout: number;
  /** The log level for requests (`-v`). */
  readonly verbosity: number;
}

const DEFAULT_SERVER = "http://localhost:8080";

/** The context that the flags or the file choose. */
export function contextName(flags: FlagValues, file: Kubeconfig): string {
  return flags.string("context") || file.currentContext;
}

/**
 * Puts flags and kubeconfig together.
 *
 * @throws Failure when the configuration contradicts itself
 */
export function clientConfig(io: ProgramIo, flags: FlagValues): ClientConfig {
  const file = loadKubeconfig(io, flags.string("kubeconfig"));
  logConfigFiles(io, flags.int("v"), kubeconfigFiles(io, flags.string("kubeconfig")).files);
  const wrong: string[] = [];
  const asked = contextOf(flags, file, wrong);
  const cluster = clusterOf(flags, file, asked, wrong);
  const userName = userNameOf(flags, asked);
  const told = file.users.get(userName) ?? {};
  const given = flags.string("server") || cluster.server || "";
  const own = given === "" ? inCluster(io) : undefined;
  const context = asked.namespace === undefined ? (own?.context ?? asked) : asked;
  const user = withFlags(flags, own?.user ?? told);
  const identity = identityOf(io, userName, user, wrong);
  const server = given || own?.cluster.server || "";
  if (wrong.length > 0) throw new Failure({ type: "config", messages: wrong });
  const address = server === "" ? DEFAULT_SERVER : withScheme(server);
  return {
    server: address,
    proxy: proxyOf(io, address, cluster["proxy-url"]),
    identity,
    isInsecure: flags.bool("insecure-skip-tls-verify") || cluster["insecure-skip-tls-verify"] === true,
    headers: headersOf(io, flags, user),
    namespace: flags.string("namespace") || context.namespace || "default",
    namespaceGiven: flags.string("namespace") !== "",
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

/** A cluster that the flag names has to exist; one that a context names and is not there counts as none. */
function clusterOf(
  flags: FlagValues,
  file: Kubeconfig,
  context: ContextEntry,
  wrong: string[],
): ClusterEntry {
  const asked = flags.string("cluster");
  const cluster = file.clusters.get(asked || context.cluster || "");
  if (asked !== "" && cluster === undefined && flags.string("server") === "") {
    wrong.push(`no server found for cluster ${goQuote(asked)}`);
  }
  return cluster ?? {};
}

function userNameOf(flags: FlagValues, context: ContextEntry): string {
  // Commands that take users as subjects have a flag of that name themselves.
  const isGlobal = flags.known.some(({ name, type }) => name === "user" && type === "string");
  const asked = isGlobal ? flags.string("user") : "";
  return asked || context.user || "";
}

/** A file that a flag names takes the place of what the kubeconfig has for it, be that a file or data. */
function withFlags(flags: FlagValues, user: UserEntry): UserEntry {
  const given = (name: string): UserEntry =>
    flags.string(name) === "" ? {} : { [name]: flags.string(name), [`${name}-data`]: "" };
  return { ...user, ...given("client-certificate"), ...given("client-key") };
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
