/**
 * Signs `cluster-info` with each bootstrap token, so that a token's holder can verify it
 * (`pkg/controller/bootstrap/{bootstrapsigner,jws}.go`).
 */
import { configMaps } from "../../api/kinds/config-map";
import { isBootstrapToken, secrets, textIn } from "../../api/kinds/secret";
import { parseTime } from "../../../shared/time/time";
import { detachedSignature, SIGNATURE_PREFIX } from "../../../shared/pki/detached-signature";
import type { ConfigMap, Secret } from "../../api/types";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "bootstrap-signer-controller";
const SIGNED = "kube-public/cluster-info";

class BootstrapSigner implements Controller {
  readonly engine: Engine;
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #secrets: Informer<Secret>;
  readonly #maps: Informer<ConfigMap>;

  constructor(context: ControllerContext) {
    this.#process = context.process;
    this.#client = context.client(NAME);
    this.#secrets = context.informers.informer(secrets);
    this.#maps = context.informers.informer(configMaps);
    this.engine = new Engine(context.process, { name: NAME, workers: 1, sync: (key) => this.#sync(key) });
    const look = (one: Secret | ConfigMap): void => {
      const { name, namespace } = one.metadata;
      const isToken = "type" in one && isBootstrapToken(one);
      if (isToken || `${namespace}/${name}` === SIGNED) this.engine.queue.add(SIGNED);
    };
    const handler = {
      onAdd: look,
      onUpdate: (_old: unknown, one: Secret | ConfigMap) => look(one),
      onDelete: look,
    };
    this.#secrets.addHandler(handler);
    this.#maps.addHandler(handler);
  }

  start(): void {
    this.engine.start([this.#secrets.synced, this.#maps.synced]);
  }

  *#sync(key: string): Task<SyncError> {
    const map = this.#maps.get(key);
    const content = map?.data?.["kubeconfig"];
    if (map === undefined || content === undefined) return undefined;
    const others = Object.entries(map.data ?? {}).filter(([name]) => !name.startsWith(SIGNATURE_PREFIX));
    const data = Object.fromEntries([...others, ...this.#signatures(content)]);
    const names = Object.keys({ ...map.data, ...data });
    if (names.every((name) => map.data?.[name] === data[name])) return undefined;
    const written = yield* this.#client.update(configMaps, { ...map, data });
    return written.ok ? undefined : written.error;
  }

  #signatures(content: string): (readonly [string, string])[] {
    return this.#secrets.list().flatMap((secret) => {
      if (!isBootstrapToken(secret) || secret.metadata.namespace !== "kube-system") return [];
      const [id, end] = [textIn(secret, "token-id"), textIn(secret, "expiration")];
      const isOver = end !== "" && parseTime(end) <= this.#process.wallTime;
      if (id === "" || isOver || textIn(secret, "usage-bootstrap-signing") !== "true") return [];
      return [
        [`${SIGNATURE_PREFIX}${id}`, detachedSignature(content, id, textIn(secret, "token-secret"))] as const,
      ];
    });
  }
}

export const bootstrapSigner = (context: ControllerContext): Controller => new BootstrapSigner(context);
