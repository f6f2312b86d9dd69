/**
 * Deletes decided CSRs after an hour and pending ones after a day (`pkg/controller/certificates/cleaner/cleaner.go`,
 * which polls hourly).
 */
import { certificateSigningRequests } from "../../api/kinds/certificate-signing-request";
import { parseTime } from "../../../shared/time/time";
import type { CertificateSigningRequest } from "../../api/types";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { MINUTE, type Micros } from "../../../machine/kernel/time";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "certificatesigningrequest-cleaner-controller";
const DECIDED: Micros = 60 * MINUTE;
const PENDING: Micros = 24 * 60 * MINUTE;

class Cleaner implements Controller {
  readonly engine: Engine;
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #requests: Informer<CertificateSigningRequest>;

  constructor(context: ControllerContext) {
    this.#process = context.process;
    this.#client = context.client(NAME);
    this.#requests = context.informers.informer(certificateSigningRequests);
    this.engine = new Engine(context.process, { name: NAME, workers: 1, sync: (key) => this.#sync(key) });
    const { enqueue } = this.engine;
    this.#requests.addHandler({ onAdd: enqueue, onUpdate: (_old, csr) => enqueue(csr) });
  }

  start(): void {
    this.engine.start([this.#requests.synced]);
  }

  *#sync(key: string): Task<SyncError> {
    const csr = this.#requests.get(key);
    if (csr === undefined) return undefined;
    const left = endOf(csr) - this.#process.wallTime;
    if (left > 0) {
      this.engine.queue.addAfter(key, left);
      return undefined;
    }
    this.engine.decide(key, "gone", "finished", "delete it");
    const { name, uid } = csr.metadata;
    const gone = yield* this.#client.delete(certificateSigningRequests, "", name, { preconditions: { uid } });
    return gone.ok || isNotFound(gone.error) ? undefined : gone.error;
  }
}

/** Returns the time at which the CSR is deleted. */
function endOf({ metadata, status }: CertificateSigningRequest): Micros {
  const made = parseTime(metadata.creationTimestamp);
  const [decision] = status.conditions ?? [];
  if (decision === undefined) return made + PENDING;
  const { lastUpdateTime: decided } = decision;
  return (decided === undefined ? made : parseTime(decided)) + DECIDED;
}

export function certificateCleaner(context: ControllerContext): Controller {
  return new Cleaner(context);
}
