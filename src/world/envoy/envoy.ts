/** `envoy` as a Gateway's proxy, configured by its controller. */
import { plain } from "../kit/responses";
import { formatTime, type ServerCertificate } from "../kit/api";
import { certificateFrom } from "../kit/certificates";
import { behaviorWith } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { MS, SECOND, type Task } from "../kit/kernel";
import {
  behave,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
  type LogFormat,
} from "../kit/runtime";
import { subscribe } from "../kit/subscribe";
import { filterResponseHeaders, filtered, redirection } from "./filters";
import { bestHost } from "./hosts";
import { portInside, XDS_PORT } from "./infrastructure";
import { entryFor, targetOf, type Entry, type PortTable, type Target } from "./table";

const READY_PORT = 19_003;
const TRIES = 3;
const TIMEOUT: number = 15 * SECOND;
const CONNECT: number = 5 * SECOND;

export const envoy: Executable = function* (call) {
  const proxy = new Envoy(call);
  call.process.spawn("xds", proxy.follow());
  return yield* behave(
    behaviorWith({
      memoryBytes: 40 * 1024 * 1024,
      startup: 500 * MS,
      logFormat: proxy.logFormat,
      serving: {
        ports: [READY_PORT],
        latency: [200, 1 * MS],
        cpuPerRequest: 200,
        handleRequest: (asked) => proxy.handle(asked),
        certificate: (port) => proxy.certificate(port),
        opens: (open) => proxy.opensWith(open),
      },
    }),
    call,
  );
};

/** A port's certificate, selected by SNI name from its current table. */
export function certificateOf(tableOf: () => PortTable | undefined): ServerCertificate | undefined {
  const first = tableOf()?.certificates?.[0];
  const own = first && certificateFrom(first.text);
  if (own === undefined) return undefined;
  const named = (name: string): ServerCertificate => {
    const all = tableOf()?.certificates ?? [];
    const host = bestHost(
      all.map((one) => one.host),
      name,
    );
    const text = all.find((one) => one.host === host)?.text;
    return (text === undefined ? undefined : certificateFrom(text)) ?? own;
  };
  return { ...own, named };
}

class Envoy {
  readonly #call: Call;
  #tables: readonly PortTable[] | undefined;
  readonly #open = new Set<number>();
  #openPort: ((port: number) => void) | undefined;
  readonly #entries = new WeakMap<ProgramRequest, Entry>();
  readonly #turns = new Map<string, number>();

  constructor(call: Call) {
    this.#call = call;
  }

  follow(): Task {
    const { words } = this.#call;
    const gateway = flagOf(words, "service-cluster") ?? "";
    const server = flagOf(words, "xds-server") ?? `127.0.0.1:${XDS_PORT}`;
    // The controller sends only this type.
    return subscribe(this.#call, server, { gateway }, (item) => this.#take(item as readonly PortTable[]));
  }

  #take(tables: readonly PortTable[]): void {
    this.#tables = tables;
    this.#openAll();
  }

  /** Registers the callback that opens a port. */
  opensWith(open: (port: number) => void): void {
    this.#openPort = open;
    this.#openAll();
  }

  /** A proxy in the controller's pod listens directly on the Gateway's ports. */
  #inside(port: number): number {
    return flagOf(this.#call.words, "xds-server") === undefined ? port : portInside(port);
  }

  #openAll(): void {
    if (this.#openPort === undefined) return;
    for (const { port } of this.#tables ?? []) {
      const inside = this.#inside(port);
      if (this.#open.has(inside)) continue;
      this.#open.add(inside);
      this.#openPort(inside);
    }
  }

  #tableOf(port: number): PortTable | undefined {
    return this.#tables?.find((table) => this.#inside(table.port) === port);
  }

  certificate(port: number): ServerCertificate | undefined {
    return certificateOf(() => this.#tableOf(port));
  }

  /** Reports the matching rule of a traced request, and its backend once that is chosen. */
  #trace(entry: Entry | undefined, target?: Target): void {
    this.#call.process.kernel.span?.emit("ingress", {
      api: "HTTPRoute",
      ...(entry && {
        object: entry.name.split("/").slice(1, 3).join("/"),
        ruleHost: entry.host === "*" ? "" : entry.host,
        rulePath: entry.match.path?.value ?? "/",
      }),
      ...(target && { ...target.backend, endpointCount: target.addresses?.length ?? 0 }),
    });
  }

  handle(asked: ProgramRequest): ProgramResponse {
    if (asked.port === READY_PORT)
      return this.#tables === undefined ? plain("PRE_INITIALIZING\n", 503) : plain("LIVE\n");
    const table = this.#tableOf(asked.port);
    const entry = table && entryFor(table, asked);
    this.#trace(entry);
    if (table === undefined || entry === undefined) return { status: 404, body: "" };
    this.#entries.set(asked, entry);
    const scheme = table.certificates === undefined ? "http" : "https";
    const sent = redirection(entry, asked, scheme);
    if (sent !== undefined) return { status: sent.status, headers: { location: sent.to }, body: "" };
    const target = targetOf(entry, this.#call.process.kernel.rng("gateways"));
    this.#trace(entry, target);
    if (target?.addresses === undefined) return { status: 500, body: "" };
    const { addresses } = target;
    if (addresses.length === 0) return plain("no healthy upstream", 503);
    const turn = this.#turns.get(entry.name) ?? 0;
    this.#turns.set(entry.name, turn + 1);
    const { text, headers } = filtered(entry, asked);
    const [url = "", ...others] = Array.from(
      { length: Math.min(TRIES, addresses.length) },
      (_, i) => `http://${addresses[(turn + i) % addresses.length]}${text}`,
    );
    return {
      status: 200,
      body: "",
      passes: {
        url,
        others,
        timeout: entry.timeout ?? TIMEOUT,
        connectTimeout: CONNECT,
        headers: { ...headers, "x-forwarded-for": asked.ip, "x-forwarded-proto": scheme },
        read: (_, answer) => ({ ...answer, headers: filterResponseHeaders(entry, answer.headers ?? {}) }),
      },
      otherwise: (status) =>
        status === 504
          ? plain("upstream request timeout", 504)
          : plain(
              "upstream connect error or disconnect/reset before headers. reset reason: connection refused",
              503,
            ),
    };
  }

  /** Logs one JSON line per request. */
  readonly logFormat: LogFormat = {
    access: (asked, { status, bytes, at, took, tries }) => {
      if (asked.port === READY_PORT) return undefined;
      const route = this.#entries.get(asked)?.name ?? null;
      const { method, text, headers, ip } = asked;
      return () =>
        JSON.stringify({
          ":authority": headers["host"] ?? "",
          bytes_sent: bytes,
          downstream_remote_address: ip,
          duration: Math.round(took / MS),
          method,
          protocol: "HTTP/1.1",
          response_code: status,
          route_name: route,
          start_time: formatTime(at - took),
          upstream_host: /\/\/([^/]+)/.exec(tries.at(-1)?.url ?? "")?.[1] ?? null,
          "x-envoy-origin-path": text,
        });
    },
  };
}
