/** tkn: starts Tekton tasks and pipelines and shows their logs. */
import { namespaceOption } from "../kit/flags";
import type { Task } from "../kit/kernel";
import { at, goFlags, readJson, recordsIn, textIn, type GoFlags } from "../kit/shared";
import { reportToolError, type ShellIo, type Tool } from "../kit/shell";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `all,a all-namespaces,A allow-missing-template-keys check component= context,c= dry-run
  exit-with-pipelinerun-error,E filename,f= finally-timeout= fzf,F image,i= kubeconfig,k= label= labels,l= last,L
  limit= log-failed long namespace,n= no-color,C no-headers output,o= param,p= pipeline-timeout= pod-template= prefix
  prefix-name= remote-bearer= remote-password= remote-skip-tls remote-username= resolvertype= reverse
  serviceaccount,s= show-managed-fields showlog skip-optional-workspace step= task-serviceaccount= task=
  tasks-timeout= template= timeout= timestamps,t use-param-defaults use-pipelinerun= use-taskrun= workspace,w=`;

const KINDS: Readonly<Record<string, string>> = {
  task: "task",
  pipeline: "pipeline",
  taskrun: "taskrun",
  tr: "taskrun",
  pipelinerun: "pipelinerun",
  pr: "pipelinerun",
};

/** Waits for completion, then prints each step's log, e.g. `[hello : echo] Hello World`. */
function* logs(io: ShellIo, kind: string, name: string, where: string): Task<number> {
  const wait = `kubectl wait --for=jsonpath='{.status.completionTime}' ${kind}/${name}${where} --timeout=300s`;
  if ((yield* io.runLine(`${wait} > /dev/null`)) !== 0) return 1;
  const label = kind === "taskrun" ? "taskRun" : "pipelineRun";
  const order = "--sort-by=.metadata.creationTimestamp";
  const found = readJson(
    yield* io.output(`kubectl get pods -l tekton.dev/${label}=${name}${where} ${order} -o json`),
  );
  for (const pod of recordsIn(at(found, "items"))) {
    const task = textIn(at(pod, "metadata.labels"), "tekton.dev/pipelineTask");
    const steps = [...recordsIn(at(pod, "spec.initContainers")), ...recordsIn(at(pod, "spec.containers"))];
    for (const step of steps.map((one) => textIn(one, "name"))) {
      const text = yield* io.output(`kubectl logs ${textIn(pod["metadata"], "name")}${where} -c ${step}`);
      const mark = `[${task === "" ? "" : `${task} : `}${step.replace(/^step-/, "")}]`;
      io.out(
        `${text
          .trimEnd()
          .split("\n")
          .map((line) => `${mark} ${line}\n`)
          .join("")}\n`,
      );
    }
  }
  return 0;
}

/** `tkn task start hello -p name=value` */
function* start(io: ShellIo, kind: string, name: string, flags: GoFlags): Task<number> {
  const where = namespaceOption(flags);
  const params = flags.all("param").map((pair) => ({
    name: pair.replace(/=.*$/s, ""),
    value: pair.slice(pair.indexOf("=") + 1),
  }));
  const run = kind === "task" ? "TaskRun" : "PipelineRun";
  const body = {
    apiVersion: "tekton.dev/v1",
    kind: run,
    metadata: { generateName: `${name}-run-` },
    spec: { [`${kind}Ref`]: { name }, ...(params.length > 0 && { params }) },
  };
  const stdin = JSON.stringify(body);
  const made = yield* io.output(
    `printf %s '${stdin.replaceAll("'", "")}' | kubectl create${where} -f - -o name`,
  );
  if (made === "") return 1;
  const fresh = made.trim().replace(/^.*\//, "");
  io.out(`${run} started: ${fresh}\n\nIn order to track the ${run} progress run:\n`);
  io.out(`tkn ${run.toLowerCase()} logs ${fresh} -f\n`);
  return 0;
}

export function* tkn(io: ShellIo): Task<number> {
  const own = io.args.some((arg) => /^(?:pr$|pipeline)/.test(arg)) ? "follow,f task,t=" : "follow,f";
  const flags = goFlags(io.args, `${io.args.includes("logs") ? own : ""} ${FLAGS}`);
  if (flags.has("dry-run")) return reportToolError(io, "a dry run is not modelled here");
  const where = namespaceOption(flags);
  const [what = "", verb = "", given = ""] = flags.rest;
  if (what === "version") {
    io.out("Client version: 0.43.0\n");
    return 0;
  }
  const kind = Object.hasOwn(KINDS, what) ? (KINDS[what] ?? "") : "";
  if (kind === "")
    return reportToolError(
      io,
      "Here: tkn task, pipeline, taskrun, pipelinerun; with start, list, logs, describe",
    );
  const last = `kubectl get ${kind}${where} --sort-by=.metadata.creationTimestamp -o name | tail -1 | cut -d/ -f2`;
  const name = flags.has("last") ? (yield* io.output(last)).trim() : given.replaceAll(/[^\w.-]/g, "");
  if (verb === "logs") return yield* logs(io, kind, name, where);
  if (verb === "start") return yield* start(io, kind, name, flags);
  if (verb === "describe") return yield* io.runLine(`kubectl describe ${kind} ${name}${where}`);
  return yield* io.runLine(`kubectl get ${kind}${where}`);
}

export const TOOLS: Readonly<Record<string, Tool>> = { tkn: { run: tkn } };
