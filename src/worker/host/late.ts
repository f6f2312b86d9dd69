/**
 * The parts of the simulation that no stage needs to open (`src/late`). Nothing that a cluster does depends on when
 * they come, as whatever may need one waits for all; and where one cannot be had, that is said instead of done.
 */
import type { Command, PageRequest } from "../protocol/protocol";

export class LateParts {
  readonly #load: () => Promise<readonly string[]>;
  #loading: Promise<void> | undefined;
  /** Those that cannot be had; undefined while that is not known. */
  #lost: readonly string[] | undefined;
  #queued = false;

  /** @param load fetches all. @returns the names of those that cannot be had */
  constructor(load: () => Promise<readonly string[]>) {
    this.#load = load;
  }

  /** Begins to fetch them, if nobody has yet. */
  fetch(): Promise<void> {
    this.#loading ??= this.#load().then((lost) => void (this.#lost = lost));
    return this.#loading;
  }

  /** Must a request wait? Once one does, all that come later wait behind it: what is asked is done in order. */
  keeps(request: PageRequest): boolean {
    return this.#lost === undefined && (this.#queued || mayNeedParts(request));
  }

  /** Does `work` now, or in its turn once all that can be had is there. A mere look holds up nobody. */
  whenThere(work: () => void, isLook = false): void {
    if (this.#lost !== undefined) {
      work();
      return;
    }
    this.#queued ||= !isLook;
    void this.fetch().then(work);
  }

  /** Why nothing can be done that may need a part; undefined when all are there. */
  get problem(): string | undefined {
    if (this.#lost === undefined || this.#lost.length === 0) return undefined;
    return `a part of the simulation could not be loaded (${this.#lost.join(", ")}): reload the page`;
  }
}

/**
 * Can it come to anything that its cluster has not met yet, but in the most ordinary life? Each kind is named, so that
 * a new one does not compile before somebody has decided. `late/requests.test.ts` tries all that are said to need none.
 */
export function mayNeedParts(request: PageRequest): boolean {
  switch (request.t) {
    case "request":
    case "shell":
    case "shell-input":
    case "complete":
    case "unfinished":
    case "recover":
    case "open":
    case "follow":
    case "led":
    case "future":
    case "inspect":
    case "inside":
    case "gap":
    case "sequence":
    case "objects":
      return true;
    case "init":
      return request.config.twin !== undefined;
    case "command":
      return isLate(request.command);
    case "go":
      return request.at?.more?.some(({ command }) => isLate(command)) ?? false;
    case "play":
    case "pause":
    case "pace":
    case "linger":
    case "hold":
    case "step":
    case "run-until":
    case "shell-state":
    case "stand":
    case "alone":
    case "history":
    case "save":
    case "name-branch":
    case "drop-branch":
    // These live again what has been lived here.
    case "undo":
    case "restart":
    case "film":
    case "foresee":
    // What clients outside ask waits by itself.
    case "bridge":
    case "focus":
      return false;
  }
}

/** A fault, or said to the API or to a shell. `late/late.test.ts` tries each other command without a part. */
const isLate = ({ type }: Command): boolean =>
  type === "fault" || type.startsWith("http") || type.startsWith("shell");
