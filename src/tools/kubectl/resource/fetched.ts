import type { Task } from "../../../machine/kernel/task";
import type { ProgramIo } from "../../../machine/userland/io";
import { fail, Failure } from "../cli/failure";
import { goQuote } from "../cli/quote";

/** Downloads a URL. @throws Failure if the download fails */
export function* fetched(io: ProgramIo, url: string): Task<string> {
  const response = yield* io.download(url);
  const hint = response.hint === undefined ? "" : `\n${response.hint}`;
  if ("problem" in response) {
    const message = response.problem + hint;
    throw new Failure({ type: "transport", url: `Get "${url}"`, host: url, message });
  }
  const { status, body } = response;
  if (status === "200 OK") return body;
  const code = status.slice(0, 3);
  throw fail(`unable to read URL ${goQuote(url)}, server reported ${status}, status code=${code}${hint}`);
}
