/**
 * Enforces watch timeouts in wall time. A simulated API server's clock may run 1,000 times faster than its clients',
 * so it would close watches constantly.
 */
import { randomInt } from "node:crypto";

/** The default timeout is 30 to 60 minutes (apiserver `pkg/endpoints/handlers/get.go`). */
const LEAST_S = 1800;
/** The timeout sent to the simulated server, longer than any session. */
const FOR_EVER_S = 2 ** 31 - 1;
/** The limit of `setTimeout`. */
const MOST_S = Math.floor(FOR_EVER_S / 1000);
const ASKED = /(?<=[?&]timeoutSeconds=)\d*(?=&|$)/;

export interface Lasting {
  /** Path and query, with the simulated server's timeout effectively disabled. */
  readonly path: string;
  /** In wall time. */
  readonly seconds: number;
}

/** @param path a watch's path and query. A non-numeric timeout is left for the API server to reject. */
export function lastingOf(path: string): Lasting {
  const asked = Number(ASKED.exec(path)?.[0] ?? 0);
  const seconds = asked === 0 ? LEAST_S + randomInt(LEAST_S) : Math.min(asked, MOST_S);
  const longer = path.includes("timeoutSeconds=")
    ? path.replace(ASKED, String(FOR_EVER_S))
    : `${path}${path.includes("?") ? "&" : "?"}timeoutSeconds=${FOR_EVER_S}`;
  return { path: longer, seconds };
}
