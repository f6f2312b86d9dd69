/** The context of an authorized request. */
import { joinKey } from "../../api/objects/meta";
import { storageKey } from "../../api/registry";
import type { ResourceDefinition } from "../../api/resource";
import type { GroupResource } from "../../api/requests/status";
import type { ApiObject } from "../../api/types";
import { LOOPBACK, type User } from "../auth/user";
import type { Server } from "../server";
import { writers, type Write, type WriteType } from "../storage/stored-value";
import { newNotes, type Notes } from "./warnings";
import { RequestRound } from "../request-round";

export interface Scope {
  readonly user: User;
  /** The API verb, or `bind` and `evict` for those subresources. Recorded in the trace. */
  readonly verb: string;
  /** The resource as the client named it. */
  readonly def: ResourceDefinition;
  /** The resource whose storage and strategy are used; nearly always the same. */
  readonly hub: ResourceDefinition;
  /** `""` for cluster-scoped resources, and for lists over all namespaces. */
  readonly namespace: string;
  /** `""` for collections. */
  readonly name: string;
  readonly subresource: string;
  /** The field manager: `fieldManager`, or the user agent prefix. */
  readonly manager: string;
  readonly userAgent: string | undefined;
  /** The PID of the client, for observers only. */
  readonly sender?: number;
  readonly query: Readonly<Record<string, string>>;
  readonly dryRun: boolean;
  readonly quiet: boolean;
  /** The latest fact in the request's causal chain. */
  readonly story: number;
  /** The subresource through which the parent object is modified. */
  readonly requestSubresource?: string;
  /** The request is a server-side apply. */
  readonly applies?: boolean;
  readonly notes: Notes;
}

const NO_QUERY: Readonly<Record<string, string>> = Object.freeze({});

/** Builds the scope for the API server's own loopback requests. */
export function ownScope(
  server: Server,
  def: ResourceDefinition,
  verb: string,
  namespace: string,
  name = "",
): Scope {
  const { quiet, story } = server.kernel.context;
  return {
    user: LOOPBACK,
    verb,
    def,
    hub: def,
    namespace,
    name,
    subresource: "",
    manager: "kube-apiserver",
    userAgent: undefined,
    query: NO_QUERY,
    dryRun: false,
    quiet,
    story,
    notes: newNotes(),
  };
}

/** Returns an object's etcd key. */
export function keyOf(scope: Scope, name = scope.name): string {
  return storageKey(scope.hub, scope.namespace, name);
}

/** The group and resource to report in errors. */
export function groupResource({ def }: Scope): GroupResource {
  return def;
}

/** Custom resources are qualified by group: Knative also has `services`, and Longhorn `nodes`. */
const subjectKind = ({ custom, resource, group }: ResourceDefinition): string =>
  custom === undefined ? resource : `${resource}.${group}`;

/** The record of a write, for the trace. */
export function newWrite(
  server: Server,
  scope: Scope,
  type: WriteType,
  name: string,
  prev: ApiObject | undefined,
): Write {
  const { process } = server;
  const { quiet } = scope;
  const write: Write = {
    verb: scope.verb,
    type,
    subject: quiet ? "" : `${subjectKind(scope.hub)}/${joinKey(scope.namespace, name)}`,
    user: scope.user.name,
    userAgent: scope.userAgent,
    sender: scope.sender,
    host: process.host.name,
    process: process.name,
    quiet,
    story: scope.story,
    prev: quiet ? undefined : prev,
    next: undefined,
    fact: 0,
  };
  const round = server.kernel.rounds?.current;
  if (round instanceof RequestRound) writers.set(write, round);
  return write;
}
