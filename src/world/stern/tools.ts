/** stern: tails the logs of all pods whose names match a pattern. */
import type { Task } from "../kit/kernel";
import { shellWord, tryGoFlags } from "../kit/shared";
import { reportToolError, type ShellIo, type Tool } from "../kit/shell";

const FLAGS = "namespace,n= all-namespaces,A container,c= selector,l= since,s= tail= context= no-follow";

/** The poll interval for new pods, in seconds. */
const LOOKS_AFTER = 2;

export function* stern(io: ShellIo): Task<number> {
  const given = tryGoFlags(io.args, FLAGS);
  const [query = "."] = given.rest;
  if (given.problem !== undefined || (given.rest.length === 0 && !given.has("selector")))
    return reportToolError(
      io,
      given.problem ?? "Here: stern POD-QUERY [-n NAMESPACE] [-c CONTAINER] [--since 5m] [--tail 10]",
    );
  const flag = (name: string): string => {
    const value = given.value(name);
    return value === undefined ? "" : ` --${name}=${shellWord(value)}`;
  };
  const where = given.has("all-namespaces") ? " -A" : flag("namespace");
  const rows = '{range .items[*]}{.metadata.uid}:{.metadata.namespace}/{.metadata.name}{"\\n"}{end}';
  const begun = `${where}${flag("selector")} --field-selector=status.phase!=Pending`;
  const pods = `kubectl get pods${begun} -o jsonpath='${rows}' | grep -E /.*${shellWord(query)}`;
  const container = given.has("container") ? flag("container") : " --all-containers";
  const more = `${container}${flag("since")}${flag("tail")}${given.has("no-follow") ? "" : " -f"}`;
  const follow = `pod=\${one#*:}; kubectl logs -n \${pod%/*} \${pod#*/} --prefix${more} &`;
  const round = `for one in $(${pods}); do case $seen in *$one*) ;; *) seen="$seen $one"; ${follow} ;; esac; done`;
  const script = given.has("no-follow")
    ? `${round}; wait`
    : `trap 'kill $(jobs -p) 2> /dev/null; exit' INT; while :; do ${round}; sleep ${LOOKS_AFTER}; done`;
  // Convert `[pod/web/nginx] GET /` to stern's format, `web nginx GET /`.
  return yield* io.runLine(`sh -c ${shellWord(script)} | sed -E 's#^\\[pod/([^/]*)/([^]]*)\\]#\\1 \\2#'`);
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  stern: { run: stern, on: ["workstation"], help: ["web", "follows the logs of many pods"] },
};
