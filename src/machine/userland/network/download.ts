import type { Process } from "../../kernel/process";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { fetchUrl, siteHintFor, nextUrl, parseUrl } from "./http";
import { statusLine } from "../../../shared/http/status-line";
import { goFailure } from "./http-errors";
import type { Download } from "../io";
import type { Names } from "./resolver";

/** The redirect limit of Go's HTTP client. */
const REDIRECTS = 10;

/** Downloads a URL on behalf of an external program such as kubectl. */
export function* download(process: Process, names: Names, text: string): Task<Download> {
  let url = parseUrl(text);
  for (let turn = 0; url !== undefined && turn < REDIRECTS; turn++) {
    const outcome = yield* fetchUrl(process, { url }, { names, timeout: 30 * SECOND });
    const hint = siteHintFor(url, names, outcome);
    if (!outcome.ok) return { problem: goFailure(outcome, url), hint };
    const next = nextUrl(url, outcome);
    if (next === undefined) return { status: statusLine(outcome.status), body: outcome.body, hint };
    url = parseUrl(next);
  }
  return { problem: url === undefined ? "invalid URL" : `stopped after ${REDIRECTS} redirects` };
}
