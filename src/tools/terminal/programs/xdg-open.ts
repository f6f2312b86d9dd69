/** `xdg-open` and its equivalents: open a URL in the workstation's browser. */
import type { Task } from "../../../machine/kernel/task";
import { parseUrl } from "../../../machine/userland/network/http";
import type { ShellIo, ShellProgram } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";

function* xdgOpen(io: ShellIo): Task<number> {
  const url = io.args.find((arg) => !arg.startsWith("-")) ?? "";
  if (parseUrl(url) === undefined)
    return reportToolError(io, `only URLs are supported: ${io.name} http://ADDRESS:PORT`, 1);
  const { browse } = io.place.screen;
  if (browse === undefined) return reportToolError(io, `no method available for opening '${url}'`, 3);
  browse(url);
  return 0;
}

export const browsers = ["xdg-open", "open", "sensible-browser", "firefox", "google-chrome"].map(
  (name): [string, ShellProgram] => [name, xdgOpen],
);
