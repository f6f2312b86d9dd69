/**
 * The JSON messages of `pods/NAME/portforward`: from the client on channel 0, from the pod's node on channel 1. They
 * carry the simulated network's records where a real client tunnels bytes.
 */

/** `id` numbers the client's connections, `call` the requests on one of them. */
export type ForwardInput =
  | { readonly t: "connect"; readonly id: number; readonly port: number }
  | { readonly t: "ask"; readonly id: number; readonly call: number; readonly request?: unknown }
  /** Further input for a server whose response is still streaming. */
  | { readonly t: "say"; readonly id: number; readonly call: number; readonly item?: unknown }
  | { readonly t: "cancel"; readonly id: number; readonly call: number }
  | { readonly t: "close"; readonly id: number };

export type ForwardOutput =
  /** `certificate` is set if the target serves TLS. */
  | { readonly t: "connected"; readonly id: number; readonly certificate?: unknown }
  /** The connection could not be opened, or was lost. */
  | { readonly t: "failed"; readonly id: number; readonly error: string }
  /** `more` is set if stream items follow. */
  | {
      readonly t: "answer";
      readonly id: number;
      readonly call: number;
      readonly value?: unknown;
      readonly more: boolean;
    }
  | { readonly t: "item"; readonly id: number; readonly call: number; readonly item?: unknown }
  | { readonly t: "end"; readonly id: number; readonly call: number };

/** Parses an untrusted client message; undefined if invalid. */
export function readForwardInput(text: string): ForwardInput | undefined {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return undefined;
  }
  type Member = "t" | "id" | "call" | "port" | "request";
  const { t, id, call, port, request } = (parsed ?? {}) as Partial<Record<Member, unknown>>;
  if (!Number.isSafeInteger(id)) return undefined;
  // Simulated requests are always objects.
  if (t === "ask" && (typeof request !== "object" || request === null)) return undefined;
  const known =
    t === "close" ||
    (t === "connect" && Number.isInteger(port) && (port as number) > 0 && (port as number) < 65_536) ||
    ((t === "ask" || t === "say" || t === "cancel") && Number.isSafeInteger(call));
  return known ? (parsed as ForwardInput) : undefined;
}
