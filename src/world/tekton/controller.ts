/** Tekton: runs a TaskRun as a pod with sequential steps, and a PipelineRun as ordered TaskRuns. */
import { formatTime, goText, pods, type Pod } from "../kit/api";
import type { RestClient } from "../kit/client";
import type { Controller } from "../kit/controller-image";
import { definitionOf } from "../kit/custom-kinds";
import type { Task } from "../kit/kernel";
import { getObject, orRetry, ownedBy, patchStatus } from "../kit/objects";
import { textAt, type Custom } from "../kit/operands";
import { substitute, valuesOf } from "../kit/parameters";
import { reconcile } from "../kit/reconcile";
import { at, isRecord, recordsIn, textIn, textsIn } from "../kit/shared";

const API = "tekton.dev/v1";
const TASKS = definitionOf(API, "Task", "tasks", true);
const TASK_RUNS = definitionOf(API, "TaskRun", "taskruns", true);
const PIPELINES = definitionOf(API, "Pipeline", "pipelines", true);
const PIPELINE_RUNS = definitionOf(API, "PipelineRun", "pipelineruns", true);

/** Substitutes a run's parameters, or their defaults, in part of a Task or Pipeline. */
function filled(spec: unknown, part: string, run: Custom): readonly Readonly<Record<string, unknown>>[] {
  const values = { ...valuesOf(at(spec, "params"), "default"), ...valuesOf(at(run.spec, "params")) };
  return recordsIn(substitute(at(spec, part), /\$\(params\.([\w-]+)\)/g, values));
}

/** Converts a step to a container. A script runs with the interpreter in its shebang. */
function containerOf(step: Readonly<Record<string, unknown>>, i: number): Readonly<Record<string, unknown>> {
  const { script: _script, name = `unnamed-${i}`, ...rest } = step;
  const script = textIn(step, "script");
  const shell = /^#!\s*(?:\/usr\/bin\/env\s+)?(\S+)/.exec(script)?.[1] ?? "/bin/sh";
  const command = script === "" ? {} : { command: [shell, "-c", script] };
  const volumeMounts = [...recordsIn(step["volumeMounts"]), { name: "workspace", mountPath: "/workspace" }];
  return { ...rest, ...command, name: `step-${goText(name)}`, volumeMounts };
}

const condition = (status: string, reason: string, message: string): object => ({
  conditions: [{ type: "Succeeded", status, reason, message }],
});
const stateOf = (run: unknown): unknown => recordsIn(at(run, "status.conditions"))[0]?.["status"];
const isDone = (run: unknown): boolean => stateOf(run) === "True" || stateOf(run) === "False";

export const tekton: Controller = (client, call) => {
  for (const [def, owned, advance] of [
    [PIPELINE_RUNS, TASK_RUNS, runPipeline],
    [TASK_RUNS, pods, runTask],
  ] as const)
    reconcile(client, call, {
      for: def,
      owns: [owned],
      *reconcile(run) {
        if (isDone(run)) return;
        const status = yield* advance(client, run);
        const now = formatTime(call.process.wallTime);
        const times = {
          startTime: textAt(run, "status.startTime", now),
          ...(isDone({ status }) && { completionTime: now }),
        };
        yield* patchStatus(client, def, run, { ...times, ...status });
      },
    });
};

/** Returns the inline spec, or fetches the referenced one. */
function* specOf(
  client: RestClient,
  run: Custom,
  def: typeof TASKS,
  inline: unknown,
  name: string,
): Task<unknown> {
  if (isRecord(inline)) return inline;
  return (yield* getObject(client, def, run.metadata.namespace, name))?.spec;
}

function* runTask(client: RestClient, run: Custom): Task<object> {
  const { namespace = "", name } = run.metadata;
  const ref = textIn(at(run.spec, "taskRef"), "name");
  const podName = `${name}-pod`;
  const found = yield* getObject(client, pods, namespace, podName);
  if (found !== undefined) return { ...conditionOf(found), podName };
  const spec = yield* specOf(client, run, TASKS, at(run.spec, "taskSpec"), ref);
  if (spec === undefined) {
    const why = `error when getting Task for TaskRun: tasks.tekton.dev "${ref}" not found`;
    return condition("False", "TaskRunResolutionFailed", why);
  }
  const steps = filled(spec, "steps", run).map(containerOf);
  const labels = {
    ...run.metadata.labels,
    "app.kubernetes.io/managed-by": "tekton-pipelines",
    "tekton.dev/taskRun": name,
    ...(ref !== "" && { "tekton.dev/task": ref }),
  };
  const podSpec = {
    restartPolicy: "Never",
    initContainers: steps.slice(0, -1),
    containers: steps.slice(-1),
    volumes: [...recordsIn(at(spec, "volumes")), { name: "workspace", emptyDir: {} }],
  };
  const pod = ownedBy(run, pods, { name: podName, labels }, { spec: podSpec });
  const made = yield* client.create(pods, namespace, pod);
  if (!made.ok) return condition("False", "CouldntCreatePod", made.error.message ?? "");
  return { ...condition("Unknown", "Started", "Not all Steps in the Task have finished executing"), podName };
}

function conditionOf({ status }: Pod): object {
  if (status.phase === "Succeeded")
    return condition("True", "Succeeded", "All Steps have completed executing");
  if (status.phase === "Failed") return condition("False", "Failed", "a step exited with an error");
  return condition("Unknown", "Running", "Not all Steps in the Task have finished executing");
}

function* runPipeline(client: RestClient, run: Custom): Task<object> {
  const { namespace = "", name } = run.metadata;
  const ref = textIn(at(run.spec, "pipelineRef"), "name");
  const spec = yield* specOf(client, run, PIPELINES, at(run.spec, "pipelineSpec"), ref);
  if (spec === undefined) {
    const why = `Error retrieving pipeline for pipelinerun ${namespace}/${name}: "${ref}" not found`;
    return condition("False", "CouldntGetPipeline", why);
  }
  const tasks = filled(spec, "tasks", run);
  const states = new Map<string, unknown>();
  for (const task of tasks) {
    const found = yield* getObject(client, TASK_RUNS, namespace, `${name}-${textIn(task, "name")}`);
    if (found !== undefined) states.set(textIn(task, "name"), stateOf(found) ?? "Unknown");
  }
  const [failed = 0, done = 0] = ["False", "True"].map(
    (wish) => [...states.values()].filter((one) => one === wish).length,
  );
  const isOver = failed > 0 || done === tasks.length;
  for (const task of tasks) {
    const isDue = textsIn(task["runAfter"]).every((before) => states.get(before) === "True");
    if (isOver || !isDue || states.has(textIn(task, "name"))) continue;
    const labels = { "tekton.dev/pipelineRun": name, "tekton.dev/pipelineTask": textIn(task, "name") };
    const given = Object.entries(task).filter(([key]) => ["taskRef", "taskSpec", "params"].includes(key));
    const metadata = { name: `${name}-${textIn(task, "name")}`, labels };
    const body = ownedBy(run, TASK_RUNS, metadata, { spec: Object.fromEntries(given) });
    orRetry(yield* client.create(TASK_RUNS, namespace, body));
  }
  const counts = `Tasks Completed: ${done + failed} (Failed: ${failed}, Cancelled 0), Skipped: 0`;
  if (!isOver) return condition("Unknown", "Running", counts);
  return failed > 0 ? condition("False", "Failed", counts) : condition("True", "Succeeded", counts);
}
