/** Argo Workflows: runs each container template as a pod, in step or DAG order. */
import { formatTime, goText, pods } from "../kit/api";
import type { RestClient } from "../kit/client";
import type { Controller } from "../kit/controller-image";
import { definitionOf } from "../kit/custom-kinds";
import type { Task } from "../kit/kernel";
import { getObject, ownedBy, patchObject } from "../kit/objects";
import type { Custom } from "../kit/operands";
import { substitute, valuesOf, type Values } from "../kit/parameters";
import { reconcile } from "../kit/reconcile";
import { at, isRecord, listIn, longHash, recordsIn, textIn, textsIn } from "../kit/shared";

const KIND = definitionOf("argoproj.io/v1alpha1", "Workflow", "workflows", true);

type Template = Readonly<Record<string, unknown>>;
type Phase = "Pending" | "Running" | "Succeeded" | "Failed";

const INPUT = /\{\{inputs\.parameters\.([\w-]+)\}\}/g;
const GLOBAL = /\{\{workflow\.parameters\.([\w-]+)\}\}/g;
const filled = (part: unknown, inputs: Values, workflow: Values): unknown =>
  substitute(substitute(part, INPUT, inputs), GLOBAL, workflow);

/** Aggregates the phases of sequential or parallel steps. */
const together = (all: readonly Phase[]): Phase =>
  all.includes("Failed") ? "Failed" : all.every((one) => one === "Succeeded") ? "Succeeded" : "Running";

export const flow: Controller = (client, call) =>
  reconcile(client, call, {
    for: KIND,
    owns: [pods],
    reconcile: (one) => new Workflow(client, one).reconcile(),
  });

class Workflow {
  readonly #client: RestClient;
  readonly #it: Custom;
  readonly #values: Values;

  constructor(client: RestClient, it: Custom) {
    this.#client = client;
    this.#it = it;
    this.#values = valuesOf(at(it.spec, "arguments.parameters"));
  }

  *reconcile(): Task {
    const before = at(this.#it, "status");
    if (["Succeeded", "Failed"].includes(textIn(before, "phase"))) return;
    const phase = yield* this.#run(textIn(this.#it.spec, "entrypoint"), this.#it.metadata.name, this.#values);
    const now = formatTime(this.#client.process.wallTime);
    const isOver = phase === "Succeeded" || phase === "Failed";
    const startedAt = textIn(before, "startedAt") || now;
    const body = { status: { phase, startedAt, ...(isOver && { finishedAt: now }) } };
    yield* patchObject(this.#client, KIND, this.#it, body);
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

  /** Runs a template as a pod. The entrypoint's pod is named after the workflow. */
  *#pod(template: Template, path: string, inputs: Values): Task<Phase> {
    const { namespace = "", name } = this.#it.metadata;
    const own = path === name ? name : `${name}-${textIn(template, "name")}-${longHash(path, 2).slice(0, 9)}`;
    const phase = (yield* getObject(this.#client, pods, namespace, own))?.status.phase;
    if (phase !== undefined) return phase === "Succeeded" || phase === "Failed" ? phase : "Running";
    const written = filled(template["container"] ?? template["script"], inputs, this.#values);
    const { source, ...container } = isRecord(written) ? written : { source: undefined };
    const args = source === undefined ? {} : { args: ["-c", goText(source)] };
    const labels = { "workflows.argoproj.io/workflow": name, "workflows.argoproj.io/completed": "false" };
    const spec = { restartPolicy: "Never", containers: [{ ...container, ...args, name: "main" }] };
    const pod = ownedBy(this.#it, pods, { name: own, labels }, { spec });
    const made = yield* this.#client.create(pods, namespace, pod);
    return made.ok ? "Running" : "Failed";
  }
}
