import type { GrowingFile } from "../../../../machine/kernel/disk";
import type { Micros } from "../../../../machine/kernel/time";
import { formatMicroTime } from "../../../../shared/time/time";
import type { SandboxConfig } from "./types";

/** A log line. Rarely read lines, such as access logs, are formatted lazily. */
export interface LogLine {
  readonly at: Micros;
  readonly text: string | (() => string);
}

/** The number of lines retained. Real nodes keep megabytes. */
const MAX_LINES = 1000;
/** Old lines are dropped in batches of this size. */
const DROPPED = 250;

/**
 * The log of one container instance, written by the runtime and read by the kubelet. It survives process exit and,
 * except for unflushed lines, power loss.
 */
export class LogFile implements GrowingFile {
  #lines: LogLine[] = [];
  /** Position of the oldest line kept. */
  #base = 0;
  #open = true;
  #readers: (() => void)[] = [];
  /** Converts a line's virtual time to the machine's clock time. */
  readonly dateOf: (at: Micros) => Micros;

  constructor(dateOf = (at: Micros): Micros => at) {
    this.dateOf = dateOf;
  }

  /** Position after the newest line. */
  get end(): number {
    return this.#base + this.#lines.length;
  }

  /** False once the container has exited. */
  get open(): boolean {
    return this.#open;
  }

  append(line: LogLine): void {
    this.#lines.push(line);
    if (this.#lines.length > MAX_LINES) {
      this.#lines = this.#lines.slice(DROPPED);
      this.#base += DROPPED;
    }
    if (this.#readers.length > 0) this.#wake();
  }

  /** Drops unflushed lines on power loss. */
  powerCut(safe: Micros): void {
    const lost = this.#lines.findIndex(({ at }) => at > safe);
    if (lost >= 0) this.#lines = this.#lines.slice(0, lost);
  }

  /** Renders the file in the CRI log format. */
  asText(): string {
    return this.#lines
      .map(
        ({ at, text }) =>
          `${formatMicroTime(this.dateOf(at))} stdout F ${typeof text === "string" ? text : text()}\n`,
      )
      .join("");
  }

  /** Returns the last `lines` lines, limited to `length` characters. */
  tail(lines: number, length: number): string {
    const texts = this.#lines
      .slice(-lines)
      .map(({ text }) => `${typeof text === "string" ? text : text()}\n`);
    return texts.join("").slice(-length);
  }

  /** Marks the end of the log. */
  close(): void {
    this.#open = false;
    this.#wake();
  }

  /** Returns the retained lines starting at `position`. */
  from(position: number): readonly LogLine[] {
    return this.#lines.slice(Math.max(0, position - this.#base));
  }

  /** Registers a one-shot callback for the next append or close. */
  onChange(reader: () => void): void {
    this.#readers.push(reader);
  }

  #wake(): void {
    const readers = this.#readers;
    this.#readers = [];
    for (const reader of readers) reader();
  }
}

/** The symlink path used by log collectors (`pkg/kubelet/kuberuntime/legacy.go`). */
export function logLink(
  { namespace, name }: Pick<SandboxConfig, "namespace" | "name">,
  container: string,
  id: string,
): string {
  return `/var/log/containers/${name}_${namespace}_${container}-${id}.log`;
}

/** The log path of a container instance (`pkg/kubelet/kuberuntime/helpers.go`). */
export function logPath(
  sandbox: Pick<SandboxConfig, "namespace" | "name" | "podUid">,
  container: string,
  attempt: number,
): string {
  const { namespace, name, podUid } = sandbox;
  return `/var/log/pods/${namespace}_${name}_${podUid}/${container}/${attempt}.log`;
}
