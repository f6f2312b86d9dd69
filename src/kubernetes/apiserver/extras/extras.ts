/** API server features that need a command line flag. No cluster starts with such a flag, so the code loads lazily. */
import { Lazy } from "../../../shared/lazy";
import type { Result } from "../../../shared/result";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import type { RequestInfo } from "../../api/requests/request-info";
import type { ResourceDefinition } from "../../api/resource";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { Micros } from "../../../machine/kernel/time";
import type { TolerationSeconds } from "../admission/default-toleration-seconds";
import type { AdmissionPlugin } from "../admission/plugin";
import type { StaticToken } from "../auth/authenticator";
import type { User } from "../auth/user";
import type { Server } from "../server";
import type { Transformer } from "../storage/transformer";

/** A completed request. */
export interface ServedRequest {
  readonly info: RequestInfo;
  readonly user: User;
  readonly request: ApiRequest;
  /** Undefined for a completed stream. */
  readonly response: ApiResponse | undefined;
  readonly source: string;
  readonly receivedAt: Micros;
}

export interface Extras {
  /** `--audit-policy-file` */
  readonly audit?: (process: Process, served: ServedRequest) => void;
  /** `--encryption-provider-config` */
  readonly transformer?: Transformer;
  /** True if a KMS provider is configured. No KMS plugin is ever listening. */
  readonly lacksKms?: boolean;
  /** `--etcd-servers`: returns the address of a reachable member, or undefined after giving up. */
  readonly findEtcd?: (process: Process) => Task<string | undefined>;
  /** `--runtime-config`: disabled resources. */
  readonly unserved?: ReadonlySet<ResourceDefinition>;
  /** `--runtime-config`: the message for versions that are enabled but not simulated. */
  readonly unsimulated?: string | undefined;
  /** `--tls-min-version=VersionTLS13` */
  readonly refusesOldTls?: boolean;
  /** `--service-node-port-range` */
  readonly nodePorts?: { readonly first: number; readonly count: number };
  /** `--event-ttl` in seconds; zero disables expiry. */
  readonly eventTtl?: number | undefined;
  readonly tolerationSeconds?: TolerationSeconds;
  /** `--token-auth-file` */
  readonly tokens?: readonly StaticToken[];
  /** `--anonymous-auth=false` */
  readonly knownOnly?: boolean;
  /** `--authorization-mode=AlwaysAllow` */
  readonly allowsAll?: boolean;
  /** `--enable-admission-plugins`, `--disable-admission-plugins` */
  readonly plugins?: (
    defaultPlugins: readonly AdmissionPlugin[],
    server: () => Server,
  ) => readonly AdmissionPlugin[];
}

/** Files as the server sees them from within its container. */
export interface OwnFiles {
  read(path: string): string | undefined;
  content(path: string): unknown;
  put(path: string, content: object): void;
  /** Parses YAML; undefined if invalid. */
  parse(text: string): unknown;
  /** The settings from /etc/resolv.conf. */
  readonly dns: {
    readonly servers: readonly string[];
    readonly searches: readonly string[];
    readonly ndots: number;
  };
}

/** Builds the features from flags, or returns the error that prevents startup. */
export const readExtras = new Lazy<
  (flags: ReadonlyMap<string, string>, files: OwnFiles) => Result<Extras, string>
>("what API servers are told by flags");
