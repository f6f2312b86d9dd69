/** The leading window's side of a class: hosts the logs for the browser's other windows. */
import { COMPACTION_KEYS, type LogName } from "./entry";
import { MemoryLog, type NumberedEntry, type CompactionKeyOf } from "./memory-log";

/** `leader` identifies a window by the time at which it began to lead. */
export type TabMessage =
  /** Polls for entries after these sequence numbers, which `leader` assigned. */
  | {
      readonly t: "ask";
      readonly leader: number;
      readonly from: Readonly<Partial<Record<LogName, number>>>;
    }
  | { readonly t: "here"; readonly leader: number }
  /** All retained entries after `from`, up to `to`. */
  | {
      readonly t: "told";
      readonly leader: number;
      readonly log: LogName;
      readonly from: number;
      readonly to: number;
      readonly entries: readonly NumberedEntry<unknown>[];
    }
  | { readonly t: "add"; readonly id: string; readonly log: LogName; readonly entry: unknown }
  | { readonly t: "added"; readonly id: string; readonly number: number };

const compactionRule = (log: LogName): CompactionKeyOf<unknown> =>
  COMPACTION_KEYS[log] as CompactionKeyOf<unknown>;

/** True if the entry is for current readers only. */
export const isTransientAppend = ({ log, entry }: Extract<TabMessage, { t: "add" }>): boolean =>
  compactionRule(log)(entry) === "passing";

export class TabLeader {
  /** The random fraction distinguishes windows that start in the same millisecond. */
  readonly leader = Date.now() + Math.random();
  readonly logs = {
    class: new MemoryLog(compactionRule("class")),
    students: new MemoryLog(compactionRule("students")),
    desk: new MemoryLog(compactionRule("desk")),
  } as const;
  readonly #post: (message: TabMessage) => void;

  constructor(post: (message: TabMessage) => void) {
    this.#post = post;
    for (const log of Object.keys(this.logs) as LogName[])
      this.logs[log].read(0, (entry, number) => this.#broadcast(log, number - 1, [{ entry, number }]));
  }

  handlePoll({ leader, from }: Extract<TabMessage, { t: "ask" }>): void {
    this.#post({ t: "here", leader: this.leader });
    for (const [log, last] of Object.entries(from) as [LogName, number][]) {
      const known = leader === this.leader ? last : 0;
      if (known >= this.logs[log].last) continue;
      const entries: NumberedEntry<unknown>[] = [];
      this.logs[log].read(known, (entry, number) => entries.push({ entry, number }))();
      this.#broadcast(log, known, entries);
    }
  }

  async add({ id, log, entry }: Extract<TabMessage, { t: "add" }>): Promise<void> {
    this.#post({ t: "added", id, number: await this.logs[log].append(entry) });
  }

  #broadcast(log: LogName, from: number, entries: readonly NumberedEntry<unknown>[]): void {
    this.#post({ t: "told", leader: this.leader, log, from, to: this.logs[log].last, entries });
  }
}
