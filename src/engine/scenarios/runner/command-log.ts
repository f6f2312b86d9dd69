/** Applies a scenario's commands and records their results. */
import { at, textIn } from "../../../shared/data/record";
import type { Cluster } from "../../../cluster/cluster";
import type { Command } from "../../../cluster/commands";
import type { Micros } from "../../../machine/kernel/time";

/** The state of a shell command. */
export interface ShellRun {
  /** The last write to stderr, for display only. */
  lastError: string;
  /** The time at which the command last printed new output. */
  progressAt: Micros;
  /** The exit code; undefined while the command runs. */
  code: number | undefined;
  /** The uid of each pod that kubectl acted on, by `namespace/name`. */
  readonly pods: Map<string, string | undefined>;
}

export class CommandLog {
  readonly lines: ShellRun[] = [];
  /** Messages of rejected commands and failed HTTP requests. */
  readonly errors: string[] = [];
  /** The API's message for the last refused eviction of each pod, by `namespace/name`. */
  readonly refusedEvictions = new Map<string, string>();
  applied = 0;
  pendingRequests = 0;
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  apply(input: Command): void {
    const cluster = this.#cluster;
    // The history may already hold the commands of an earlier scenario, and ids must be unique.
    const id = `what-if-${cluster.history.entries.length + 1}`;
    const command = "id" in input ? { ...input, id, ...("session" in input && { session: id }) } : input;
    const line = command.type === "shell" ? this.#listen(id) : undefined;
    const result = cluster.apply(command);
    if (!result.ok) {
      this.errors.push(result.error);
      return;
    }
    this.applied++;
    if (line !== undefined) this.lines.push(line);
    if (command.type !== "http") return;
    this.pendingRequests++;
    cluster.onResponse(id, ({ status, body, error }) => {
      this.pendingRequests--;
      if (status < 200 || status >= 300)
        this.errors.push(error || textIn(body, "message") || `HTTP ${status}`);
    });
  }

  /** Advances the cluster. The trace is a ring buffer, so responses are collected after each short step. */
  runUntil(time: Micros): void {
    const { kernel } = this.#cluster;
    const from = kernel.now;
    const running = this.lines.filter(({ code }) => code === undefined);
    kernel.runUntil(time);
    if (!running.some(({ pods }) => pods.size > 0)) return;
    for (const { kind, exchange, payload } of kernel.trace.loudSince(from) ?? kernel.trace.messagesSince(0)) {
      if (kind !== "response") continue;
      const [request, response] = [at(exchange?.request, "body"), at(payload, "body")];
      if (at(request, "kind") !== "Eviction" || at(response, "status") !== "Failure") continue;
      const pod = ["namespace", "name"].map((key) => textIn(at(request, "metadata"), key)).join("/");
      this.refusedEvictions.set(pod, textIn(response, "message"));
    }
  }

  #listen(id: string): ShellRun {
    const { kernel, machines, recorded } = this.#cluster;
    const line: ShellRun = { lastError: "", progressAt: kernel.now, code: undefined, pods: new Map() };
    const printed = new Set<string>();
    machines.terminals.listen(id, {
      output: (stream, text, ref) => {
        if (stream === "err")
          line.lastError = text
            .replace(/^error: /, "")
            .trim()
            .replaceAll("\n", " ");
        if (!printed.has(text)) line.progressAt = kernel.now;
        printed.add(text);
        if (ref?.resource !== "pods") return;
        const key = `${ref.namespace}/${ref.name}`;
        line.pods.set(key, line.pods.get(key) ?? recorded.pods.get(key)?.metadata.uid);
      },
      edit: () => undefined,
      exit: (code) => void (line.code = code),
    });
    return line;
  }
}

export const hasFailed = ({ code }: ShellRun): boolean => code !== undefined && code !== 0;
