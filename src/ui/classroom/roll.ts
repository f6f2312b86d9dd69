/** Anonymously counts a class: followers, students who work alone, and answers. */
import type { TeacherConsoleState, StudentEntry } from "../../class/entry";
import { parseStudentEntry } from "../../class/student-entry";

/** Devices report every ten seconds. One that is silent this long has left. */
const GONE_MS = 25_000;
/** Larger than any real class. Further devices are ignored. */
const MOST_DEVICES = 20_000;
/** Minimum time between prunes while the device table is full. */
const TIDY_MS = 1000;

export type Count = Pick<TeacherConsoleState, "follow" | "alone" | "answered" | "counts"> & {
  readonly met: readonly number[];
  readonly solved: number;
};

interface Device {
  readonly at: number;
  readonly alone: boolean;
  readonly met: StudentEntry["met"];
}

export class Roll {
  readonly #devices = new Map<string, Device>();
  #question = "";
  #answers = 0;
  #at = "";
  #goals = 0;
  #tidied = -Infinity;
  /** Each device's answer to the current question, kept after it leaves. */
  readonly #chosen = new Map<string, number>();

  /** Sets the current question ("" for none) and its number of choices. */
  ask(question: string, answers: number): void {
    if (question !== this.#question) this.#chosen.clear();
    this.#question = question;
    this.#answers = answers;
  }

  /** Sets the current step ("" for none) and its number of goals. */
  seek(at: string, goals: number): void {
    this.#at = at;
    this.#goals = goals;
  }

  /** Records a device's report, unless it is malformed. `now` is this page's monotonic time in ms. */
  hear(said: unknown, now: number): void {
    const entry = parseStudentEntry(said);
    if (entry === undefined) return;
    const { who, alone, answer, met } = entry;
    if (!this.#devices.has(who) && this.#devices.size >= MOST_DEVICES) this.#forgetGone(now);
    if (!this.#devices.has(who) && this.#devices.size >= MOST_DEVICES) return;
    this.#devices.set(who, { at: now, alone, met });
    if (answer === undefined || answer.question !== this.#question || answer.choice >= this.#answers) return;
    if (this.#chosen.has(who) || this.#chosen.size < MOST_DEVICES) this.#chosen.set(who, answer.choice);
  }

  count(now: number): Count {
    const there = [...this.#devices.values()].filter(({ at }) => now - at < GONE_MS);
    const alone = there.filter((device) => device.alone).length;
    const counts = Array.from({ length: this.#answers }, () => 0);
    for (const choice of this.#chosen.values()) counts[choice] = (counts[choice] ?? 0) + 1;
    const reached = there.flatMap((device) =>
      device.alone && device.met?.at === this.#at && device.met.goals.length === this.#goals
        ? [device.met.goals]
        : [],
    );
    return {
      follow: there.length - alone,
      alone,
      answered: this.#chosen.size,
      counts,
      met: Array.from({ length: this.#goals }, (_, i) => reached.filter((goals) => goals[i]).length),
      solved: reached.filter((goals) => goals.every(Boolean)).length,
    };
  }

  #forgetGone(now: number): void {
    if (now - this.#tidied < TIDY_MS) return;
    this.#tidied = now;
    for (const [who, { at }] of this.#devices) if (now - at >= GONE_MS) this.#devices.delete(who);
  }
}
