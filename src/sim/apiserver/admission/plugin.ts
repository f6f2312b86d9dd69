import type { ResourceDefinition } from "../../api/resource";
import { forbidden } from "../../api/requests/status";
import type { ApiObject, Status } from "../../api/types";
import type { Process } from "../../kernel/process";
import type { Rng } from "../../kernel/rng";
import type { Task } from "../../kernel/task";
import type { User } from "../auth/user";
import type { Caches } from "../cache/caches";
import type { Notes } from "../registry/warnings";
import type { ServedResources } from "../served-resources";
import type { Storage } from "../storage/storage";

export type Operation = "CREATE" | "UPDATE" | "DELETE";

/** A write on its way in (apiserver `pkg/admission/attributes.go`). */
export interface AdmissionAttributes {
  readonly operation: Operation;
  readonly def: ResourceDefinition;
  /** `""` for the object itself. */
  readonly subresource: string;
  /** What the client has named: `scale` for an object that is changed by its number of replicas. */
  readonly door?: string;
  readonly namespace: string;
  /** `""` while a name is still to be generated, and for deletions of whole collections. */
  readonly name: string;
  readonly user: User;
  /** The object to store, or the subresource body. Mutating plugins replace it with a modified copy. */
  object: ApiObject | undefined;
  /** Collects warnings to send with the response. */
  readonly notes?: Notes;
  /** What is there now; undefined for creations. */
  readonly old: ApiObject | undefined;
}

/** What plugins may look at. */
export interface AdmissionEnvironment {
  readonly caches: Caches;
  readonly storage: Storage;
  readonly rng: Rng;
  /** The API server process, for outgoing calls. */
  readonly process: Process;
  readonly served?: ServedResources;
}

/** Why a write is refused; undefined: it may go on. */
export type Verdict = Status | undefined;

export interface AdmissionPlugin {
  readonly name: string;
  /** Marks a validating plugin, which changes nothing and runs once the object is complete and valid. */
  readonly judges?: boolean;
  /** Called once per combination of resource, subresource and operation. */
  handles(def: ResourceDefinition, subresource: string, operation: Operation): boolean;
  admit(attributes: AdmissionAttributes, environment: AdmissionEnvironment): Verdict | Task<Verdict>;
}

/** The 403 of a plugin. */
export function refuse(attributes: AdmissionAttributes, why: string): Status {
  const { group, resource } = attributes.def;
  const { generateName, name: own } = attributes.object?.metadata ?? {};
  const name = attributes.name || generateName || own || "Unknown";
  return forbidden({ group, resource }, name, why);
}
