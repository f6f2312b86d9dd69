import type { Consent, ConsentResponse } from "../protocol/sandbox";
import type { WorkerLease } from "./worker-pool";

/** The page's side of a worker's sandbox gate. */
export interface SandboxHandler {
  readonly needsConsent: () => boolean;
  readonly requestConsent: (source: string) => Promise<Consent>;
  readonly onLoadError: (error: string) => void;
}

export function respondWithConsent(worker: WorkerLease, source: string, handler: SandboxHandler): void {
  void handler
    .requestConsent(source)
    .then((consent) => worker.postMessage({ consent } satisfies ConsentResponse));
}
