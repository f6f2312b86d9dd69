/** Copies the stage's log for a class, and withholds the cluster while it has the teacher's own secret values. */
import { COMPACTION_KEYS, type ClassEntry } from "../../../class/entry";
import { MemoryLog } from "../../../class/memory-log";
import { splitClassEntry } from "../../../class/split-entry";
import type { HistoryEntry } from "../../../worker/protocol/protocol";
import { isOwnSecret, secretsInCommand, secretsInTexts, type Secret } from "./own-secrets";

/** A recall expires after this long, so that republishing the log does not repeat it. */
const RECALL_TTL_MS = 10_000;

/** These entries say nothing about the cluster or the slide. */
const isNeutral = ({ t }: ClassEntry): boolean => t === "alive" || t === "come-back" || t === "class";

export class SecretGate {
  /** All that the class may receive. */
  readonly log = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  readonly #source: MemoryLog<ClassEntry>;
  readonly #isAllowed: () => boolean;
  readonly #onWithheld: (isWithheld: boolean) => void;
  #read = 0;
  #isWithheld = false;
  #history: HistoryEntry[] = [];
  /** The secrets of the history, with their entries' indexes. */
  #inHistory: { readonly index: number; readonly secret: Secret }[] = [];
  /** The secrets of the latest entry of each other type. */
  readonly #inTexts = new Map<ClassEntry["t"], readonly Secret[]>();
  /** The secrets that the log has or is about to get, including those that were undone. */
  #inLog: Secret[] = [];
  /** The history had a secret that was undone, which the slide's recording may still have. */
  #wasUndone = false;

  constructor(
    source: MemoryLog<ClassEntry>,
    isAllowed: () => boolean,
    onWithheld: (isWithheld: boolean) => void,
  ) {
    this.#source = source;
    this.#isAllowed = isAllowed;
    this.#onWithheld = onWithheld;
    // A slide's recording precedes its history, so the entries of one task are judged together.
    source.read(source.last, () => queueMicrotask(() => this.update()));
    this.update();
  }

  /** Also call this when the consent changes. */
  update(): void {
    const entries = this.#entriesAfter(this.#read);
    this.#read = this.#source.last;
    for (const entry of entries) this.#scan(entry);
    const isRefused = (secrets: readonly Secret[]): boolean =>
      !this.#isAllowed() && secrets.some(isOwnSecret);
    const wasWithheld = this.#isWithheld;
    this.#isWithheld = isRefused([
      ...this.#inHistory.map(({ secret }) => secret),
      ...[...this.#inTexts.values()].flat(),
    ]);
    if (this.#isWithheld && !wasWithheld) this.#withhold();
    else if (this.#isWithheld) this.#send(entries.filter(isNeutral));
    else if (wasWithheld || isRefused(this.#inLog)) this.#sendCurrentState();
    else this.#send(entries);
    if (this.#isWithheld !== wasWithheld) this.#onWithheld(this.#isWithheld);
  }

  #entriesAfter(number: number): readonly ClassEntry[] {
    const entries: ClassEntry[] = [];
    this.#source.read(number, (entry) => entries.push(entry))();
    return entries;
  }

  #scan(entry: ClassEntry): void {
    if (entry.t === "begin") {
      [this.#history, this.#inHistory, this.#inLog, this.#wasUndone] = [[], [], [], false];
      this.#inTexts.clear();
    }
    if (entry.t !== "history") return void this.#inTexts.set(entry.t, secretsInTexts(entry));
    this.#wasUndone ||= this.#inHistory.some(({ index }) => index >= entry.kept);
    this.#inHistory = this.#inHistory.filter(({ index }) => index < entry.kept);
    this.#history.splice(entry.kept);
    for (const added of entry.entries) {
      const index = this.#history.push(added) - 1;
      for (const secret of secretsInCommand(added.command, (id) => this.#lineOf(id))) {
        this.#inHistory.push({ index, secret });
        this.#inLog.push(secret);
      }
    }
  }

  #lineOf(id: string): string {
    const found = this.#history.findLast(
      ({ command }) => command.type === "shell" && command.id === id,
    )?.command;
    return found?.type === "shell" ? found.line : "";
  }

  #send(entries: readonly ClassEntry[]): void {
    for (const entry of entries) {
      void this.log.append(entry);
      const { last } = this.log;
      if (entry.t === "come-back") setTimeout(() => this.log.forget(last), RECALL_TTL_MS);
    }
  }

  #withhold(): void {
    this.#send(
      this.#entriesAfter(0).flatMap((entry): ClassEntry | [] => {
        if (entry.t === "begin") return { ...entry, recording: undefined, isWithheld: true };
        return entry.t === "class" ? entry : [];
      }),
    );
  }

  /** The source still has the entries that were undone, so the history is sent as it is now. */
  #sendCurrentState(): void {
    const [begin, ...rest] = this.#entriesAfter(0);
    if (begin?.t !== "begin") return;
    this.#inLog = this.#inHistory.map(({ secret }) => secret);
    this.#send([
      this.#wasUndone ? { ...begin, recording: undefined } : begin,
      ...rest.filter(({ t }) => t === "recording" && !this.#wasUndone),
      ...splitClassEntry({ t: "history", kept: 0, entries: [...this.#history] }),
      ...rest.filter(({ t }) => t !== "recording" && t !== "history" && t !== "come-back"),
    ]);
  }
}
