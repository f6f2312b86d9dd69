/** Deletes expired bootstrap tokens (`pkg/controller/bootstrap/tokencleaner.go`). */
import { isBootstrapToken, secrets, textIn } from "../../api/kinds/secret";
import { parseTime } from "../../../shared/time/time";
import type { Secret } from "../../api/types";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "token-cleaner-controller";

class TokenCleaner implements Controller {
  readonly engine: Engine;
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #secrets: Informer<Secret>;

  constructor(context: ControllerContext) {
    this.#process = context.process;
    this.#client = context.client(NAME);
    this.#secrets = context.informers.informer(secrets);
    this.engine = new Engine(context.process, { name: NAME, workers: 1, sync: (key) => this.#sync(key) });
    const look = (secret: Secret): void => {
      if (isBootstrapToken(secret) && secret.metadata.namespace === "kube-system")
        this.engine.enqueue(secret);
    };
    this.#secrets.addHandler({ onAdd: look, onUpdate: (_old, secret) => look(secret) });
  }

  start(): void {
    this.engine.start([this.#secrets.synced]);
  }

  *#sync(key: string): Task<SyncError> {
    const secret = this.#secrets.get(key);
    if (secret === undefined) return undefined;
    const end = textIn(secret, "expiration");
    if (end === "") return undefined;
    const left = parseTime(end) - this.#process.wallTime;
    if (left > 0) {
      this.engine.queue.addAfter(key, left);
      return undefined;
    }
    this.engine.decide(key, "gone", "finished", "delete it");
    const { name, namespace, uid } = secret.metadata;
    const gone = yield* this.#client.delete(secrets, namespace, name, { preconditions: { uid } });
    return gone.ok || isNotFound(gone.error) ? undefined : gone.error;
  }
}

export const tokenCleaner = (context: ControllerContext): Controller => new TokenCleaner(context);
