/** Reads a control plane component's error from its container's log. */
import { readJson } from "../../shared/data/read-json";
import { textIn } from "../../shared/data/record";
import type { ContainerShim } from "../../kubernetes/node/runtime/shims";

const LAST_LINES = 24;
const MAX_ERROR_LENGTH = 240;

const KLOG_HEADER = /^[IWEF]\d{4} [^\]]*\] /;

/** Drops the time and the source file of klog's and etcd's formats. */
export function messageOf(line: string): string {
  if (line.startsWith("{")) {
    const entry = readJson(line);
    return [textIn(entry, "msg"), textIn(entry, "error")].filter(Boolean).join(": ");
  }
  const text = line.replace(KLOG_HEADER, "");
  return /\berr="((?:[^"\\]|\\.)*)"/.exec(text)?.[1]?.replaceAll(/\\(["\\])/g, "$1") ?? text;
}

/** Go wraps errors from the outside in, so a long one begins with the action and ends with the reason. */
export const shortError = (error: string): string =>
  error.length > MAX_ERROR_LENGTH
    ? `${error.slice(0, MAX_ERROR_LENGTH / 2)}…${error.slice(-MAX_ERROR_LENGTH / 2)}`
    : error;

/** The last line that is more than information; with `text`, the last that contains it. "" if there is none. */
export function lastError({ logFile }: ContainerShim, text = ""): string {
  const line = logFile
    .tail(LAST_LINES, Infinity)
    .split("\n")
    .findLast((one) => /^(?!I\d{4} |\{"level":"info")\S/.test(one) && one.includes(text));
  return messageOf(line ?? "");
}
