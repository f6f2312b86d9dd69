/** The argo CLI: submits workflows and shows their status and logs. */
import { namespaceOption } from "../kit/flags";
import type { Task } from "../kit/kernel";
import { at, goFlags, KUBECONFIG_FLAGS, readJson, recordsIn, textIn } from "../kit/shared";
import { reportToolError, type ShellIo, type Tool } from "../kit/shell";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `all all-namespaces,A argo-base-href= argo-http1 argo-server,s= chunk-size= completed container,c=
  dry-run entrypoint= field-selector= force from= generate-name= gloglevel= grep= header,H= insecure-skip-verify,k
  instanceid= labels,l= log log-format= loglevel= name= no-color no-headers no-utf8 node-field-selector= older=
  output,o= parameter,p= parameter-file,f= prefix= priority= query-chunk-size= resubmitted running scheduled-time=
  secure,e selector= server-dry-run serviceaccount= short since-time= since= status= strict tail= timestamps
  verbose,v wait,w watch ${KUBECONFIG_FLAGS}`;

const SIGNS: Readonly<Record<string, string>> = { Succeeded: "✔", Failed: "✖", Running: "●" };

const FINISHED = "--for=jsonpath='{.status.finishedAt}'";

function* show(io: ShellIo, name: string, where: string): Task<number> {
  const found = readJson(yield* io.output(`kubectl get workflow ${name}${where} -o json`));
  if (found === undefined) return 1;
  const pods = readJson(
    yield* io.output(`kubectl get pods -l workflows.argoproj.io/workflow=${name}${where} -o json`),
  );
  const phase = textIn(at(found, "status"), "phase") || "Pending";
  const rows = { Name: name, Namespace: textIn(at(found, "metadata"), "namespace"), Status: phase };
  for (const [key, value] of Object.entries(rows)) io.out(`${`${key}:`.padEnd(21)}${value}\n`);
  io.out(`\nSTEP  PODNAME\n ${SIGNS[phase] ?? "◷"} ${name}\n`);
  for (const pod of recordsIn(at(pods, "items")))
    io.out(` ├─${SIGNS[textIn(pod["status"], "phase")] ?? "◷"} ${textIn(pod["metadata"], "name")}\n`);
  return 0;
}

export function* argo(io: ShellIo): Task<number> {
  const flags = goFlags(io.args, io.args.includes("logs") ? `follow,f previous,p ${FLAGS}` : FLAGS);
  if (["dry-run", "server-dry-run"].some(flags.has))
    return reportToolError(io, "a dry run is not modelled here");
  const where = namespaceOption(flags);
  const [verb = "", given = ""] = flags.rest;
  const newest = `kubectl get workflows${where} --sort-by=.metadata.creationTimestamp -o name | tail -1 | cut -d/ -f2`;
  const name = given === "@latest" ? (yield* io.output(newest)).trim() : given.replaceAll(/[^\w.:/-]/g, "");
  if (verb === "version") io.out("argo: v3.7.4\n");
  else if (verb === "list") return yield* io.runLine(`kubectl get workflows${where}`);
  else if (verb === "get") return yield* show(io, name, where);
  else if (verb === "delete") return yield* io.runLine(`kubectl delete workflow ${name}${where}`);
  else if (verb === "logs") {
    const all = `kubectl logs -l workflows.argoproj.io/workflow=${name}${where} --tail=-1 --prefix`;
    return yield* io.runLine(`${all} | sed -E 's#^\\[pod/([^/]*)/main\\]#\\1:#'`);
  } else if (verb === "submit") {
    const made = (yield* io.output(`kubectl create -f ${name}${where} -o name`)).trim().replace(/^.*\//, "");
    if (made === "") return 1;
    if (["watch", "wait", "log"].some(flags.has))
      yield* io.runLine(`kubectl wait ${FINISHED} workflow/${made}${where} --timeout=300s > /dev/null`);
    return yield* show(io, made, where);
  } else return reportToolError(io, "Here: argo submit, list, get, logs, delete, version");
  return 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = { argo: { run: argo } };
