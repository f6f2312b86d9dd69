/** Stops a cluster before a controller's code first runs, until the user agrees and QuickJS is loaded. */
import type { Micros } from "../../../machine/kernel/time";
import type { Consent, SandboxMessage } from "../protocol/sandbox";

/** Thrown out of the kernel between two events. The cluster is intact, and stays at the instant `at`. */
export class SandboxBlocked extends Error {
  readonly source: string;
  readonly at: Micros;
  /** Finishes a request whose command was already applied. Any other request is repeated. */
  resume: (() => void) | undefined;

  constructor(source: string, at: Micros) {
    super("a controller's code cannot run yet");
    this.source = source;
    this.at = at;
  }
}

/** Advances a cluster after a command. If the gate blocks it, `advance` is called again once the gate opens. */
export function resumable(advance: () => void): void {
  const blocked = catchBlocked(advance);
  if (blocked === undefined) return;
  blocked.resume = () => resumable(advance);
  throw blocked;
}

export function catchBlocked(work: () => unknown): SandboxBlocked | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (error instanceof SandboxBlocked) return error;
    throw error;
  }
}

export class SandboxGate {
  needsConsent = false;
  /** Sources that have run or may run. Replays of the session's past are therefore never blocked. */
  #allowed = new Set<string>();
  #isLoaded = false;
  #onConsent: ((consent: Consent) => void) | undefined;
  readonly #load: () => Promise<void>;
  readonly #post: (message: SandboxMessage) => void;

  constructor(load: () => Promise<void>, post: (message: SandboxMessage) => void) {
    this.#load = load;
    this.#post = post;
  }

  check(source: string, now: Micros): void {
    if (!this.#isLoaded || !this.#allows(source)) throw new SandboxBlocked(source, now);
    this.#allowed.add(source);
  }

  /** Call before replaying another session. @returns a function that undoes this */
  forgetSources(): () => void {
    const previous = this.#allowed;
    this.#allowed = new Set();
    return () => void (this.#allowed = previous);
  }

  /** Gets consent if needed, then loads QuickJS. @returns the reason if the source still cannot run */
  async open(source: string): Promise<string | undefined> {
    if (!this.#allows(source)) {
      const consent = await new Promise<Consent>((resolve) => {
        this.#onConsent = resolve;
        this.#post({ t: "consent-request", source });
      });
      if (consent === "none") return "the controller's code was not allowed to run";
      if (consent === "all") this.needsConsent = false;
      this.#allowed.add(source);
    }
    try {
      await this.#load();
      this.#isLoaded = true;
      return undefined;
    } catch (error) {
      this.#post({ t: "sandbox-failed", error: String(error) });
      return "the JavaScript sandbox could not be loaded: check the connection and try again";
    }
  }

  receiveConsent(consent: Consent): void {
    this.#onConsent?.(consent);
  }

  #allows(source: string): boolean {
    return !this.needsConsent || this.#allowed.has(source);
  }
}
