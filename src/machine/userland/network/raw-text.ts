/** Non-HTTP data from `nc` and `telnet` is carried in a request body. The response has status 0. */
import { isRecord } from "../../../shared/data/record";

/** The pseudo-method that marks a raw text request. */
export const RAW_TEXT = "TEXT";

/** Returns the payload of a raw text request, or undefined for other requests. */
export function rawTextOf(request: unknown): string | undefined {
  if (!isRecord(request) || request["method"] !== RAW_TEXT) return undefined;
  const { body } = request;
  return typeof body === "string" ? body : "";
}
