import type { ApiResponse } from "../../../shared/http/http";
import type { Service } from "../../api/types";
import type { Process } from "../../../machine/kernel/process";

interface Checked {
  readonly port: number;
  endpoints: number;
}

/**
 * One health check port per Service with externalTrafficPolicy Local, which reports to load balancers whether this
 * node has endpoints (`pkg/proxy/healthcheck/service_health.go`).
 */
export class HealthPorts {
  readonly #process: Process;
  readonly #open = new Map<string, Checked>();

  constructor(process: Process) {
    this.#process = process;
  }

  /** @param endpoints the number of local endpoints */
  update(key: string, service: Service | undefined, endpoints: number): void {
    const port = service?.spec.healthCheckNodePort ?? 0;
    const before = this.#open.get(key);
    if (before?.port === port) {
      before.endpoints = endpoints;
      return;
    }
    if (before !== undefined) this.#process.unlisten(before.port);
    this.#open.delete(key);
    const { host, ip } = this.#process;
    if (port === 0 || host.listener(ip, port) !== undefined) return;
    const checked = { port, endpoints };
    this.#open.set(key, checked);
    this.#process.listen(port, (exchange) => exchange.respond(healthResponse(key, checked)));
  }
}

function healthResponse(key: string, { endpoints }: Checked): ApiResponse {
  const [namespace, name] = key.split("/");
  const service = { namespace, name };
  const body = JSON.stringify({ service, localEndpoints: endpoints, serviceProxyHealthy: true }, null, "\t");
  return { status: endpoints > 0 ? 200 : 503, headers: { "content-type": "application/json" }, body };
}
