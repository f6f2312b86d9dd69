/**
 * Blocks deletion of a ServiceCIDR while a Service has an IP that no other range covers
 * (`pkg/controller/servicecidrs`).
 */
import { addressBits, isWithin, parseCidr, type Block } from "../../api/notation/cidr";
import { formatTime } from "../../../shared/time/time";
import { SERVICE_CIDR_FINALIZER, ipAddresses, serviceCidrs } from "../../api/kinds/service-address";
import { isDeleting } from "../../api/objects/meta";
import type { IpAddress, ServiceCidr } from "../../api/types";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "service-cidr-controller";
const READY = { status: "True", reason: "", message: "Kubernetes Service CIDR is ready" };
const IN_USE = {
  status: "False",
  reason: "Terminating",
  message:
    "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR",
};

const blocksOf = ({ spec }: ServiceCidr): readonly Block[] =>
  (spec.cidrs ?? []).flatMap((cidr) => parseCidr(cidr) ?? []);

class ServiceCidrController implements Controller {
  readonly engine: Engine;
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #ranges: Informer<ServiceCidr>;
  readonly #addresses: Informer<IpAddress>;

  constructor(context: ControllerContext) {
    this.#process = context.process;
    this.#client = context.client(NAME);
    this.#ranges = context.informers.informer(serviceCidrs);
    this.#addresses = context.informers.informer(ipAddresses);
    this.engine = new Engine(context.process, { name: NAME, workers: 1, sync: (key) => this.#sync(key) });
    // A new range or a deleted Service can unblock the deletion of any range.
    const all = (): void => {
      for (const range of this.#ranges.list()) this.engine.enqueue(range);
    };
    this.#ranges.addHandler({ onAdd: all, onUpdate: all, onDelete: all });
    this.#addresses.addHandler({ onDelete: all });
  }

  start(): void {
    this.engine.start([this.#ranges.synced, this.#addresses.synced]);
  }

  *#sync(key: string): Task<SyncError> {
    const range = this.#ranges.get(key);
    if (range === undefined) return undefined;
    const before = range.metadata.finalizers ?? [];
    const isKept = before.includes(SERVICE_CIDR_FINALIZER);
    if (!isDeleting(range)) {
      if (!isKept) return yield* this.#write(range, [...before, SERVICE_CIDR_FINALIZER]);
      return yield* this.#setCondition(range, READY);
    }
    if (!isKept) return undefined;
    if (this.#isNeeded(range)) {
      this.engine.decide(key, "gone", "in use", "wait until nobody uses it");
      return yield* this.#setCondition(range, IN_USE);
    }
    this.engine.decide(key, "gone", "not in use", "let it go");
    return yield* this.#write(
      range,
      before.filter((finalizer) => finalizer !== SERVICE_CIDR_FINALIZER),
    );
  }

  /** Whether an allocated IP is covered only by this range. */
  #isNeeded(range: ServiceCidr): boolean {
    const others = this.#ranges.list().filter((one) => one !== range && !isDeleting(one));
    const [own, rest] = [blocksOf(range), others.flatMap(blocksOf)];
    return this.#addresses.list().some(({ metadata }) => {
      const bits = addressBits(metadata.name) ?? "";
      const isIn = (block: Block): boolean => isWithin(bits, block);
      return own.some(isIn) && !rest.some(isIn);
    });
  }

  *#write(range: ServiceCidr, finalizers: string[]): Task<SyncError> {
    const changed = { ...range, metadata: { ...range.metadata, finalizers } };
    const written = yield* this.#client.update(serviceCidrs, changed);
    return written.ok || isNotFound(written.error) ? undefined : written.error;
  }

  *#setCondition(range: ServiceCidr, about: typeof READY): Task<SyncError> {
    const { conditions: [known] = [] } = range.status;
    if (known?.status === about.status) return undefined;
    const lastTransitionTime = formatTime(this.#process.wallTime);
    const status = { conditions: [{ type: "Ready", ...about, lastTransitionTime }] };
    const written = yield* this.#client.update(serviceCidrs, { ...range, status }, { subresource: "status" });
    return written.ok || isNotFound(written.error) ? undefined : written.error;
  }
}

export const serviceCidrController = (context: ControllerContext): Controller =>
  new ServiceCidrController(context);
