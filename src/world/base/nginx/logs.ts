/** nginx log files. The image links them to the container's output; on a volume they are regular files. */
import { isMounted, type Call } from "../../kit/runtime";
import { FileError } from "../../kit/shell";

export const ACCESS_LOG = "/var/log/nginx/access.log";
export const ERROR_LOG = "/var/log/nginx/error.log";

const isLink = (call: Call, path: string): boolean =>
  path.startsWith("/dev/std") ||
  ((path === ACCESS_LOG || path === ERROR_LOG) && !isMounted(call.context.container, path));

/** Creates a regular log file at startup, like nginx. May throw a `FileError`. */
export function openLog(call: Call, path: string): void {
  if (path !== "off" && !isLink(call, path) && !call.files.isFile(path)) call.files.write(path, "");
}

/** Appends a line to a log. Pass a function to format the line lazily. */
export function writeLog(call: Call, path: string, line: string | (() => string)): void {
  if (path === "off" || path === "/dev/null") return;
  if (isLink(call, path)) {
    if (typeof line === "string") call.out(`${line}\n`);
    else call.context.log(line);
    return;
  }
  try {
    call.files.write(path, `${call.files.read(path) ?? ""}${typeof line === "string" ? line : line()}\n`);
  } catch (e) {
    // nginx keeps serving when the disk is full.
    if (!(e instanceof FileError)) throw e;
  }
}
