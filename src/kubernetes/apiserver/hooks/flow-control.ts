/**
 * Creates the default priority levels and FlowSchemas, reverts changes to them (`pkg/registry/flowcontrol/ensurer`),
 * and reports whether each schema's level exists (apiserver `pkg/util/flowcontrol/apf_controller.go`).
 */
import { ok } from "../../../shared/result";
import { deepEqual } from "../../../shared/data/deep-equal";
import { AUTO_UPDATE, DEFAULT_FLOW_SCHEMAS, DEFAULT_PRIORITY_LEVELS } from "../../api/kinds/flow-defaults";
import { flowSchemas } from "../../api/kinds/flow-schema";
import { priorityLevelConfigurations } from "../../api/kinds/priority-level-configuration";
import type { ResourceDefinition } from "../../api/resource";
import { formatTime } from "../../../shared/time/time";
import type { ApiObject, FlowSchema } from "../../api/types";
import { Signal, within, type Task } from "../../../machine/kernel/task";
import { MINUTE, type Micros } from "../../../machine/kernel/time";
import { createObject } from "../registry/create";
import { guaranteedUpdate, KEEP } from "../registry/guaranteed-update";
import { trackAs, trackWrite } from "../registry/manage";
import { ownScope, type Scope } from "../registry/scope";
import type { Server } from "../server";
import { inOwnOrder } from "./bootstrap";

const PRODUCER = "api-priority-and-fairness-config-producer-v1";
const CONSUMER = "api-priority-and-fairness-config-consumer-v1";
const CHECK: Micros = 1 * MINUTE;

type WithSpec = ApiObject & { spec: unknown };

interface Wanted {
  readonly def: ResourceDefinition;
  readonly name: string;
  readonly spec: unknown;
}

const LEVELS: readonly Wanted[] = DEFAULT_PRIORITY_LEVELS.map((level) => ({
  def: priorityLevelConfigurations,
  ...level,
}));
const SCHEMAS: readonly Wanted[] = DEFAULT_FLOW_SCHEMAS.map((schema) => ({ def: flowSchemas, ...schema }));

/** Creates missing default objects and reverts modified ones. Returns false on failure. */
export function* ensureFlowControl(server: Server): Task<boolean> {
  let fine = true;
  for (const wanted of [...inOwnOrder(server, LEVELS), ...inOwnOrder(server, SCHEMAS)]) {
    if (!(yield* ensure(server, wanted))) fine = false;
  }
  return fine;
}

/** Continuously reconciles the default objects and FlowSchema status. */
export function* keepFlowControl(server: Server): Task {
  const { caches, kernel } = server;
  const changed = new Signal(kernel);
  for (const def of [flowSchemas, priorityLevelConfigurations]) {
    caches.of(def).listeners.push(() => changed.notify());
  }
  let nextCheck = kernel.now + CHECK;
  for (;;) {
    const change = changed.wait();
    for (const { metadata } of inOwnOrder(server, caches.of(flowSchemas).all())) {
      yield* settle(server, metadata.name ?? "");
    }
    if (kernel.now < nextCheck) yield* within(change, nextCheck - kernel.now);
    if (kernel.now < nextCheck) continue;
    yield* ensureFlowControl(server);
    nextCheck = kernel.now + CHECK;
  }
}

function* ensure(server: Server, { def, name, spec }: Wanted): Task<boolean> {
  const existing = server.caches.find(def, "", name) as WithSpec | undefined;
  server.kernel.setQuiet(false);
  if (existing === undefined) {
    const metadata = { name, annotations: { [AUTO_UPDATE]: "true" } };
    const object = { apiVersion: def.apiVersion, kind: def.kind, metadata, spec } as ApiObject;
    const scope: Scope = { ...ownScope(server, def, "create", ""), manager: PRODUCER };
    const made = yield* createObject(server, scope, object);
    return made.ok || made.error.reason === "AlreadyExists";
  }
  if (!isKept(existing) || deepEqual(existing.spec, spec)) return true;
  const scope: Scope = { ...ownScope(server, def, "update", "", name), manager: PRODUCER };
  const done = yield* guaranteedUpdate(server, scope, (current) => {
    if (current === undefined || !isKept(current)) return ok(KEEP);
    const next = def.prepareForUpdate({ ...current, spec } as ApiObject, current);
    return ok({ act: "put", object: trackWrite(server, scope, next, current), type: "update" });
  });
  return done.ok;
}

/** Whether an object is auto-updated. Users opt out by changing the annotation. */
function isKept({ metadata }: ApiObject): boolean {
  return metadata.annotations?.[AUTO_UPDATE] === "true";
}

/** Updates a schema's Dangling condition. */
function* settle(server: Server, name: string): Task {
  const schema = server.caches.find(flowSchemas, "", name) as FlowSchema | undefined;
  if (schema === undefined || withDangling(server, schema) === schema) return;
  server.kernel.setQuiet(false);
  const base = ownScope(server, flowSchemas, "update", "", name);
  const scope: Scope = { ...base, subresource: "status", manager: CONSUMER };
  yield* guaranteedUpdate(server, scope, (existing) => {
    if (existing === undefined) return ok(KEEP);
    const next = withDangling(server, existing as FlowSchema);
    if (next === existing) return ok(KEEP);
    const object = trackAs("status")(server, scope, next, existing);
    return ok({ act: "put", object, type: "status" });
  });
}

function withDangling({ caches, process }: Server, schema: FlowSchema): FlowSchema {
  const level = schema.spec.priorityLevelConfiguration.name;
  const found = caches.find(priorityLevelConfigurations, "", level) !== undefined;
  const object = `This FlowSchema references the PriorityLevelConfiguration object named ${JSON.stringify(level)}`;
  const wanted = {
    type: "Dangling",
    status: found ? "False" : "True",
    reason: found ? "Found" : "NotFound",
    message: `${object} ${found ? "and it exists" : "but there is no such object"}`,
  };
  const before = schema.status?.conditions ?? [];
  const had = before.find(({ type }) => type === wanted.type);
  if (had !== undefined && had.status === wanted.status && had.message === wanted.message) return schema;
  const lastTransitionTime =
    had?.status === wanted.status ? had.lastTransitionTime : formatTime(process.wallTime);
  const condition = lastTransitionTime === undefined ? wanted : { ...wanted, lastTransitionTime };
  const others = before.filter(({ type }) => type !== wanted.type);
  return { ...schema, status: { ...schema.status, conditions: [...others, condition] } };
}
