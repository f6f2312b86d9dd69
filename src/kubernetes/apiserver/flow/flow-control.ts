/**
 * API Priority and Fairness: assigns requests to priority levels, and seats to levels (apiserver
 * `pkg/util/flowcontrol/apf_controller.go`). Rebuilt whenever a FlowSchema or PriorityLevelConfiguration changes.
 *
 * Seats are divided by the levels' shares. Levels do not lend unused seats.
 */
import { MANDATORY_FLOW_SCHEMAS, MANDATORY_PRIORITY_LEVELS } from "../../api/kinds/flow-defaults";
import { compareFlowSchemas, flowSchemas } from "../../api/kinds/flow-schema";
import { priorityLevelConfigurations } from "../../api/kinds/priority-level-configuration";
import type { RequestInfo } from "../../api/requests/request-info";
import type { FlowSchema, PriorityLevelConfiguration } from "../../api/types";
import type { Kernel } from "../../../machine/kernel/kernel";
import { ByCollection } from "../auth/by-collection";
import type { User } from "../auth/user";
import type { Caches } from "../cache/caches";
import { JSON_HEADERS } from "../http/reply";
import { distinguisherOf, matches } from "./classify";
import { PriorityLevel, type LevelLimits, type Queuing } from "./priority-level";

/** Total server concurrency: `--max-requests-inflight` plus `--max-mutating-requests-inflight`. */
const SERVER_SEATS = 400 + 200;
/** A list takes one seat per this many objects (`pkg/util/flowcontrol/request/list_work_estimator.go`). */
const OBJECTS_PER_SEAT = 100;

type Headers = Readonly<Record<string, string>>;

/** A request's FlowSchema and priority level. */
export interface Flow {
  readonly schema: FlowSchema;
  readonly level: PriorityLevel;
  /** Response headers that identify the schema and level. */
  readonly headers: Headers;
  /** The same headers, plus the JSON content type. */
  readonly jsonHeaders: Headers;
}

export class FlowControl {
  readonly #kernel: Kernel;
  readonly #caches: Caches;
  #levels = new Map<string, PriorityLevel>();
  /** In matching order; undefined when it must be rebuilt. */
  #flows: readonly Flow[] | undefined;
  /** Classification cache. The result depends only on user, collection and verb. */
  #known = new WeakMap<User, ByCollection<Flow>>();

  constructor(kernel: Kernel, caches: Caches) {
    this.#kernel = kernel;
    this.#caches = caches;
    const forget = (): void => {
      this.#flows = undefined;
      this.#known = new WeakMap();
    };
    caches.of(flowSchemas).listeners.push(forget);
    caches.of(priorityLevelConfigurations).listeners.push(forget);
  }

  /** Classifies a request by the first matching FlowSchema. */
  flowOf(user: User, info: RequestInfo): Flow {
    let ofUser = this.#known.get(user);
    if (ofUser === undefined) this.#known.set(user, (ofUser = new ByCollection()));
    const known = ofUser.get(info.collection, info.verb);
    if (known !== undefined) return known;
    const flows = (this.#flows ??= this.#build());
    // The catch-all schema matches both authenticated and unauthenticated users.
    const found =
      flows.find(({ schema }) => matches(schema.spec.rules, user, info)) ?? (flows.at(-1) as Flow);
    ofUser.set(info.collection, info.verb, found);
    return found;
  }

  /** The seats that a request occupies. For a list this grows with the number of objects. */
  seatsOf({ level }: Flow, info: RequestInfo, stored: number): number {
    if (info.verb !== "list" || info.name !== "") return 1;
    const limit = Number(info.query["limit"] ?? 0);
    const objects = limit > 0 ? Math.min(limit, stored) : stored;
    return Math.max(1, Math.min(Math.ceil(objects / OBJECTS_PER_SEAT), level.widest));
  }

  /** The name of a flow within its level. */
  keyOf({ schema }: Flow, user: User, info: RequestInfo): string {
    return `${schema.metadata.name}/${distinguisherOf(schema.spec, user, info)}`;
  }

  #build(): readonly Flow[] {
    const configurations = withMandatory(
      this.#caches.of(priorityLevelConfigurations).all() as readonly PriorityLevelConfiguration[],
      MANDATORY_PRIORITY_LEVELS.map((level) => level as unknown as Mandatory<PriorityLevelConfiguration>),
    );
    const shares = configurations.reduce((sum, { spec }) => sum + sharesOf(spec), 0);
    const levels = new Map<string, PriorityLevel>();
    const uids = new Map<string, string>();
    for (const { metadata, spec } of configurations) {
      const level = this.#levels.get(metadata.name) ?? new PriorityLevel(this.#kernel, metadata.name);
      level.configure(limitsOf(spec, shares));
      levels.set(metadata.name, level);
      uids.set(metadata.name, metadata.uid);
    }
    this.#levels = levels;
    const schemas = withMandatory(
      this.#caches.of(flowSchemas).all() as readonly FlowSchema[],
      MANDATORY_FLOW_SCHEMAS.map((schema) => schema as unknown as Mandatory<FlowSchema>),
    );
    const flows: Flow[] = [];
    for (const schema of schemas.toSorted(compareFlowSchemas)) {
      const { name } = schema.spec.priorityLevelConfiguration;
      const level = levels.get(name);
      if (level === undefined) continue;
      const headers = {
        "x-kubernetes-pf-flowschema-uid": schema.metadata.uid,
        "x-kubernetes-pf-prioritylevel-uid": uids.get(name) ?? "",
      };
      flows.push({ schema, level, headers, jsonHeaders: { ...JSON_HEADERS, ...headers } });
    }
    return flows;
  }
}

type Mandatory<T> = { readonly name: string } & Pick<T & { spec: unknown }, "spec">;

/** Returns the stored objects, plus any mandatory ones that are missing. */
function withMandatory<T extends FlowSchema | PriorityLevelConfiguration>(
  stored: readonly T[],
  mandatory: readonly Mandatory<T>[],
): readonly T[] {
  const missing = mandatory.filter(({ name }) => !stored.some(({ metadata }) => metadata.name === name));
  return [
    ...stored,
    ...missing.map(({ name, spec }) => ({ metadata: { name, uid: "" }, spec }) as unknown as T),
  ];
}

function sharesOf({ exempt, limited }: PriorityLevelConfiguration["spec"]): number {
  return (limited ?? exempt)?.nominalConcurrencyShares ?? 0;
}

function limitsOf(spec: PriorityLevelConfiguration["spec"], shares: number): LevelLimits {
  if (spec.type === "Exempt") return { seats: Infinity };
  const seats = shares === 0 ? 0 : Math.ceil((SERVER_SEATS * sharesOf(spec)) / shares);
  const { type, queuing } = spec.limited?.limitResponse ?? {};
  return type === "Queue" && queuing !== undefined ? { seats, queuing: queuing as Queuing } : { seats };
}
