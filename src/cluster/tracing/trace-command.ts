/** The command `trace-request`: an ordinary client process, started in the source's network namespace. */
import type { TraceRequest } from "../../shared/contracts/request-trace";
import { err, ok, type Result } from "../../shared/result";
import { describeInput } from "../../shared/text/describe-input";
import { joinKey } from "../../kubernetes/api/objects/meta";
import type { Host } from "../../machine/kernel/host";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { SECOND, type Micros } from "../../machine/kernel/time";
import type { ClientResult } from "../../machine/kernel/tracing";
import { isMirror } from "../../kubernetes/node/kubelet/pods/pod-kind";
import type { SandboxConfig } from "../../kubernetes/node/runtime/cri/types";
import { containersOn, shimsOf } from "../../kubernetes/node/runtime/shims";
import { diskFiles } from "../../machine/userland/filesystem/disk-files";
import { dialTcp } from "../../machine/userland/network/dial";
import { fetchUrl, hostHeader, parseUrl, type Url } from "../../machine/userland/network/http";
import { namesOfMachine, resolve, type Names } from "../../machine/userland/network/resolver";
import { clientResultOf } from "../../machine/userland/network/traced";
import type { Cluster } from "../cluster";
import type { Plan } from "../plan";
import { publishedAddress, workstationAddress } from "../traffic/published-site";
import { TraceRecord } from "./trace-record";

/** The DNS timeout covers the resolver's two attempts. */
const DNS_TIMEOUT: Micros = 10 * SECOND;
const CONNECT_TIMEOUT: Micros = 5 * SECOND;
/** The response timeout covers an ingress controller's three connection attempts. */
const RESPONSE_TIMEOUT: Micros = 19 * SECOND;
/** The overall deadline, which ends the trace if the client's machine has stopped. */
const DEADLINE: Micros = 30 * SECOND;
const MAX_URL_LENGTH = 2048;

interface Source {
  readonly host: Host;
  readonly ip: string;
  readonly names: Names;
}

interface Target extends Url {
  readonly isTcp: boolean;
}

export function planTraceRequest(
  cluster: Cluster,
  { from, url }: TraceRequest,
  onStart: (trace: TraceRecord) => void,
): Plan {
  const target = parseTarget(url);
  if (target === undefined) return err(urlError(url));
  const source = from.includes("/") ? podSource(cluster, from) : machineSource(cluster, from);
  if (!source.ok) return source;
  const { host, ip, names } = source.value;
  if (!host.powered || host.frozen)
    return err(`${host.name} ${host.powered ? "is frozen" : "is powered off"}`);
  const { kernel } = cluster;
  function* client(process: Process, to: Target): Task {
    const trace = new TraceRecord(cluster, process, { from, url, origin: "command" });
    onStart(trace);
    const deadline = kernel.schedule(DEADLINE, () => trace.end({ error: "cancelled" }), undefined);
    kernel.span = trace.span;
    trace.end(yield* send(process, to, names));
    kernel.span = undefined;
    kernel.cancel(deadline);
  }
  return ok(() => void host.start(`curl-${kernel.newId()}`, (process) => client(process, target), ip));
}

/** Explains why `parseTarget` rejected the text. */
function urlError(text: string): string {
  if (text.length > MAX_URL_LENGTH)
    return `url must have at most ${MAX_URL_LENGTH} characters, not ${text.length}`;
  const port = /^(?:https?|tcp):\/\/[^/?#]*:(\d+)(?:[/?#]|$)/i.exec(text)?.[1];
  return port !== undefined && (Number(port) < 1 || Number(port) > 65_535)
    ? `the url's port must be from 1 to 65535, not ${port}`
    : `url must be http://…, https://… or tcp://HOST:PORT, not ${describeInput(text)}`;
}

function parseTarget(text: string): Target | undefined {
  const isTcp = /^tcp:\/\/[^/?#@]+:\d+\/?$/i.test(text);
  if (text.length > MAX_URL_LENGTH || !(isTcp || /^https?:\/\/[^/]/i.test(text))) return undefined;
  const url = parseUrl(text.replace(/^tcp/i, "http"));
  return url && /^[\w.-]+$/.test(url.host) ? { ...url, isTcp } : undefined;
}

function machineSource({ kernel, recorded }: Cluster, name: string): Result<Source, string> {
  const host = kernel.network.hosts.get(name);
  if (host === undefined)
    return err(`from must be "users", a machine or NAMESPACE/POD, not ${describeInput(name)}`);
  const names = namesOfMachine(() => diskFiles(host.disk));
  const lookUp = host.kind === "users" ? publishedAddress : workstationAddress;
  const published = (hostname: string): string | undefined => lookUp(recorded, hostname);
  const isOutside = host.kind === "users" || host.kind === "workstation";
  return ok({ host, ip: host.ip, names: isOutside ? { ...names, published } : names });
}

function podSource({ kernel, recorded }: Cluster, key: string): Result<Source, string> {
  recorded.refresh();
  const pod = recorded.pods.get(key);
  // A force-deleted pod of the same name may still run. Only the name identifies an orphan or a static pod.
  const isSource = ({ podUid, namespace, name }: SandboxConfig): boolean =>
    pod && !isMirror(pod) ? podUid === pod.metadata.uid : joinKey(namespace, name) === key;
  for (const host of kernel.network.hosts.values()) {
    const sandboxes = host.powered ? [...shimsOf(host).sandboxes.values()] : [];
    const sandbox = sandboxes.findLast(({ config }) => isSource(config));
    if (sandbox === undefined) continue;
    const container = containersOn(host).findLast((shim) => shim.sandbox === sandbox);
    const hosts = (): string => container?.files.read("/etc/hosts") ?? "127.0.0.1 localhost";
    return ok({ host, ip: sandbox.ip, names: { hosts, dns: sandbox.config.dns } });
  }
  return err(`the pod ${describeInput(key)} is not running on any node`);
}

function* send(process: Process, target: Target, names: Names): Task<ClientResult> {
  const found = yield* resolve(process, target.host, names, DNS_TIMEOUT);
  if (!found.ok) return { error: "unresolved" };
  const { address } = found.value;
  if (target.isTcp) {
    const [error, connection] = yield* dialTcp(process, address, target.port, CONNECT_TIMEOUT);
    connection?.close();
    if (error === "no-route") return { error: "refused" };
    return error === undefined ? {} : { error: error === "refused" || error === "timeout" ? error : "reset" };
  }
  const request = {
    url: { ...target, host: address },
    headers: { host: hostHeader(target), "user-agent": "kubarium" },
  };
  const options = { names, timeout: RESPONSE_TIMEOUT, connectTimeout: CONNECT_TIMEOUT, trust: "anybody" };
  return clientResultOf(yield* fetchUrl(process, request, options));
}
