import { at, recordsIn, textIn } from "../../shared/data/record";
import type { ApiObject } from "../../sim/api/types";
import { MINUTE, SECOND } from "../../sim/kernel/time";
import { EXERCISES, samplePod, SCHEDULER_NAME } from "../exercises";
import type { NodeProblem } from "../results";
import type { Driver, Steps } from "./driver";
import { creation, missingSample, type ChangeFactory, type Plan, type Violation } from "./plan";
import { describeObject, objectId, type StoredChange } from "./store-log";

const node = (name: string): ApiObject => ({ apiVersion: "v1", kind: "Node", metadata: { name } });
const nodeNameOf = (pod: ApiObject | undefined): string => textIn(at(pod, "spec"), "nodeName");
const isMine = (pod: ApiObject): boolean => at(pod, "spec.schedulerName") === SCHEDULER_NAME;

function nodeProblem({ store }: Driver, name: string): NodeProblem | undefined {
  const stored = store.get(node(name));
  if (stored === undefined) return "unknown";
  if (stored.metadata.labels?.["node-role.kubernetes.io/control-plane"] !== undefined) return "master";
  if (at(stored, "spec.unschedulable") === true) return "cordoned";
  const ready = recordsIn(at(stored, "status.conditions")).find(({ type }) => type === "Ready");
  return ready?.["status"] === "True" ? undefined : "not-ready";
}

/** Cordons one worker or none, and lets the change reach all caches. */
function* cordonOnly(driver: Driver, cordoned?: string): Steps {
  for (const name of ["worker-1", "worker-2"])
    yield* driver.patch(node(name), { spec: { unschedulable: name === cordoned } });
  yield* driver.wait(SECOND);
}

/** The controller is not on worker-1, which was cordoned when it started. */
function* loseWorker(driver: Driver): Steps {
  yield* cordonOnly(driver, "worker-2");
  driver.cluster.apply({ type: "power-off", host: "worker-1" });
  yield* driver.wait(2 * MINUTE, () => nodeProblem(driver, "worker-1") !== undefined);
  yield* driver.wait(10 * SECOND);
}

/** No node fits at first, so a scheduler that ignores readiness cannot pick the right one by chance. */
const createWithoutNode: ChangeFactory = (driver) => {
  const { description, apply } = creation([samplePod("app-5")], loseWorker)(driver);
  return {
    description,
    *apply() {
      yield* apply();
      yield* driver.wait(2 * SECOND);
      yield* cordonOnly(driver);
    },
  };
};

function goal({ store, declared }: Driver): Violation | undefined {
  for (const manifest of [...declared.values()].filter(isMine)) {
    const pod = store.get(manifest);
    const values = { object: describeObject(manifest) };
    if (nodeNameOf(pod) === "") return { key: "unbound", values };
    if (at(pod, "status.phase") !== "Running") return { key: "not-running", values };
  }
  return undefined;
}

/** A binding cannot be undone, so its node is judged at once. */
function invariant(driver: Driver, { before, object: pod }: StoredChange): Violation | undefined {
  const name = nodeNameOf(pod);
  if (name === nodeNameOf(before) || !driver.declared.has(objectId(pod))) return undefined;
  const object = describeObject(pod);
  if (!isMine(pod)) return { key: "foreign-pod", values: { object } };
  const problem = nodeProblem(driver, name);
  return problem && { key: "wrong-node", values: { object, node: name, problem } };
}

export const SCHEDULER_PLAN: Plan = {
  setUp: (driver) => cordonOnly(driver, "worker-1"),
  samples: EXERCISES.scheduler.samples,
  reconciled: EXERCISES.scheduler.samples.slice(0, 1),
  changes: [creation([samplePod("app-4")], (driver) => cordonOnly(driver, "worker-2"))],
  edgeCases: [creation([samplePod("not-mine", "another")]), createWithoutNode],
  refusable: [creation([samplePod("app-4")])],
  childKinds: ["Pod"],
  goal: (driver) => missingSample(driver) ?? goal(driver),
  invariant,
  count({ store, declared }) {
    const pods = [...declared.values()].filter(isMine);
    return { have: pods.filter((pod) => nodeNameOf(store.get(pod)) !== "").length, wanted: pods.length };
  },
};
