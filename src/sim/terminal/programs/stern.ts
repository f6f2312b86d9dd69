/** stern: the logs of all pods whose names fit an expression, as they are written. */
import type { Task } from "../../kernel/task";
import type { ShellIo } from "../../userland/shell-io";
import { quoted } from "../completion";
import { misused } from "../../userland/tools/inputs";
import { goOptions } from "../../userland/tools/options";

const LONG = {
  namespace: "n",
  "all-namespaces": "A",
  container: "c",
  selector: "l",
  since: "s",
  tail: "t",
  context: "x",
  "no-follow": "F",
};

export function* stern(io: ShellIo): Task<number> {
  const given = goOptions(io.args, { flags: "AF", values: "nclstx", long: LONG });
  const [query = "."] = given.rest;
  if (given.problem !== undefined || (given.rest.length === 0 && !given.has("l")))
    return misused(
      io,
      given.problem ?? "Here: stern POD-QUERY [-n NAMESPACE] [-c CONTAINER] [--since 5m] [--tail 10]",
    );
  const flag = (letter: string, name: string): string => {
    const value = given.value(letter);
    return value === undefined ? "" : ` --${name}=${quoted(value)}`;
  };
  const where = given.has("A") ? " -A" : flag("n", "namespace");
  const rows = "{range .items[*]}{.metadata.namespace}{'/'}{.metadata.name}{'\\n'}{end}".replaceAll("'", '"');
  const found = yield* io.output(
    `kubectl get pods${where}${flag("l", "selector")} -o jsonpath='${rows}' | grep -E /.*${quoted(query)}`,
  );
  const pods = found.split("\n").filter((row) => row !== "");
  const container = given.has("c") ? flag("c", "container") : " --all-containers";
  const more = `${container}${flag("s", "since")}${flag("t", "tail")}${given.has("F") ? "" : " -f"}`;
  const logs = pods.map((pod) => {
    const [namespace = "", name = ""] = pod.split("/");
    return `kubectl logs -n ${namespace} ${name} --prefix${more} &`;
  });
  if (pods.length === 0) return 0;
  // `[pod/web/nginx] GET /` is `web nginx GET /` to it.
  return yield* io.runLine(`{ ${logs.join(" ")} wait; } | sed -E 's#^\\[pod/([^/]*)/([^]]*)\\]#\\1 \\2#'`);
}
