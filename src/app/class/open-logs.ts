/** Selects and opens the transport for a page's class logs. */
import type { ClassLogs } from "./log";
import { NatsLogs } from "./nats-logs";
import { CLASS_KEY_HEADER, CLASS_PATH, type ClassOffer } from "../../shared/contracts/class-offer";
import { ServerLogs } from "./server-logs";
import { openTabLogs } from "./tab-logs";

/** Opens the logs of an offer or, without one, the logs shared between this browser's windows. */
export function openLogs(offer?: ClassOffer): ClassLogs {
  if (offer === undefined) return openTabLogs();
  const { token, nats } = offer;
  return nats ? new NatsLogs(location.origin, nats, token) : new ServerLogs(location.origin, token);
}

/**
 * Requests this page's role from the class server: console with a key, otherwise student. Rejects if the server is
 * unreachable, or with its message if the key is wrong.
 */
export async function fetchClassOffer(key?: string): Promise<ClassOffer> {
  const headers = key === undefined ? {} : { [CLASS_KEY_HEADER]: key };
  const response = await fetch(CLASS_PATH, { headers, cache: "no-store" });
  if (!response.ok) throw new Error((await response.text()).trim());
  return (await response.json()) as ClassOffer;
}
