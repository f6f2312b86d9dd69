import { assertDefined, assertNever } from "../../../shared/assert";
import { ok } from "../../../shared/result";
import { PORTS } from "../../../shared/kubernetes/ports";
import type { Exchange } from "../../../machine/kernel/connection";
import { Future } from "../../../machine/kernel/future";
import type { Process, Program } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { Cast } from "./cast";
import type { ImagePrograms } from "./container-program";
import { ContainerService } from "./container-service";
import {
  type ContainerEvent,
  type CriCalls,
  type CriAttachRequest,
  type CriEventsRequest,
  type CriExecRequest,
  type CriMethod,
  type CriPortForwardRequest,
  type CriRequest,
  type CriResult,
  type PodStatus,
  type RuntimeStatus,
} from "./cri/types";
import { Cni } from "./cni";
import { portForwarding } from "./forwarding";
import { ImageStore, type Pull } from "./image-store";
import { SandboxService } from "./sandbox-service";
import { shimsOf } from "./shims";
import { Store } from "./store";

export interface ContainerdOptions {
  /** Images that are present at first boot. */
  readonly preloadedImages?: readonly string[];
  /** Programs of component images by repository. */
  readonly programs?: ImagePrograms;
  /** Whether the network plugin advertises pod routes. By default they are configured externally. */
  readonly announcesRoutes?: boolean;
  /** Requires a CNI config in /etc/cni/net.d. By default, the network is built in. */
  readonly needsNetworkFile?: boolean;
  /** Set in clusters imported from a dump. */
  readonly cast?: Cast;
}

/** containerd's observable state (`process.view`). */
export interface ContainerdView {
  /** The status of each pod, with the newest sandboxes and containers first. */
  pods(): readonly PodStatus[];
  /** Image pulls under way, by normalized reference. */
  readonly pulls: ReadonlyMap<string, Pull>;
}

/** The container runtime of a host: a service that speaks CRI on the socket `containerd.sock`. */
export function containerdProgram(options: ContainerdOptions = {}): Program {
  return function* main(process) {
    const containerd = new Containerd(process, options);
    process.view = containerd satisfies ContainerdView;
    process.cpuMilli = 10;
    process.memoryBytes = 60 * 1024 * 1024;
    process.listen(PORTS.containerd.port, (exchange) => containerd.serve(exchange));
    yield* new Future<void>(process.kernel);
  };
}

const NETWORK_NOT_READY: RuntimeStatus = {
  runtime: { ready: true, reason: "", message: "" },
  network: {
    ready: false,
    reason: "NetworkPluginNotReady",
    message: "Network plugin returns error: cni plugin not initialized",
  },
};
const READY: RuntimeStatus = {
  runtime: { ready: true, reason: "", message: "" },
  network: { ready: true, reason: "", message: "" },
};

class Containerd implements ContainerdView {
  readonly #subscribers = new Set<Exchange>();
  readonly #process: Process;
  readonly #store: Store;
  readonly #cni: Cni;
  readonly #images: ImageStore;
  readonly #sandboxes: SandboxService;
  readonly #containers: ContainerService;

  constructor(process: Process, options: ContainerdOptions) {
    this.#process = process;
    this.#cni = new Cni(process.host, options.announcesRoutes ?? false, options.needsNetworkFile ?? false);
    this.#store = new Store(process, (event) => this.#publish(event));
    this.#images = new ImageStore(process, options.preloadedImages ?? [], options.cast);
    this.#containers = new ContainerService(process, this.#store, this.#images, options);
    this.#sandboxes = new SandboxService(process, this.#store, this.#cni, this.#containers);
    for (const status of this.#store.sandboxes.values()) if (status.ip !== "") this.#cni.keep(status.ip);
    shimsOf(process.host).onExit = process.own((shim) => {
      if (process.alive) this.#containers.exited(shim);
    });
  }

  pods(): readonly PodStatus[] {
    return this.#store.pods(undefined);
  }

  get pulls(): ReadonlyMap<string, Pull> {
    return this.#images.pulls;
  }

  /** Handles one request: lookups synchronously, all others in a task. */
  serve(exchange: Exchange): void {
    const request = exchange.request as
      | CriRequest
      | CriEventsRequest
      | CriExecRequest
      | CriAttachRequest
      | CriPortForwardRequest;
    switch (request.method) {
      case "GetContainerEvents":
        this.#subscribe(exchange);
        break;
      case "Exec":
      case "Attach":
        this.#process.spawn(request.method, this.#containers.session(exchange, request));
        break;
      case "PortForward":
        this.#process.spawn("PortForward", portForwarding.get()(this.#process, exchange, request.sandboxId));
        break;
      case "ListPodSandbox":
        reply<"ListPodSandbox">(exchange, ok(this.#store.pods(request.podUids)));
        break;
      case "ListContainers":
        reply<"ListContainers">(exchange, ok(this.#containers.list(request.podUid)));
        break;
      case "ContainerStatus":
        reply<"ContainerStatus">(exchange, this.#containers.status(request.containerId));
        break;
      case "ContainerDetails":
        reply<"ContainerDetails">(exchange, ok(this.#containers.details()));
        break;
      case "ContainerStats":
        reply<"ContainerStats">(exchange, ok(this.#containers.stats()));
        break;
      case "ImageStatus":
        reply<"ImageStatus">(exchange, this.#images.status(request.image));
        break;
      case "ListImages":
        reply<"ListImages">(exchange, ok(this.#images.list()));
        break;
      case "RemoveImage":
        this.#images.remove(request.image);
        reply<"RemoveImage">(exchange, ok(null));
        break;
      case "Status":
        reply<"Status">(exchange, ok(this.#cni.isReady ? READY : NETWORK_NOT_READY));
        break;
      case "UpdateRuntimeConfig":
        if (request.podCidr !== "") this.#cni.configure(request.podCidr);
        reply<"UpdateRuntimeConfig">(exchange, ok(null));
        break;
      default:
        this.#process.spawn(request.method, this.#work(exchange, request));
    }
  }

  *#work(exchange: Exchange, request: LongRequest): Task {
    exchange.respond(yield* this.#execute(exchange, request));
  }

  *#execute(exchange: Exchange, request: LongRequest): Task<CriResult<CriMethod>> {
    switch (request.method) {
      case "RunPodSandbox":
        return yield* this.#sandboxes.run(request.config);
      case "StopPodSandbox":
        return yield* this.#sandboxes.stop(request.sandboxId);
      case "RemovePodSandbox":
        return yield* this.#sandboxes.remove(request.sandboxId);
      case "CreateContainer":
        return yield* this.#containers.create(request.sandboxId, request.config, () => exchange.open);
      case "StartContainer":
        return yield* this.#containers.start(request.containerId, () => exchange.open);
      case "StopContainer":
        return yield* this.#containers.stop(request.containerId, request.timeout);
      case "UpdateContainerResources":
        return yield* this.#containers.update(request.containerId, request.resources);
      case "RemoveContainer":
        return yield* this.#containers.remove(request.containerId);
      case "ExecSync":
        return yield* this.#containers.exec(request.containerId, request.command, request.timeout);
      case "PullImage":
        return yield* this.#images.pull(request);
      default:
        return assertNever(request);
    }
  }

  #subscribe(exchange: Exchange): void {
    exchange.begin(null);
    this.#subscribers.add(exchange);
    exchange.closed.addWaiter({ settled: () => this.#subscribers.delete(exchange) });
  }

  #publish(event: ContainerEvent): void {
    for (const subscriber of this.#subscribers) subscriber.push(event);
  }
}

type LongRequest = Extract<
  CriRequest,
  {
    method:
      | "RunPodSandbox"
      | "StopPodSandbox"
      | "RemovePodSandbox"
      | "CreateContainer"
      | "StartContainer"
      | "StopContainer"
      | "RemoveContainer"
      | "UpdateContainerResources"
      | "ExecSync"
      | "PullImage";
  }
>;

function reply<M extends keyof CriCalls>(exchange: Exchange, result: CriResult<M>): void {
  exchange.respond(result);
}

/** containerd's view, from its process; undefined while it does not run. */
export function containerdView(process: Process | undefined): ContainerdView | undefined {
  return process?.alive === true ? (assertDefined(process.view) as ContainerdView) : undefined;
}
