/** The main program of the image `kubarium/controller`. */
import { CONTROLLER_LOOP, SOURCE_FILE, SOURCE_FOLDER } from "../../shared/contracts/controller";
import { ControllerTimeout } from "../../shared/controller-timeout";
import { CONTROLLER_NAME } from "../../shared/kubernetes/controller-manifests";
import { EPOCH_MICROS } from "../../shared/time/time";
import { joinKey } from "../../kubernetes/api/objects/meta";
import { POD_TEMPLATE_HASH } from "../../kubernetes/api/objects/pod-template";
import { podClient } from "../../kubernetes/client/pod-client";
import { WorkQueue } from "../../kubernetes/client/work-queue";
import type { Task } from "../../machine/kernel/task";
import type { Call } from "../../kubernetes/node/runtime/programs/call";
import { controllerActivityOf, type ControllerInstance } from "./activity";
import { Faults } from "./faults";
import { awaitSandbox } from "./lazy-quickjs";
import { controllerWatchdog } from "./lazy-watchdog";
import { FatalProblem, limitExceeded, LIMITS } from "./limits";
import { formatProblem, Reconciler } from "./reconciler";
import { RestMapper } from "./rest-mapper";
import { Sandbox } from "./sandbox";
import { parseWatch, startWatches } from "./watches";

const SOURCE_PATH = `${SOURCE_FOLDER}/${SOURCE_FILE}`;
const KEPT = { instances: 2 * LIMITS.instances, outputLines: 100 };

function register({ process, context: { sandbox }, files }: Call): ControllerInstance {
  const { instances } = controllerActivityOf(process.kernel);
  const { namespace, name, labels } = sandbox;
  // A Deployment's pod is named `DEPLOYMENT-HASH-SUFFIX`.
  const hash = labels?.[POD_TEMPLATE_HASH];
  const end = hash === undefined ? -1 : name.lastIndexOf(`-${hash}-`);
  const instance: ControllerInstance = {
    process,
    pod: joinKey(namespace, name),
    workload: joinKey(namespace, end < 0 ? name : name.slice(0, end)),
    source: files.read(SOURCE_PATH) ?? "",
    startedAt: process.now,
    kinds: [],
    problem: undefined,
    output: [],
  };
  const oldestEnded = instances.findIndex((one) => !one.process.alive);
  if (instances.push(instance) > KEPT.instances && oldestEnded >= 0) instances.splice(oldestEnded, 1);
  return instance;
}

function createSandbox({ process, out }: Call, { pod, output }: ControllerInstance): Sandbox {
  const running = controllerActivityOf(process.kernel).instances.filter((one) => one.process.alive);
  if (running.length > LIMITS.instances) throw limitExceeded("instances");
  return new Sandbox({
    seed: process.kernel.rng(CONTROLLER_LOOP).next(),
    now: () => EPOCH_MICROS + process.wallTime,
    guard: controllerWatchdog.ifLoaded?.(process.kernel, pod),
    log(text, line) {
      out(`${text}\n`);
      if (output.push({ at: process.now, line, text }) > KEPT.outputLines) output.shift();
    },
  });
}

function* serve(call: Call, instance: ControllerInstance): Task {
  if (call.files.read(SOURCE_PATH) === undefined)
    throw new FatalProblem("startup", `no such file. Mount a ConfigMap with this key at ${SOURCE_FOLDER}`);
  const client = podClient(call, CONTROLLER_NAME);
  if (!client) throw new FatalProblem("startup", "the pod has no service account token");
  const log = (text: string): void => call.err(`${text}\n`);
  const api = { client, mapper: new RestMapper(client), faults: new Faults(call), log };
  yield* awaitSandbox(call.process, instance.source);
  const sandbox = createSandbox(call, instance);
  const watch = parseWatch(sandbox.load(instance.source), instance.source);
  const queue = new WorkQueue(call.process, CONTROLLER_LOOP);
  const caches = yield* startWatches(api, watch, queue);
  instance.kinds = [...caches.keys()];
  log(`Watching ${instance.kinds.join(", ")}`);
  const reconciler = new Reconciler({ ...api, instance, sandbox, caches, queue });
  yield* queue.work((key) => reconciler.reconcile(key));
}

function* exitOnProblem(call: Call): Task {
  const instance = register(call);
  try {
    yield* serve(call, instance);
  } catch (error) {
    // The watchdog has stopped the clock. An exit would put real time into the run.
    if (error instanceof ControllerTimeout) return;
    if (!(error instanceof FatalProblem)) throw error;
    instance.problem = error.problem;
    call.err(`Fatal error: ${formatProblem(error.problem)}\n`);
    call.process.exit(1, "Error");
  }
}

export function* runController(call: Call): Task<number> {
  if (!call.context.isMain) {
    call.err("controller: runs only as the main process of its container\n");
    return 1;
  }
  call.process.spawn("controller", exitOnProblem(call));
  yield* call.context.term;
  return 0;
}
