import { compareText } from "../../../../shared/text/compare";
import { services } from "../../../api/kinds/service";
import type { Pod, Service } from "../../../api/types";
import { Informer } from "../../../client/informer";
import { BY_NAMESPACE, indexByNamespace } from "../../../client/lister";
import type { RestClient } from "../../../client/rest-client";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import type { EnvVar } from "../../runtime/cri/types";
import { isStatic } from "../pods/pod-kind";

/** The API server's Service, exposed to pods in all namespaces. */
const MASTER = "default/kubernetes";
const NONE: readonly EnvVar[] = [];

/**
 * Environment variables with the addresses of the namespace's Services at container start
 * (`pkg/kubelet/kubelet_pods.go` getServiceEnvVarMap). The Service informer starts with the first non-static pod.
 */
export class ServiceVariables {
  readonly #process: Process;
  readonly #services: Informer<Service>;
  /** Cached per namespace, and invalidated when a Service changes. */
  readonly #linked = new Map<string, readonly EnvVar[]>();

  constructor(process: Process, client: RestClient) {
    this.#process = process;
    this.#services = new Informer<Service>(client, services);
    indexByNamespace(this.#services);
    const forget = (): void => this.#linked.clear();
    this.#services.addHandler({ onAdd: forget, onUpdate: forget, onDelete: forget });
  }

  /** Pods that see the same Services share one list. */
  *of(pod: Pod): Task<readonly EnvVar[]> {
    if (isStatic(pod)) {
      if (!this.#services.started || !this.#services.synced.settled) return NONE;
    } else {
      this.#services.start(this.#process);
      if (!this.#services.synced.settled) yield* this.#services.synced;
    }
    const namespace = pod.spec.enableServiceLinks === false ? "" : pod.metadata.namespace;
    let known = this.#linked.get(namespace);
    if (known === undefined) this.#linked.set(namespace, (known = this.#make(namespace)));
    return known;
  }

  #make(namespace: string): readonly EnvVar[] {
    const master = this.#services.get(MASTER);
    const own = this.#services.byIndex(BY_NAMESPACE, namespace).filter((s) => s !== master);
    own.sort((a, b) => compareText(a.metadata.name, b.metadata.name));
    return (master === undefined ? own : [master, ...own]).flatMap(variablesOf);
  }
}

/** Builds a Service's environment variables (`pkg/kubelet/envvars/envvars.go`). Headless Services have none. */
export function variablesOf({ metadata, spec }: Pick<Service, "metadata" | "spec">): EnvVar[] {
  const { clusterIP: ip, ports = [] } = spec;
  const [first] = ports;
  if (ip === undefined || ip === "" || ip === "None" || first === undefined) return [];
  const name = variableName(metadata.name);
  const made: EnvVar[] = [];
  const put = (suffix: string, value: string | number): void =>
    void made.push({ name: `${name}_${suffix}`, value: String(value) });
  put("SERVICE_HOST", ip);
  put("SERVICE_PORT", first.port);
  for (const port of ports) {
    if (port.name !== undefined && port.name !== "")
      put(`SERVICE_PORT_${variableName(port.name)}`, port.port);
  }
  for (const [i, { port, protocol = "TCP" }] of ports.entries()) {
    const url = `${protocol.toLowerCase()}://${ip}:${port}`;
    if (i === 0) put("PORT", url);
    const prefix = `PORT_${port}_${protocol}`;
    put(prefix, url);
    put(`${prefix}_PROTO`, protocol.toLowerCase());
    put(`${prefix}_PORT`, port);
    put(`${prefix}_ADDR`, ip);
  }
  return made;
}

function variableName(name: string): string {
  return name.toUpperCase().replaceAll("-", "_");
}
