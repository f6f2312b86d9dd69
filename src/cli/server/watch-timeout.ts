/**
 * Enforces watch timeouts in wall time. A simulated API server's clock may run 1,000 times faster than its clients',
 * so it would close watches constantly.
 */
import { randomInt } from "node:crypto";

/** The default timeout is 30 to 60 minutes (apiserver `pkg/endpoints/handlers/get.go`). */
const MIN_DEFAULT_S = 1800;
/** The timeout sent to the simulated server, longer than any session. */
const FOR_EVER_S = 2 ** 31 - 1;
/** The limit of `setTimeout`. */
const MAX_TIMEOUT_S = Math.floor(FOR_EVER_S / 1000);
const TIMEOUT_PARAM = /(?<=[?&]timeoutSeconds=)\d*(?=&|$)/;

export interface WatchTimeout {
  /** Path and query, with the simulated server's timeout effectively disabled. */
  readonly path: string;
  /** The watch's timeout in wall-clock seconds. */
  readonly seconds: number;
}

/** @param path a watch's path and query. A non-numeric timeout is left for the API server to reject. */
export function watchTimeoutOf(path: string): WatchTimeout {
  const requested = Number(TIMEOUT_PARAM.exec(path)?.[0] ?? 0);
  const seconds =
    requested === 0 ? MIN_DEFAULT_S + randomInt(MIN_DEFAULT_S) : Math.min(requested, MAX_TIMEOUT_S);
  const longer = path.includes("timeoutSeconds=")
    ? path.replace(TIMEOUT_PARAM, String(FOR_EVER_S))
    : `${path}${path.includes("?") ? "&" : "?"}timeoutSeconds=${FOR_EVER_S}`;
  return { path: longer, seconds };
}
