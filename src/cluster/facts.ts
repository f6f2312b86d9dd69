import type { ObjectFact } from "../kubernetes/apiserver/storage/stored-value";
import type { Fact } from "../machine/kernel/trace";
import type { Decision } from "../kubernetes/scheduler/decision";
import type { CallOutcome } from "./traffic/external-calls";
import type { Command } from "./commands";
import type { MasterProcedureFact, MasterStepFact } from "../shared/contracts/masters";

declare module "../machine/kernel/trace" {
  interface FactData {
    /** External commands, and responses to external clients. */
    readonly answer: CallOutcome;
    readonly command: Command;
    readonly "remove-worker": object;
    readonly "master-step": MasterStepFact;
    readonly "master-procedure": MasterProcedureFact;
    /** The result of applying or deleting kube-proxy's DaemonSet. `status` is 0 if no API server responded. */
    readonly "kube-proxy-changed": {
      readonly starts: boolean;
      readonly ok: boolean;
      readonly status: number;
    };
    /** The roles, add-ons and workload of an empty cluster were applied. */
    readonly "addons-installed": object;
    /** API objects, leader election and other control plane activity. */
    readonly object: ObjectFact;
    readonly leader: { readonly identity: string; readonly leading: boolean };
    readonly "schedule-decision": Decision;
    readonly "raft-leader": {
      readonly member: number;
      readonly term: number;
      readonly votes: number;
      readonly members: number;
    };
    readonly "etcd-restored": { readonly revision: number };
    /** A component started with settings that are not simulated. */
    readonly "settings-unsimulated": { readonly process: string; readonly settings: readonly string[] };
    /** Load balancers, for the API servers and for Services. */
    readonly backend: { readonly healthy: boolean; readonly left: number };
    readonly "load-balancer": { readonly name: string; readonly ip: string };
    readonly "lb-target": { readonly service: string; readonly healthy: boolean };
    /** Facts emitted by node components. */
    readonly rules: { readonly changed: readonly { readonly service: string; readonly endpoints: number }[] };
    readonly firewall: { readonly policies: readonly string[] };
    readonly "container-start": ContainerFact & { readonly attempt: number };
    readonly "container-exit": ContainerFact & { readonly exitCode: number; readonly reason: string };
  }
}

interface ContainerFact {
  readonly container: string;
  readonly id: string;
  /** The pod's UID. */
  readonly uid: string;
}

/** Strips the objects from an old object fact, keeping only the operation and the user. */
export function slimFact(fact: Fact): Fact {
  if (fact.kind !== "object") return fact;
  const { id, cause, event, at, host, process, kind, subject } = fact;
  const { verb, type, user } = fact.data;
  const data: ObjectFact = { verb, type, prev: undefined, next: undefined, user };
  return { id, cause, event, at, host, process, kind, subject, data };
}
