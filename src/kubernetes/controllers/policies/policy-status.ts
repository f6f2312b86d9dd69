/**
 * Sets `observedGeneration` of ValidatingAdmissionPolicies (`pkg/controller/validatingadmissionpolicystatus`).
 * Expressions are not type-checked, so `typeChecking` never has warnings.
 */
import { validatingAdmissionPolicies as policies } from "../../api/kinds/admission-policy";
import { isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const MANAGER = "validatingadmissionpolicy-status";
const NAME = `${MANAGER}-controller`;

export function policyStatusController(context: ControllerContext): Controller {
  const client = context.client(NAME);
  const informer = context.informers.informer(policies);
  const engine = new Engine(context.process, { name: NAME, workers: 5, sync });
  informer.addHandler({ onAdd: engine.enqueue, onUpdate: (_old, policy) => engine.enqueue(policy) });

  function* sync(name: string): Task<SyncError> {
    const policy = informer.get(name);
    const observedGeneration = policy?.metadata.generation ?? 0;
    if (observedGeneration <= (policy?.status?.observedGeneration ?? 0)) return undefined;
    const { apiVersion, kind } = policies;
    const body = { apiVersion, kind, metadata: { name }, status: { observedGeneration, typeChecking: {} } };
    const written = yield* client.patch(policies, undefined, name, {
      type: "apply",
      manager: MANAGER,
      body,
      subresource: "status",
    });
    return written.ok || isNotFound(written.error) ? undefined : written.error;
  }

  return { engine, start: () => engine.start([informer.synced]) };
}
