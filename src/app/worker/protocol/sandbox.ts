/** Messages about the sandbox that runs a controller's code. */

export type SandboxMessage =
  /** This source is about to run. The worker waits for a `ConsentResponse`. */
  | { readonly t: "consent-request"; readonly source: string }
  /** QuickJS could not be loaded. The next attempt to advance time tries again. */
  | { readonly t: "sandbox-failed"; readonly error: string };

/** Permission to run all of the session's code, only the source in question, or none. */
export type Consent = "all" | "source" | "none";

export interface ConsentResponse {
  readonly consent: Consent;
}
