/** Standalone Envoy with a static configuration file: forwards each listener's requests to a cluster. */
import { plain } from "../kit/responses";
import { formatTime, readYaml } from "../kit/api";
import { certificateFrom, selfSigned } from "../kit/certificates";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { MS, type Process } from "../kit/kernel";
import {
  behave,
  MIB,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { at, isRecord, listIn, own, recordsIn, textIn } from "../kit/shared";

/** Recursively finds the first field with this name. */
function find(value: unknown, name: string): unknown {
  if (Array.isArray(value)) return listIn(value).reduce((found, one) => found ?? find(one, name), undefined);
  if (!isRecord(value)) return undefined;
  return own(value, name) ?? Object.values(value).reduce((found, one) => found ?? find(one, name), undefined);
}

function textAt(value: unknown, name: string): string {
  const found = find(value, name);
  return typeof found === "string" ? found : "";
}

interface Listener {
  readonly port: number;
  /** The certificate path, or empty if the listener does not use TLS. */
  readonly certificate: string;
  /** Path prefixes and their upstream addresses. */
  readonly routes: readonly { readonly prefix: string; readonly to: string }[];
}

interface Setup {
  readonly admin: number | undefined;
  /** Path of the admin access log. */
  readonly log: string;
  readonly listeners: readonly Listener[];
  /** The bind addresses of the listeners and the admin server. */
  readonly addresses: readonly string[];
}

const portIn = (value: unknown): number => Number(find(value, "port_value") ?? 0);

function addressIn(value: unknown): string {
  const address = find(value, "socket_address");
  return `${textIn(address, "address")}:${portIn(address)}`;
}

function setupOf(text: string): Setup {
  const read = readYaml(text);
  const config = read.ok ? read.value : undefined;
  const clusters = new Map(
    recordsIn(at(config, "static_resources.clusters")).map((one) => [
      textIn(one, "name"),
      addressIn(one["load_assignment"] ?? one["hosts"]),
    ]),
  );
  const listeners = recordsIn(at(config, "static_resources.listeners")).map((one) => {
    const routes = recordsIn(find(one["filter_chains"], "routes")).map((route) => ({
      prefix: textAt(route["match"], "prefix") || textAt(route["match"], "path") || "/",
      to: clusters.get(textAt(route["route"], "cluster")) ?? "",
    }));
    // Non-HTTP listeners have no routes and forward everything to one cluster.
    const all = { prefix: "/", to: clusters.get(textAt(one["filter_chains"], "cluster")) ?? "" };
    const chain = find(one["filter_chains"], "certificate_chain");
    return {
      port: portIn(one["address"]),
      certificate: textIn(chain, "filename"),
      routes: routes.length === 0 ? [all] : routes,
    };
  });
  const admin = at(config, "admin.address");
  const log = textAt(at(config, "admin"), "path");
  const addresses = [
    admin,
    ...recordsIn(at(config, "static_resources.listeners")).map((one) => one["address"]),
  ].map(addressIn);
  return { admin: admin === undefined ? undefined : portIn(admin), log, listeners, addresses };
}

/** Processes that were instructed to fail health checks. */
const failing = new WeakSet<Process>();

function adminPages({ path }: ProgramRequest, { process }: Call, version: string): ProgramResponse {
  if (path === "/")
    return plain(
      "/clusters: upstream cluster status\n/ready: print server state\n/stats: print server stats\n",
    );
  if (path === "/ready") return failing.has(process) ? plain("DRAINING\n", 503) : plain("LIVE\n");
  if (path === "/healthcheck/fail") failing.add(process);
  if (path === "/healthcheck/ok") failing.delete(process);
  if (path.startsWith("/healthcheck/")) return plain("OK\n");
  return path === "/server_info" ? plain(`{"version":"${version}","state":"LIVE"}\n`) : plain("");
}

/** Number of admin access log lines retained. */
const KEPT = 50;

const CONFIG = "/etc/envoy/envoy.yaml";

/** The path of the configuration file. */
export const configOf = ({ words }: Call): string =>
  flagOf(words, "c") ?? flagOf(words, "config-path") ?? CONFIG;

export const envoyByFile: Executable = function* (call: Call) {
  const { files } = call;
  const path = configOf(call);
  const text = files.read(path);
  if (text === undefined) {
    call.err(`error initializing configuration '${path}': unable to read file: ${path}\n`);
    return 1;
  }
  const { admin, log, listeners, addresses } = setupOf(text);
  const version = versionOf(call.context, "1.37.0");
  const handleRequest = (asked: ProgramRequest): ProgramResponse => {
    if (asked.port === admin) {
      const said = adminPages(asked, call, version);
      if (log !== "") {
        const agent = asked.headers["user-agent"] ?? "-";
        const line =
          `[${formatTime(call.process.wallTime)}] "${asked.method} ${asked.text} HTTP/1.1" ${said.status} - ` +
          `"${asked.ip}" "${agent}"`;
        const lines = (files.read(log) ?? "").split("\n").slice(0, -1);
        files.write(log, `${[...lines.slice(1 - KEPT), line].join("\n")}\n`);
      }
      return said;
    }
    const routes = listeners.find(({ port }) => port === asked.port)?.routes ?? [];
    const to = routes.find(({ prefix }) => asked.path.startsWith(prefix))?.to;
    if (to === undefined || to === "") return { status: 404, body: "" };
    const broken =
      "upstream connect error or disconnect/reset before headers. reset reason: connection failure";
    return {
      status: 200,
      body: "",
      passes: { url: `http://${to}${asked.text}` },
      otherwise: () => plain(broken, 503),
    };
  };
  const ports = [...listeners.map(({ port }) => port), ...(admin === undefined ? [] : [admin])];
  const certificate = (port: number): unknown => {
    const file = listeners.find((one) => one.port === port)?.certificate ?? "";
    if (file === "") return undefined;
    return (
      certificateFrom(files.read(file) ?? "") ?? selfSigned([["CN", "example.com"]], ["example.com"], file)
    );
  };
  const serving = {
    ports,
    addresses,
    latency: [300, 1 * MS],
    cpuPerRequest: 300,
    handleRequest,
    certificate,
  } as const;
  const logFormat = {
    start: () => [`[info][main] [source/server/server.cc:1020] starting main dispatch loop`],
  };
  return yield* behave(behaviorWith({ startup: 200 * MS, memoryBytes: 20 * MIB, serving, logFormat }), call);
};

/** An Envoy image, optionally with a built-in configuration. */
export const envoyWith = (names: string, files: Readonly<Record<string, string>>): Entry => ({
  names,
  tags: "*",
  base: [debian],
  size: 60 * MIB,
  tools: "debian",
  entrypoint: ["/docker-entrypoint.sh"],
  cmd: ["envoy", "-c", CONFIG],
  files,
  programs: {
    envoy: envoyByFile,
    "docker-entrypoint.sh": ({ run, words: [, first = "envoy", ...rest] }) =>
      run(first.startsWith("-") ? ["envoy", first, ...rest] : [first, ...rest]),
  },
});
