/**
 * Scales workloads towards their autoscalers' metric targets, every 15 s
 * (`pkg/controller/podautoscaler/horizontal.go`).
 */
import { horizontalPodAutoscalers } from "../../api/kinds/horizontal-pod-autoscaler";
import { pods } from "../../api/kinds/pod";
import { objectKey } from "../../api/objects/meta";
import type { HorizontalPodAutoscaler } from "../../api/types";
import type { Informer } from "../../client/informer";
import { indexByNamespace } from "../../client/lister";
import { clearCause } from "../../client/clear-cause";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";
import { lazyWork } from "../work";
import type { ScaleHistory } from "./limits";
import type { AutoscalerTools } from "./sync";

const NAME = "horizontal-pod-autoscaler-controller";
/** `--horizontal-pod-autoscaler-sync-period`. */
export const SYNC_PERIOD = 15 * SECOND;

class Autoscaling implements Controller {
  readonly engine: Engine;
  readonly #informer: Informer<HorizontalPodAutoscaler>;
  readonly #tools: AutoscalerTools;
  readonly #memories = new Map<string, ScaleHistory>();

  constructor(context: ControllerContext) {
    const { process, informers } = context;
    const client = context.client(NAME);
    const recorder = context.recorder("horizontal-pod-autoscaler");
    this.#informer = informers.informer(horizontalPodAutoscalers);
    const podInformer = informers.informer(pods);
    indexByNamespace(podInformer);
    this.engine = new Engine(process, { name: NAME, workers: 1, sync: (key) => this.#sync(key) });
    this.#tools = {
      process,
      client,
      recorder,
      engine: this.engine,
      pods: podInformer,
      memories: this.#memories,
    };
    this.#informer.addHandler({
      onAdd: (hpa) => this.engine.queue.addAfter(objectKey(hpa), SYNC_PERIOD),
      onDelete: (hpa) => {
        this.#memories.delete(objectKey(hpa));
        this.engine.loop?.report(objectKey(hpa));
      },
    });
  }

  start(): void {
    this.engine.start([this.#informer.synced, this.#tools.pods.synced]);
  }

  *#sync(key: string): Task<SyncError> {
    const hpa = this.#informer.get(key);
    if (hpa === undefined) return undefined;
    clearCause(this.#tools.process.kernel);
    this.engine.queue.addAfter(key, SYNC_PERIOD);
    return yield* new (lazyWork.get().AutoscalerLook)(this.#tools).run(hpa, this.#memoryOf(key));
  }

  #memoryOf(key: string): ScaleHistory {
    let memory = this.#memories.get(key);
    if (memory === undefined) this.#memories.set(key, (memory = { recommendations: [], ups: [], downs: [] }));
    return memory;
  }
}

export function horizontalPodAutoscalerController(context: ControllerContext): Controller {
  return new Autoscaling(context);
}
