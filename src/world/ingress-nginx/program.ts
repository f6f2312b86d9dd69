/** The main program of the image: a controller, and the nginx that it configures. */
import { errorPage } from "../base/nginx/routes";
import { plain } from "../kit/responses";
import { klog, klogS } from "../kit/api";
import { selfSigned } from "../kit/certificates";
import { behaviorWith } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { MS, SECOND } from "../kit/kernel";
import { common } from "../kit/log-formats";
import { podClient } from "../kit/pod-client";
import {
  behave,
  MIB,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
  type LogFormat,
} from "../kit/runtime";
import { afterFirst } from "../kit/shared";
import { FileError } from "../kit/shell";
import { Controller, upstreamName } from "./controller";
import { IngressProxy } from "./pass";
import type { Location, Server } from "./servers";
import { keepStatus } from "./status";
import { CONTROLLER_NAME } from "./traits";

const HTTP = 80;
const HTTPS = 443;
const HEALTH = 10_254;
/** The subject of the self-signed default certificate. */
const FAKE = [
  ["O", "Acme Co"],
  ["CN", "Kubernetes Ingress Controller Fake Certificate"],
] as const;
const NEWEST = "1.14.1";
/** Older versions used in courses, whose RBAC rules lack Leases or EndpointSlices. */
const BEFORE_LEASES = /^(?:0|1\.[0-2])\b/;
const BEFORE_SLICES = /^(?:0|1\.[0-3])\b/;
const NGINX = "nginx";

export const ingressController: Executable = function* (call) {
  const { process, variables, words } = call;
  const [pod, namespace] = [variables.get("POD_NAME"), variables.get("POD_NAMESPACE")];
  const version = versionOf(call.context, NEWEST);
  banner(call, version);
  if (words.includes("--version")) return 0;
  const client = podClient(call, `nginx-ingress-controller/v${version} (linux/amd64)`);
  const fatal = (text: string): number => {
    klog(process, "E", "main.go:83", text);
    return 255;
  };
  if (client === undefined)
    return fatal("open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory");
  if (pod === undefined || namespace === undefined)
    return fatal("unable to get POD information (missing POD_NAME or POD_NAMESPACE environment variable");
  const controller = new Controller(client, {
    namespace,
    pod,
    uid: call.context.sandbox.podUid,
    controller: flagOf(words, "controller-class") ?? CONTROLLER_NAME,
    annotation: flagOf(words, "ingress-class") ?? "nginx",
    takesOthers: flagOf(words, "watch-ingress-without-class") === "true",
    watchNamespace: flagOf(words, "watch-namespace") || undefined,
    settings: flagOf(words, "configmap"),
    fallback: flagOf(words, "default-backend-service"),
    readsEndpoints: BEFORE_SLICES.test(version),
    reloaded: (servers) => writeConfiguration(call, servers),
  });
  klogS(process, "I", "nginx.go:271", "Starting NGINX Ingress controller");
  process.spawn("controller", controller.run());
  process.spawn(
    "leader",
    keepStatus(client, {
      namespace,
      pod,
      electionId: BEFORE_LEASES.test(version)
        ? undefined
        : (flagOf(words, "election-id") ?? "ingress-controller-leader"),
      publishService: flagOf(words, "publish-service"),
      mine: () => controller.mine(),
    }),
  );
  const nginx = new IngressProxy(call, controller, {
    certificate: selfSigned(FAKE, ["ingress.local"], call.context.sandbox.podUid),
    secure: [HTTPS],
    error: (status) => errorPage(status, NGINX),
  });
  return yield* behave(
    behaviorWith({
      memoryBytes: 90 * MIB,
      cpuMilli: 2,
      startup: 500 * MS,
      logFormat: logFormatOf(nginx),
      serving: {
        ports: [HTTP, HTTPS, HEALTH],
        latency: [200, 1 * MS],
        cpuPerRequest: 200,
        certificate: (port) => (port === HTTPS ? nginx.certificate : undefined),
        handleRequest: (asked) =>
          asked.port === HEALTH ? health(asked, controller.configuration !== undefined) : nginx.handle(asked),
      },
    }),
    call,
  );
};

/** Writes the Ingress-derived parts of nginx.conf, for users to inspect. */
function writeConfiguration({ files }: Call, servers: readonly Server[]): void {
  const SIGNS = { exact: "= ", prefix: "", regex: "~* ^" };
  const place = ({ kind, path, backend, ingress, rules }: Location): readonly string[] => [
    `location ${SIGNS[kind]}${path} {`,
    `\tset $namespace "${backend?.namespace ?? ""}";`,
    `\tset $ingress_name "${afterFirst(ingress)}";`,
    `\tset $service_name "${backend?.service ?? ""}";`,
    `\tset $service_port "${backend?.port ?? ""}";`,
    `\tset $proxy_upstream_name "${backend === undefined ? "upstream-default-backend" : upstreamName(backend)}";`,
    `\tclient_max_body_size ${rules.largestBody};`,
    `\tproxy_read_timeout ${rules.readTimeout}s;`,
    ...(rules.rewrite === undefined ? [] : [`\trewrite "(?i)${path}" ${rules.rewrite} break;`]),
    `\tproxy_pass ${rules.backendScheme}://upstream_balancer;`,
    "}",
  ];
  const lines = servers.flatMap(({ host, locations }) => [
    `## start server ${host}`,
    "server {",
    ...[`server_name ${host} ;`, "listen 80;", "listen 443 ssl;", ...locations.flatMap(place)].map(
      (line) => `\t${line}`,
    ),
    "}",
    `## end server ${host}`,
  ]);
  const head = "# Kubarium writes what follows from Ingresses. Changes here do nothing.";
  try {
    files.write(
      "/etc/nginx/nginx.conf",
      `${head}\nhttp {\n${lines.map((line) => `\t${line}\n`).join("")}}\n`,
    );
  } catch (e) {
    if (!(e instanceof FileError)) throw e;
  }
}

function banner({ out }: Call, version: string): void {
  const line = `${"-".repeat(79)}\n`;
  const facts = [
    "NGINX Ingress controller",
    `  Release:       v${version}`,
    "  Repository:    https://github.com/kubernetes/ingress-nginx",
    "  nginx version: nginx/1.27.1",
  ];
  out(`${line}${facts.join("\n")}\n\n${line}\n`);
}

const logFormatOf = (proxy: IngressProxy): LogFormat => ({
  stop: () => [],
  access: (asked, { status, bytes, at, took, tries }) => {
    if (asked.port === HEALTH) return undefined;
    const choice = proxy.choices.get(asked);
    const name = choice?.kind === "pass" ? upstreamName(choice.backend) : "upstream-default-backend";
    const each = (of: (one: (typeof tries)[number]) => string | number): string =>
      tries.length === 0 ? "-" : tries.map(of).join(", ");
    const seconds = (time: number): string => (time / SECOND).toFixed(3);
    const length = asked.text.length + 60;
    const { method, text, headers, ip } = asked;
    const agent = headers["user-agent"] ?? "-";
    return () =>
      `${ip} - - [${common(at)}] "${method} ${text} HTTP/1.1" ${status} ${bytes} "-" "${agent}" ${length} ` +
      `${seconds(took)} [${name}] [] ${each((one) => hostAndPort(one.url))} ${each((one) => one.bytes)} ` +
      `${each((one) => seconds(one.took))} ${each((one) => one.status || 502)} ${requestId(at, ip)}`;
  },
});

const hostAndPort = (url: string): string => /\/\/([^/]+)/.exec(url)?.[1] ?? url;

/** Generates a request ID of 32 hex digits. */
function requestId(at: number, ip: string): string {
  let hash = at;
  for (const c of ip) hash = (Math.imul(hash, 31) + c.charCodeAt(0)) >>> 0;
  const part = (n: number): string =>
    (Math.imul(hash + n, 2_654_435_761) >>> 0).toString(16).padStart(8, "0");
  return part(1) + part(2) + part(3) + part(4);
}

function health({ path }: ProgramRequest, ready: boolean): ProgramResponse {
  if (path === "/healthz") return ready ? plain("ok") : plain("not ready", 500);
  return path === "/metrics" ? plain("") : plain("404 page not found\n", 404);
}
