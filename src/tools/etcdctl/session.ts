import { parseGoDuration } from "../../shared/time/go-duration";
import type { ClientCertificate } from "../../shared/http/http";
import { holderOf } from "../../shared/pki/holder";
import { verifyDates } from "../../shared/pki/validity";
import { EtcdClient } from "../../kubernetes/etcd/client";
import type { EtcdError, StatusResponse } from "../../kubernetes/etcd/records";
import { Future } from "../../machine/kernel/future";
import { TIMED_OUT, within, type Task } from "../../machine/kernel/task";
import { SECOND, type Micros } from "../../machine/kernel/time";
import type { ProgramIo } from "../../machine/userland/io";
import type { Result } from "../../shared/result";
import { CommandFailure, EXIT } from "./failure";
import type { Flags } from "./flags";
import { warn } from "./print";

/** Models etcdctl: --command-timeout. */
const COMMAND_TIMEOUT = 5 * SECOND;

export interface Endpoint {
  /** The address as specified by the user. */
  readonly name: string;
  readonly client: EtcdClient;
}

/** The endpoints and client credentials of one etcdctl invocation. */
export class Session {
  readonly io: ProgramIo;
  readonly flags: Flags;
  readonly endpoints: readonly Endpoint[];
  readonly timeout: Micros;

  constructor(io: ProgramIo, flags: Flags) {
    this.io = io;
    this.flags = flags;
    this.timeout = durationOf(flags.text("command-timeout")) ?? COMMAND_TIMEOUT;
    const names = (flags.text("endpoints") ?? "127.0.0.1:2379").split(",").filter((n) => n !== "");
    const identity = this.#identity();
    this.endpoints = names.map((name) => this.#endpoint(name, identity));
  }

  /** Creates endpoints for other addresses, using the same client certificate. */
  at(names: readonly string[]): readonly Endpoint[] {
    const identity = this.#identity();
    return names.map((name) => this.#endpoint(name, identity));
  }

  /**
   * The first member that responds, and its status. An etcd client connects to all endpoints and uses the reachable
   * ones. Models clientv3: the round-robin balancer.
   */
  *reach(method: string): Task<{ readonly endpoint: Endpoint; readonly status: StatusResponse }> {
    const { process } = this.io;
    const first = new Future<{ endpoint: Endpoint; status: StatusResponse }>(process.kernel);
    let last = "";
    for (const endpoint of this.endpoints) {
      process.spawn(
        "dial",
        this.#dial(endpoint, first, (error) => (last = error)),
      );
    }
    const found = yield* within(first, this.timeout);
    if (found !== TIMED_OUT) return found;
    const detail = last === "" ? "" : ` desc = latest balancer error: last connection error: ${last}`;
    warn(
      this.io,
      method,
      this.endpoints[0]?.name ?? "",
      `code = DeadlineExceeded${detail || " desc = context deadline exceeded"}`,
    );
    throw new CommandFailure("context deadline exceeded");
  }

  /** Unwraps a result, or ends the command with etcdctl's error message. */
  need<T>(result: Result<T, EtcdError>, endpoint: Endpoint, method: string): T {
    if (result.ok) return result.value;
    const { code, message } = result.error;
    if (code === "Unavailable" || code === "DeadlineExceeded")
      warn(this.io, method, endpoint.name, `code = ${code} desc = ${message}`);
    throw new CommandFailure(message);
  }

  *#dial(
    endpoint: Endpoint,
    first: Future<{ endpoint: Endpoint; status: StatusResponse }>,
    failed: (error: string) => void,
  ): Task {
    const status = yield* endpoint.client.status({ timeout: this.timeout, quiet: true });
    // The real client retries on another endpoint when a learner refuses, so give the voters time to respond.
    if (status.ok && status.value.isLearner && this.endpoints.length > 1) yield Math.floor(this.timeout / 2);
    if (status.ok) first.resolve({ endpoint, status: status.value });
    else failed(status.error.message);
  }

  #endpoint(name: string, identity: unknown): Endpoint {
    const found = /^(?:https?:\/\/)?\[?([^/:[\]]+)\]?(?::(\d+))?\/?$/.exec(name);
    if (found === null) throw new CommandFailure(`failed to parse endpoint "${name}"`, EXIT.badArguments);
    const [, host = "", port = "2379"] = found;
    if (port !== "2379") throw new CommandFailure(`${name}: only the client port 2379 is simulated`);
    const ip =
      host === "localhost" ? "127.0.0.1" : (this.io.process.kernel.network.hosts.get(host)?.ip ?? host);
    const options = {
      identity,
      verify: this.flags.has("insecure-skip-tls-verify") ? undefined : verifyDates,
    };
    return { name, client: new EtcdClient(this.io.process, ip, { dialTimeout: this.timeout, ...options }) };
  }

  /** Loads the client certificate specified by the flags, if any. */
  #identity(): ClientCertificate | undefined {
    const [cert, key, authority] = ["cert", "key", "cacert"].map((flag) => this.flags.text(flag));
    if (cert === undefined && key === undefined) return undefined;
    if (cert === undefined || key === undefined)
      throw new CommandFailure(
        `KeyFile and CertFile must both be present[key: ${key ?? ""}, cert: ${cert ?? ""}]`,
      );
    const text = this.#read(cert);
    this.#read(key);
    if (authority !== undefined) this.#read(authority);
    return holderOf(text);
  }

  #read(path: string): string {
    const absolute = path.startsWith("/") ? path : `${this.io.cwd}/${path}`;
    const text = this.io.files.read(absolute);
    if (text === undefined) throw new CommandFailure(`open ${path}: no such file or directory`);
    return text;
  }
}

function durationOf(text: string | undefined): Micros | undefined {
  if (text === undefined) return undefined;
  const found = parseGoDuration(text);
  if (found === undefined)
    throw new CommandFailure(`invalid argument "${text}" for "--command-timeout" flag`);
  return found;
}
