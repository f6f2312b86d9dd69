/** Non-HTTP data from `nc` and `telnet` is carried in a request body. The response has status 0. */
import { isRecord } from "../../../shared/data/record";

/** The method of such requests. */
export const RAW_TEXT = "TEXT";

/** undefined: the request is another. */
export function rawTextOf(request: unknown): string | undefined {
  if (!isRecord(request) || request["method"] !== RAW_TEXT) return undefined;
  const { body } = request;
  return typeof body === "string" ? body : "";
}
