/**
 * Loads the simulation modules that the stage can open without (`src/lazy`). Load timing cannot affect a run: a
 * request that may need one waits for all, and is rejected if any failed to load.
 */
import type { Command, PageRequest } from "../protocol/protocol";

export class LazyModuleLoader {
  readonly #load: () => Promise<readonly string[]>;
  #loading: Promise<void> | undefined;
  /** Modules that failed to load; undefined until loading ends. */
  #failed: readonly string[] | undefined;
  #queued = false;

  /** @param load loads all modules, and resolves to the names of those that failed */
  constructor(load: () => Promise<readonly string[]>) {
    this.#load = load;
  }

  /** Starts loading, unless already started. */
  fetch(): Promise<void> {
    this.#loading ??= this.#load().then((failed) => void (this.#failed = failed));
    return this.#loading;
  }

  /** Once one request waits, all later ones queue behind it to preserve their order. */
  mustWait(request: PageRequest): boolean {
    return this.#failed === undefined && (this.#queued || mayNeedLazyModules(request));
  }

  /** Runs `work` now, or in order once loading ends. Read-only work does not block later requests. */
  whenLoaded(work: () => void, isReadOnly = false): void {
    if (this.#failed !== undefined) {
      work();
      return;
    }
    this.#queued ||= !isReadOnly;
    void this.fetch().then(work);
  }

  /** The error message if any module failed to load. */
  get problem(): string | undefined {
    if (this.#failed === undefined || this.#failed.length === 0) return undefined;
    return `a part of the simulation could not be loaded (${this.#failed.join(", ")}): reload the page`;
  }
}

/**
 * True if a request may reach code beyond a cluster's basic operation. The switch is exhaustive, so a new request
 * type does not compile until it is classified. `lazy/requests.test.ts` checks all that return false.
 */
export function mayNeedLazyModules(request: PageRequest): boolean {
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
      return commandNeedsLazyModules(request.command);
    case "go":
      return request.at?.more?.some(({ command }) => commandNeedsLazyModules(command)) ?? false;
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
    // These only replay commands that already ran in this worker.
    case "undo":
    case "restart":
    case "film":
    case "foresee":
    // Requests of external clients wait for the modules separately.
    case "bridge":
    case "focus":
      return false;
  }
}

/** Faults, API requests and shell commands. A test in `src/lazy` runs every other command without lazy modules. */
const commandNeedsLazyModules = ({ type }: Command): boolean =>
  type === "fault" || type.startsWith("http") || type.startsWith("shell");
