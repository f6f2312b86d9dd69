import { PORTS } from "../api/ports";
import type { ApiRequest, ApiResponse, HttpMethod } from "../api/requests/http";
import type { Process } from "../kernel/process";
import { Channel } from "../kernel/connection";
import type { Task } from "../kernel/task";
import { SECOND, type Micros } from "../kernel/time";
import { err, ok, type Result } from "../../shared/result";

/** What the provider is called in provider ids. */
export const PROVIDER = "kubarium";
export const REGION = "region-1";

/** A rented machine. */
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

/** Packets for a block of addresses go to a machine. */
export interface CloudRoute {
  /** E.g. `10.244.3.0/24`. */
  readonly cidr: string;
  readonly machine: string;
}

export interface BalancedPort {
  readonly port: number;
  readonly nodePort: number;
}

/** What a load balancer is ordered with. */
export interface LoadBalancerSpec {
  /** Whom it is for, `namespace/name` of the Service. */
  readonly service: string;
  readonly ports: readonly BalancedPort[];
  /**
   * With externalTrafficPolicy Local, only machines that run the Service's pods get connections, and their node
   * ports are checked. Otherwise every machine forwards them, and is health-checked for that.
   */
  readonly localOnly: boolean;
  /** Names of the machines behind it. */
  readonly machines: readonly string[];
}

/** A load balancer as rented. */
export interface LoadBalancerInfo extends LoadBalancerSpec {
  readonly name: string;
  readonly ip: string;
}

/** What a disk is ordered with. */
export interface DiskSpec {
  readonly gib: number;
  /** Whose machines it can be attached to; `REGION`: those of all zones. */
  readonly zone: string;
  /** Several machines can have it at once. */
  readonly shared?: boolean;
}

/** A disk as rented. */
export interface CloudDisk extends DiskSpec {
  readonly name: string;
  /** The machine that has it, or is about to; of several the first. */
  readonly machine?: string;
  /** The machine sees it. */
  readonly attached?: boolean;
}

/** A disk on a machine. */
export interface Attachment {
  readonly disk: string;
  readonly machine: string;
  /** Takes it away below what the machine has mounted, too: what is written there later is lost. */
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
/** Load balancers take long to make. */
const ORDER_LIMIT = 120 * SECOND;

/** Talks to the cloud's API. */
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

  /** Gives a load balancer back; that there is none is fine. */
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

  /** Gives a disk back, and what is on it; that there is none is fine. Code 409: a machine has it. */
  *deleteDisk(name: string): CloudCall<unknown> {
    return yield* this.#call("DELETE", `/v1/disks/${name}`, undefined, ORDER_LIMIT, false);
  }

  /** Makes a disk larger, also one in use. */
  *resizeDisk(name: string, gib: number): CloudCall<CloudDisk> {
    return yield* this.#call("PATCH", `/v1/disks/${name}`, { gib }, ORDER_LIMIT, false);
  }

  /** Returns once the disk is attached. Idempotent; code 409 if another machine has it. */
  *attachDisk(disk: string, machine: string): CloudCall<CloudDisk> {
    return yield* this.#call("POST", "/v1/attachments", { disk, machine }, ORDER_LIMIT, false);
  }

  /** Takes a disk off a machine; that it is not there is fine. Code 409: it is mounted there, and not forced. */
  *detachDisk(disk: string, machine: string, force = false): CloudCall<unknown> {
    return yield* this.#call("DELETE", "/v1/attachments", { disk, machine, force }, ORDER_LIMIT, false);
  }

  *#call<T>(method: HttpMethod, path: string, body: unknown, timeout: Micros, quiet?: boolean): CloudCall<T> {
    const request: ApiRequest = { method, path, query: {}, headers: HEADERS, body };
    const answer = yield* this.#channel.call(request, quiet === undefined ? { timeout } : { timeout, quiet });
    if (!answer.ok) return err({ code: 0, message: `${method} ${path}: ${answer.error}` });
    const { status, body: content } = answer.value as ApiResponse;
    return status < 400 ? ok(content as T) : err({ code: status, message: String(content) });
  }
}
