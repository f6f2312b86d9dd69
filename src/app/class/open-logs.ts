/** Selects and opens the transport for a page's class logs. */
import type { ClassLogs } from "./log";
import { NatsLogs } from "./nats-logs";
import {
  CLASS_CODE_HEADER,
  CLASS_KEY_HEADER,
  CLASS_PATH,
  type ClassOffer,
} from "../../shared/contracts/class-offer";
import { ServerLogs } from "./server-logs";
import { openTabLogs } from "./tab-logs";

/** Opens the logs of an offer or, without one, the logs shared between this browser's windows. */
export function openLogs(offer?: ClassOffer): ClassLogs {
  if (offer === undefined) return openTabLogs();
  const { token, nats } = offer;
  return nats ? new NatsLogs(location.origin, nats, offer) : new ServerLogs(location.origin, token);
}

/** `limited`: too many wrong codes were tried. */
export type Refusal = "wrong" | "limited";

/** Requests the offer that a key or the class's code unlocks. Rejects if the server is unreachable. */
export async function fetchClassOffer(
  proof: { readonly key: string } | { readonly code: string },
): Promise<ClassOffer | Refusal> {
  const [name, value] = "key" in proof ? [CLASS_KEY_HEADER, proof.key] : [CLASS_CODE_HEADER, proof.code];
  const response = await fetch(CLASS_PATH, { headers: { [name]: value }, cache: "no-store" });
  if (response.status === 403) return "wrong";
  if (response.status === 429) return "limited";
  // A tunnel responds in place of a server that has stopped.
  if (!response.ok) throw new Error(`the class server responded with ${response.status}`);
  return (await response.json()) as ClassOffer;
}
