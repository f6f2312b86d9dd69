/** Argo Workflows: each template with a container becomes a pod, in the order of steps or of what depends on what. */
import { longHash } from "../../shared/hash";
import { at, isRecord, listIn, recordsIn, textIn, textsIn } from "../../shared/record";
import { controllerRef, formatTime, goText, pods, type ApiObject } from "../kit/api";
import type { RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import { SECOND, type Task } from "../kit/kernel";
import type { Custom } from "../kit/operands";

const KIND = definitionOf("argoproj.io/v1alpha1", "Workflow", "workflows", true);

type Values = Readonly<Record<string, string>>;
type Template = Readonly<Record<string, unknown>>;
type Phase = "Pending" | "Running" | "Succeeded" | "Failed";

const valuesOf = (parameters: unknown): Values =>
  Object.fromEntries(recordsIn(parameters).map((one) => [textIn(one, "name"), goText(one["value"] ?? "")]));

/** Puts values where `{{inputs.parameters.NAME}}` and `{{workflow.parameters.NAME}}` stand. */
function filled(part: unknown, inputs: Values, workflow: Values): unknown {
  if (typeof part === "string")
    return part.replaceAll(
      /\{\{(inputs|workflow)\.parameters\.([\w-]+)\}\}/g,
      (whole, of: string, name: string) => (of === "inputs" ? inputs : workflow)[name] ?? whole,
    );
  if (Array.isArray(part)) return part.map((one: unknown) => filled(one, inputs, workflow));
  if (!isRecord(part)) return part;
  return Object.fromEntries(
    Object.entries(part).map(([key, value]) => [key, filled(value, inputs, workflow)]),
  );
}

/** How all of several are, if one after the other or side by side. */
const together = (all: readonly Phase[]): Phase =>
  all.includes("Failed") ? "Failed" : all.every((one) => one === "Succeeded") ? "Succeeded" : "Running";

export function* flow(client: RestClient): Task {
  for (;;) {
    const found = yield* client.list(KIND, undefined, { quiet: true });
    for (const one of found.ok ? found.value.items : [])
      if (!["Succeeded", "Failed"].includes(textIn(at(one, "status"), "phase")))
        yield* new Workflow(client, one).tend();
    yield 1 * SECOND;
  }
}

class Workflow {
  readonly #client: RestClient;
  readonly #it: Custom;
  readonly #values: Values;

  constructor(client: RestClient, it: Custom) {
    this.#client = client;
    this.#it = it;
    this.#values = valuesOf(at(it.spec, "arguments.parameters"));
  }

  *tend(): Task {
    const { namespace, name } = this.#it.metadata;
    const phase = yield* this.#run(textIn(this.#it.spec, "entrypoint"), name, this.#values);
    const before = at(this.#it, "status");
    if (textIn(before, "phase") === phase) return;
    const now = formatTime(this.#client.process.kernel.now);
    const isOver = phase === "Succeeded" || phase === "Failed";
    const startedAt = textIn(before, "startedAt") || now;
    const body = { status: { phase, startedAt, ...(isOver && { finishedAt: now }) } };
    yield* this.#client.patch(KIND, namespace, name, { type: "merge", body });
  }

  *#run(name: string, path: string, given: Values): Task<Phase> {
    const template = recordsIn(at(this.#it.spec, "templates")).find((one) => one["name"] === name);
    if (template === undefined) return "Failed";
    const inputs = { ...valuesOf(at(template, "inputs.parameters")), ...given };
    const { steps, dag } = { steps: template["steps"], dag: at(template, "dag.tasks") };
    if (steps !== undefined) {
      for (const [i, group] of listIn(steps).entries()) {
        const phase = yield* this.#all(recordsIn(group), `${path}[${i}]`, inputs);
        if (phase !== "Succeeded") return phase;
      }
      return "Succeeded";
    }
    if (dag === undefined) return yield* this.#pod(template, path, inputs);
    const phases = new Map<string, Phase>();
    for (const task of recordsIn(dag)) {
      const needs = [...textsIn(task["dependencies"]), ...textIn(task, "depends").split(/[^\w-]+/)].filter(
        (one) => one !== "",
      );
      const isDue = needs.every((need) => phases.get(need) === "Succeeded");
      phases.set(textIn(task, "name"), isDue ? yield* this.#all([task], path, inputs) : "Pending");
    }
    return together([...phases.values()]);
  }

  *#all(tasks: readonly Template[], path: string, inputs: Values): Task<Phase> {
    const phases: Phase[] = [];
    for (const task of tasks) {
      const given = valuesOf(filled(at(task, "arguments.parameters"), inputs, this.#values));
      phases.push(yield* this.#run(textIn(task, "template"), `${path}.${textIn(task, "name")}`, given));
    }
    return together(phases);
  }

  /** The pod of a template; the first one has the workflow's own name. */
  *#pod(template: Template, path: string, inputs: Values): Task<Phase> {
    const { namespace = "", name } = this.#it.metadata;
    const own = path === name ? name : `${name}-${textIn(template, "name")}-${longHash(path, 2).slice(0, 9)}`;
    const known = yield* this.#client.get(pods, namespace, own, { quiet: true });
    if (known.ok) {
      const { phase } = known.value.status;
      return phase === "Succeeded" || phase === "Failed" ? phase : "Running";
    }
    const written = filled(template["container"] ?? template["script"], inputs, this.#values);
    const { source, ...container } = isRecord(written) ? written : { source: undefined };
    const args = source === undefined ? {} : { args: ["-c", goText(source)] };
    const pod: ApiObject & { readonly spec: object } = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: {
        name: own,
        namespace,
        labels: { "workflows.argoproj.io/workflow": name, "workflows.argoproj.io/completed": "false" },
        ownerReferences: [controllerRef(this.#it)],
      },
      spec: { restartPolicy: "Never", containers: [{ ...container, ...args, name: "main" }] },
    };
    const made = yield* this.#client.create(pods, namespace, pod);
    return made.ok ? "Running" : "Failed";
  }
}
