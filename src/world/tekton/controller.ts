/** Tekton: a TaskRun is a pod whose steps run one after the other, and a PipelineRun makes TaskRuns in their order. */
import { at, isRecord, recordsIn, textIn, textsIn } from "../../shared/record";
import { controllerRef, formatTime, goText, pods, type ApiObject, type Pod } from "../kit/api";
import type { RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import { SECOND, type Task } from "../kit/kernel";
import type { Custom } from "../kit/operands";

const API = "tekton.dev/v1";
const TASKS = definitionOf(API, "Task", "tasks", true);
const TASK_RUNS = definitionOf(API, "TaskRun", "taskruns", true);
const PIPELINES = definitionOf(API, "Pipeline", "pipelines", true);
const PIPELINE_RUNS = definitionOf(API, "PipelineRun", "pipelineruns", true);
const INTERVAL = 1 * SECOND;

type Values = ReadonlyMap<string, string>;

/** Values of parameters: those that are given, and before them those that are usual. */
const valuesOf = (declared: unknown, given: unknown): Values =>
  new Map([
    ...recordsIn(declared).map((one) => [textIn(one, "name"), goText(one["default"] ?? "")] as const),
    ...recordsIn(given).map((one) => [textIn(one, "name"), goText(one["value"] ?? "")] as const),
  ]);

/** Puts values where `$(params.NAME)` stands, wherever that is. */
function filled(part: unknown, values: Values): unknown {
  if (typeof part === "string")
    return part.replaceAll(/\$\(params\.([\w-]+)\)/g, (whole, name: string) => values.get(name) ?? whole);
  if (Array.isArray(part)) return part.map((one: unknown) => filled(one, values));
  if (!isRecord(part)) return part;
  return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, filled(value, values)]));
}

/** A step as a container: a script is run by the shell that its first line names. */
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

export class Runs {
  readonly #client: RestClient;

  constructor(client: RestClient) {
    this.#client = client;
  }

  *run(): Task {
    for (;;) {
      for (const one of yield* this.#open(PIPELINE_RUNS)) yield* this.#pipeline(one);
      for (const one of yield* this.#open(TASK_RUNS)) yield* this.#task(one);
      yield INTERVAL;
    }
  }

  /** Those that have not come to their end. */
  *#open(def: typeof TASK_RUNS): Task<readonly Custom[]> {
    const found = yield* this.#client.list(def, undefined, { quiet: true });
    const all = found.ok ? found.value.items : [];
    return all.filter((one) => !["True", "False"].includes(String(stateOf(one))));
  }

  /** What is written out, or what stands under a name. */
  *#specOf(run: Custom, def: typeof TASKS, inline: unknown, name: string): Task<unknown> {
    if (isRecord(inline)) return inline;
    const found = yield* this.#client.get(def, run.metadata.namespace, name, { quiet: true });
    return found.ok ? found.value.spec : undefined;
  }

  *#task(run: Custom): Task {
    const { namespace = "", name } = run.metadata;
    const ref = textIn(at(run.spec, "taskRef"), "name");
    const found = yield* this.#client.get(pods, namespace, `${name}-pod`, { quiet: true });
    if (found.ok) return yield* this.#tell(TASK_RUNS, run, this.#fate(found.value));
    const spec = yield* this.#specOf(run, TASKS, at(run.spec, "taskSpec"), ref);
    if (spec === undefined) {
      const why = `error when getting Task for TaskRun: tasks.tekton.dev "${ref}" not found`;
      return yield* this.#tell(TASK_RUNS, run, condition("False", "TaskRunResolutionFailed", why));
    }
    const values = valuesOf(at(spec, "params"), at(run.spec, "params"));
    const steps = recordsIn(filled(at(spec, "steps"), values)).map(containerOf);
    const labels = {
      ...run.metadata.labels,
      "app.kubernetes.io/managed-by": "tekton-pipelines",
      "tekton.dev/taskRun": name,
      ...(ref !== "" && { "tekton.dev/task": ref }),
    };
    const pod: ApiObject & { readonly spec: object } = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: `${name}-pod`, namespace, labels, ownerReferences: [controllerRef(run)] },
      spec: {
        restartPolicy: "Never",
        initContainers: steps.slice(0, -1),
        containers: steps.slice(-1),
        volumes: [...recordsIn(at(spec, "volumes")), { name: "workspace", emptyDir: {} }],
      },
    };
    const made = yield* this.#client.create(pods, namespace, pod);
    const status = made.ok
      ? {
          ...condition("Unknown", "Started", "Not all Steps in the Task have finished executing"),
          podName: `${name}-pod`,
        }
      : condition("False", "CouldntCreatePod", made.error.message ?? "");
    yield* this.#tell(TASK_RUNS, run, { ...status, startTime: formatTime(this.#client.process.kernel.now) });
  }

  #fate({ status }: Pod): object {
    if (status.phase === "Succeeded")
      return condition("True", "Succeeded", "All Steps have completed executing");
    if (status.phase === "Failed") return condition("False", "Failed", "a step exited with an error");
    return condition("Unknown", "Running", "Not all Steps in the Task have finished executing");
  }

  *#pipeline(run: Custom): Task {
    const { namespace = "", name } = run.metadata;
    const ref = textIn(at(run.spec, "pipelineRef"), "name");
    const spec = yield* this.#specOf(run, PIPELINES, at(run.spec, "pipelineSpec"), ref);
    if (spec === undefined) {
      const why = `Error retrieving pipeline for pipelinerun ${namespace}/${name}: "${ref}" not found`;
      return yield* this.#tell(PIPELINE_RUNS, run, condition("False", "CouldntGetPipeline", why));
    }
    const tasks = recordsIn(filled(at(spec, "tasks"), valuesOf(at(spec, "params"), at(run.spec, "params"))));
    const states = new Map<string, unknown>();
    for (const task of tasks) {
      const found = yield* this.#client.get(TASK_RUNS, namespace, `${name}-${textIn(task, "name")}`, {
        quiet: true,
      });
      if (found.ok) states.set(textIn(task, "name"), stateOf(found.value) ?? "Unknown");
    }
    const [failed, done] = ["False", "True"].map(
      (wish) => [...states.values()].filter((one) => one === wish).length,
    );
    const isOver = (failed ?? 0) > 0 || done === tasks.length;
    for (const task of tasks) {
      const isDue = textsIn(task["runAfter"]).every((before) => states.get(before) === "True");
      if (isOver || !isDue || states.has(textIn(task, "name"))) continue;
      const labels = { "tekton.dev/pipelineRun": name, "tekton.dev/pipelineTask": textIn(task, "name") };
      const { taskRef, taskSpec, params } = task;
      const body: ApiObject & { readonly spec: object } = {
        apiVersion: API,
        kind: "TaskRun",
        metadata: {
          name: `${name}-${textIn(task, "name")}`,
          namespace,
          labels,
          ownerReferences: [controllerRef(run)],
        },
        spec: {
          ...(isRecord(taskRef) && { taskRef }),
          ...(isRecord(taskSpec) && { taskSpec }),
          ...(params !== undefined && { params }),
        },
      };
      yield* this.#client.create(TASK_RUNS, namespace, body);
    }
    const counts = `Tasks Completed: ${(done ?? 0) + (failed ?? 0)} (Failed: ${failed ?? 0}, Cancelled 0), Skipped: 0`;
    const status = !isOver
      ? condition("Unknown", "Running", counts)
      : (failed ?? 0) > 0
        ? condition("False", "Failed", counts)
        : condition("True", "Succeeded", counts);
    yield* this.#tell(PIPELINE_RUNS, run, status);
  }

  *#tell(def: typeof TASK_RUNS, run: Custom, status: object): Task {
    const before = at(run, "status");
    const isSame = Object.entries(status).every(
      ([key, value]) => JSON.stringify(at(before, key)) === JSON.stringify(value),
    );
    if (isSame) return;
    const now = formatTime(this.#client.process.kernel.now);
    const isOver = ["True", "False"].includes(String(stateOf({ status })));
    const times = { startTime: textIn(before, "startTime") || now, ...(isOver && { completionTime: now }) };
    const { namespace, name } = run.metadata;
    const body = { status: { ...times, ...status } };
    yield* this.#client.patch(def, namespace, name, { type: "merge", body, subresource: "status" });
  }
}
