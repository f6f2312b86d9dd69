import { at, recordsIn, textIn } from "../../../shared/data/record";
import type { ApiObject } from "../../../kubernetes/api/types";
import { MINUTE, SECOND } from "../../../machine/kernel/time";
import { EXERCISES, samplePod, SCHEDULER_NAME } from "../exercises";
import type { NodeProblem } from "../results";
import type { Driver, Steps } from "./driver";
import { creation, creationInNewNamespace, inNamespace, missingSample } from "./plan";
import type { ChangeFactory, Plan, Violation } from "./plan";
import { describeObject, objectId, type StoredChange } from "./store-log";

const node = (name: string): ApiObject => ({ apiVersion: "v1", kind: "Node", metadata: { name } });
const nodeNameOf = (pod: ApiObject | undefined): string => textIn(at(pod, "spec"), "nodeName");
const isMine = (pod: ApiObject): boolean => at(pod, "spec.schedulerName") === SCHEDULER_NAME;

const WORKERS = ["worker-1", "worker-2"];
const NEW_WORKER = "worker-3";
/** A node-problem-detector style condition, to catch schedulers that treat any true condition as Ready. */
const OTHER_CONDITION = { type: "FrequentContainerdRestart", status: "True", reason: "ControllerTest" };

function readiness({ store }: Driver, name: string): unknown {
  const conditions = recordsIn(at(store.get(node(name)), "status.conditions"));
  return conditions.find(({ type }) => type === "Ready")?.["status"];
}

function nodeProblem(driver: Driver, name: string): NodeProblem | undefined {
  const stored = driver.store.get(node(name));
  if (stored === undefined) return "unknown";
  if (stored.metadata.labels?.["node-role.kubernetes.io/control-plane"] !== undefined) return "master";
  if (at(stored, "spec.unschedulable") === true) return "cordoned";
  return readiness(driver, name) === "True" ? undefined : "not-ready";
}

/** Cordons these workers, uncordons the others, and lets the change reach all caches. */
function* cordonOnly(driver: Driver, ...cordoned: readonly string[]): Steps {
  for (const name of [...WORKERS, NEW_WORKER].filter((worker) => driver.store.get(node(worker))))
    yield* driver.patch(node(name), { spec: { unschedulable: cordoned.includes(name) } });
  yield* driver.wait(SECOND);
}

/** Waits for a node's Ready condition, and then for its taints. */
function* awaitReadiness(driver: Driver, name: string, status: "True" | "False" | "Unknown"): Steps {
  yield* driver.wait(2 * MINUTE, () => readiness(driver, name) === status);
  yield* driver.wait(10 * SECOND);
}

/**
 * Creates a pod while no node fits, so that a scheduler that ignores readiness cannot pick the right one by chance.
 * The controller is not on worker-1, which was cordoned when it started.
 */
const createWithoutNode =
  (key: "stop-runtime" | "power-off", name: string): ChangeFactory =>
  (driver) => {
    const [pod, host] = [samplePod(name), "worker-1"];
    return {
      description: { key, values: { node: host, object: describeObject(pod) } },
      *apply() {
        const { cluster } = driver;
        yield* cordonOnly(driver, "worker-2", NEW_WORKER);
        if (key === "power-off") {
          cluster.apply({ type: "power-off", host });
          yield* awaitReadiness(driver, host, "Unknown");
        } else {
          cluster.apply({ type: "stop-component", host, component: "containerd" });
          yield* driver.strategicPatch(node(host), { status: { conditions: [OTHER_CONDITION] } }, "status");
          yield* awaitReadiness(driver, host, "False");
        }
        yield* driver.declare([pod]);
        yield* driver.wait(2 * SECOND);
        // Either the node recovers, or another one takes the pod.
        if (key === "power-off") yield* cordonOnly(driver);
        else cluster.apply({ type: "start-component", host, component: "containerd" });
      },
    };
  };

const createForNewWorker: ChangeFactory = (driver) => {
  const pod = samplePod("app-6");
  return {
    description: { key: "add-worker", values: { node: NEW_WORKER, object: describeObject(pod) } },
    *apply() {
      yield* cordonOnly(driver, ...WORKERS);
      driver.cluster.apply({ type: "add-worker" });
      yield* awaitReadiness(driver, NEW_WORKER, "True");
      yield* driver.declare([pod]);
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

/** A binding cannot be undone, so the chosen node is validated immediately. */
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
  edgeCases: [
    creation([samplePod("not-mine", "another")]),
    creationInNewNamespace(inNamespace("team-a", samplePod("app-1"))),
    createWithoutNode("stop-runtime", "app-5"),
    createForNewWorker,
    // Last, because the pods of a lost node are evicted after five minutes.
    createWithoutNode("power-off", "app-7"),
  ],
  refusable: [],
  refusedKind: "Pod",
  childKinds: ["Pod"],
  goal: (driver) => missingSample(driver) ?? goal(driver),
  invariant,
  count({ store, declared }) {
    const pods = [...declared.values()].filter(isMine);
    return { have: pods.filter((pod) => nodeNameOf(store.get(pod)) !== "").length, wanted: pods.length };
  },
};
