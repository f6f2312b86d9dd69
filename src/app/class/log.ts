/** A totally ordered log of a class, independent of the transport. */
import type { ClassEntry, ConsoleEntry, StudentEntry } from "./entry";

export interface Log<Entry> {
  /**
   * Appends an entry. If `after` is set and is not the last sequence number, rejects with `Refused`, which fences
   * off a second leader. @returns the entry's sequence number
   */
  append(entry: Entry, after?: number): Promise<number>;
  /**
   * Delivers existing and new entries after `from` in order, until the returned function is called. 0 starts at the
   * latest `begin`. Reconnects automatically, without gaps.
   */
  read(from: number, listener: (entry: Entry, number: number) => void): () => void;
}

/** The logs of a class. The transport enforces read and write permissions. */
export interface ClassLogs {
  /** The log that the teacher writes and every device reads. */
  readonly class: Log<ClassEntry>;
  /** Students write, the teacher reads. Only each device's last entry counts. */
  readonly students: Log<StudentEntry>;
  /** Messages between the stage and the teacher's console. */
  readonly desk: Log<ConsoleEntry>;
  /** Reports the connection state immediately and on each change. @returns an unsubscribe function */
  onConnected(listener: (connected: boolean) => void): () => void;
  close(): void;
}
