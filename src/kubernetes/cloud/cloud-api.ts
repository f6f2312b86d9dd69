import { PORTS } from "../../shared/kubernetes/ports";
import type { ApiRequest, ApiResponse, HttpMethod } from "../../shared/http/http";
import type { Process } from "../../machine/kernel/process";
import { Channel } from "../../machine/kernel/connection";
import type { Task } from "../../machine/kernel/task";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { err, ok, type Result } from "../../shared/result";

/** The scheme of provider IDs. */
export const PROVIDER = "kubarium";
export const REGION = "region-1";

/** A cloud instance. */
export interface Machine {
  readonly name: string;
  /** `kubarium://zone-a/worker-1`. */
  readonly providerId: string;
  readonly instanceType: string;
  readonly zone: string;
  readonly region: string;
  readonly ip: string;
  readonly state: "running" | "stopped";
}

/** Routes a CIDR to a machine. */
export interface CloudRoute {
  /** E.g. `10.244.3.0/24`. */
  readonly cidr: string;
  readonly machine: string;
}

export interface BalancedPort {
  readonly port: number;
  readonly nodePort: number;
  readonly protocol?: string | undefined;
}

export interface LoadBalancerSpec {
  /** The Service's `namespace/name`. */
  readonly service: string;
  readonly ports: readonly BalancedPort[];
  /**
   * With externalTrafficPolicy Local, the port on which kube-proxy reports whether its machine has a ready pod.
   * Otherwise every machine forwards connections, and kube-proxy's own health is checked.
   */
  readonly healthCheckPort?: number | undefined;
  /** The CIDRs of the clients that are admitted. If there are none, all are. */
  readonly sourceRanges?: readonly string[] | undefined;
  /** Names of the backend machines. */
  readonly machines: readonly string[];
}

/** A provisioned load balancer. */
export interface LoadBalancerInfo extends LoadBalancerSpec {
  readonly name: string;
  readonly ip: string;
}

export interface DiskSpec {
  readonly gib: number;
  /** The zone in which it can be attached, or `REGION` for all zones. */
  readonly zone: string;
  /** Allows multi-attach. */
  readonly shared?: boolean;
}

/** A provisioned disk. */
export interface CloudDisk extends DiskSpec {
  readonly name: string;
  /** The first machine it is attached or attaching to. */
  readonly machine?: string;
  /** True once attaching has completed. */
  readonly attached?: boolean;
}

/** A disk on a machine. */
export interface Attachment {
  readonly disk: string;
  readonly machine: string;
  /** Detaches even a mounted disk. Later writes are lost. */
  readonly force?: boolean;
}

/** A failed request; code 0 means no response. */
export interface CloudError {
  readonly code: number;
  readonly message: string;
}

type CloudCall<T> = Task<Result<T, CloudError>>;

const HEADERS = { accept: "application/json", "user-agent": "cloud-controller-manager" };
const POLL_LIMIT = 10 * SECOND;
/** Provisioning a load balancer is slow. */
const ORDER_LIMIT = 120 * SECOND;

/** A client for the cloud API. */
export class CloudClient {
  readonly #channel: Channel;

  constructor(process: Process, ip: string) {
    this.#channel = new Channel(process, ip, PORTS.cloud.port);
  }

  /** A machine by name; undefined if there is none. */
  *machine(name: string): CloudCall<Machine | undefined> {
    const found = yield* this.#call<Machine>("GET", `/v1/machines/${name}`, undefined, POLL_LIMIT);
    return found.ok || found.error.code !== 404 ? found : ok(undefined);
  }

  *machines(): CloudCall<readonly Machine[]> {
    return yield* this.#call("GET", "/v1/machines", undefined, POLL_LIMIT);
  }

  *routes(): CloudCall<readonly CloudRoute[]> {
    return yield* this.#call("GET", "/v1/routes", undefined, POLL_LIMIT, true);
  }

  *createRoute(route: CloudRoute): CloudCall<unknown> {
    return yield* this.#call("POST", "/v1/routes", route, POLL_LIMIT, false);
  }

  *deleteRoute(cidr: string): CloudCall<unknown> {
    return yield* this.#call("DELETE", `/v1/routes/${cidr.replace("/", "-")}`, undefined, POLL_LIMIT, false);
  }

  /** Creates or updates a load balancer, and returns once it exists. */
  *ensureLoadBalancer(name: string, spec: LoadBalancerSpec): CloudCall<LoadBalancerInfo> {
    return yield* this.#call("PUT", `/v1/load-balancers/${name}`, spec, ORDER_LIMIT, false);
  }

  /** Deletes a load balancer. Idempotent. */
  *deleteLoadBalancer(name: string): CloudCall<unknown> {
    return yield* this.#call("DELETE", `/v1/load-balancers/${name}`, undefined, ORDER_LIMIT, false);
  }

  /** A disk by name; undefined if there is none. */
  *disk(name: string): CloudCall<CloudDisk | undefined> {
    const found = yield* this.#call<CloudDisk>("GET", `/v1/disks/${name}`, undefined, POLL_LIMIT);
    return found.ok || found.error.code !== 404 ? found : ok(undefined);
  }

  /** Creates the disk if needed, and returns once it exists. */
  *ensureDisk(name: string, spec: DiskSpec): CloudCall<CloudDisk> {
    return yield* this.#call("PUT", `/v1/disks/${name}`, spec, ORDER_LIMIT, false);
  }

  /** Deletes a disk and its data. Idempotent; code 409 if it is attached. */
  *deleteDisk(name: string): CloudCall<unknown> {
    return yield* this.#call("DELETE", `/v1/disks/${name}`, undefined, ORDER_LIMIT, false);
  }

  /** Expands a disk, even while it is in use. */
  *resizeDisk(name: string, gib: number): CloudCall<CloudDisk> {
    return yield* this.#call("PATCH", `/v1/disks/${name}`, { gib }, ORDER_LIMIT, false);
  }

  /** Returns once the disk is attached. Idempotent; code 409 if another machine has it. */
  *attachDisk(disk: string, machine: string): CloudCall<CloudDisk> {
    return yield* this.#call("POST", "/v1/attachments", { disk, machine }, ORDER_LIMIT, false);
  }

  /** Detaches a disk. Idempotent; code 409 if it is mounted and `force` is not set. */
  *detachDisk(disk: string, machine: string, force = false): CloudCall<unknown> {
    return yield* this.#call("DELETE", "/v1/attachments", { disk, machine, force }, ORDER_LIMIT, false);
  }

  *#call<T>(method: HttpMethod, path: string, body: unknown, timeout: Micros, quiet?: boolean): CloudCall<T> {
    const request: ApiRequest = { method, path, query: {}, headers: HEADERS, body };
    const response = yield* this.#channel.call(
      request,
      quiet === undefined ? { timeout } : { timeout, quiet },
    );
    if (!response.ok) return err({ code: 0, message: `${method} ${path}: ${response.error}` });
    const { status, body: content } = response.value as ApiResponse;
    return status < 400 ? ok(content as T) : err({ code: status, message: String(content) });
  }
}
