/** stern: the logs of all pods whose names fit an expression, as they are written. */
import { shellWord } from "../../shared/shell-word";
import type { Task } from "../kit/kernel";
import { goOptions, misused, type ShellIo, type Tool } from "../kit/shell";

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

/** Seconds after which it looks for new pods. */
const LOOKS_AFTER = 2;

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
    return value === undefined ? "" : ` --${name}=${shellWord(value)}`;
  };
  const where = given.has("A") ? " -A" : flag("n", "namespace");
  const rows = '{range .items[*]}{.metadata.uid}:{.metadata.namespace}/{.metadata.name}{"\\n"}{end}';
  const begun = `${where}${flag("l", "selector")} --field-selector=status.phase!=Pending`;
  const pods = `kubectl get pods${begun} -o jsonpath='${rows}' | grep -E /.*${shellWord(query)}`;
  const container = given.has("c") ? flag("c", "container") : " --all-containers";
  const more = `${container}${flag("s", "since")}${flag("t", "tail")}${given.has("F") ? "" : " -f"}`;
  const follow = `pod=\${one#*:}; kubectl logs -n \${pod%/*} \${pod#*/} --prefix${more} &`;
  const round = `for one in $(${pods}); do case $seen in *$one*) ;; *) seen="$seen $one"; ${follow} ;; esac; done`;
  const script = given.has("F")
    ? `${round}; wait`
    : `trap 'kill $(jobs -p) 2> /dev/null; exit' INT; while :; do ${round}; sleep ${LOOKS_AFTER}; done`;
  // `[pod/web/nginx] GET /` is `web nginx GET /` to it.
  return yield* io.runLine(`sh -c ${shellWord(script)} | sed -E 's#^\\[pod/([^/]*)/([^]]*)\\]#\\1 \\2#'`);
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  stern: { run: stern, on: ["workstation"], help: ["web", "follows the logs of many pods"] },
};
