import { Lazy } from "../../../shared/lazy";
import { networkPolicies } from "../../api/kinds/network-policy";
import type { PluginPolicy } from "../../api/objects/plugin-policy";
import { PORTS } from "../../../shared/kubernetes/ports";
import type { NetworkPolicy } from "../../api/types";
import { Informer, type InformerHandler } from "../../client/informer";
import { RestClient } from "../../client/rest-client";
import type { Process, Program } from "../../../machine/kernel/process";
import { Signal, type Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";

export interface PolicyAgentOptions {
  readonly apiServer: { readonly ip: string; readonly port: number };
}

/** The agents' API identity, and the group to which the operator granted permissions. */
export const POLICY_AGENTS = "policy-agents";

/** A change counter, so that changes during a sync are not missed. */
export class Changes {
  readonly handler: InformerHandler<unknown>;
  readonly #signal: Signal;
  #count = 0;

  constructor(process: Process) {
    this.#signal = new Signal(process.kernel);
    const touch = (): void => this.touch();
    this.handler = { onAdd: touch, onUpdate: touch, onDelete: touch };
  }

  get count(): number {
    return this.#count;
  }

  /** Waits until the count exceeds `seen`. */
  *beyond(seen: number): Task {
    if (this.#count === seen) yield* this.#signal.wait();
  }

  touch(): void {
    this.#count++;
    this.#signal.notify();
  }
}

/** Emits a fact that lists the policies enforced on a node. */
export const reportRules = (process: Process, policies: readonly string[]): void =>
  process.fact("firewall", `nodes/${process.host.name}`, { policies });

/** A plugin's policies expire unless its pod resends them within this time. */
const PLUGIN_POLICY_TTL = 30 * SECOND;

/**
 * Receives the policies that the node's network plugin derives from its own kinds.
 * @returns a getter for the current policies
 */
function listenToPlugin(process: Process, changes: Changes): () => readonly PluginPolicy[] {
  let received: readonly PluginPolicy[] = [];
  const take = (policies: readonly PluginPolicy[]): void => {
    received = policies;
    changes.touch();
  };
  const forget = (old: readonly PluginPolicy[]): void => (old === received ? take([]) : undefined);
  process.listen(PORTS.policyAgent.port, (exchange) => {
    // Only simulated network plugins can reach this socket.
    take((exchange.request as { readonly body: readonly PluginPolicy[] }).body);
    process.after(PLUGIN_POLICY_TTL, forget, received);
    exchange.respond({ status: 200, headers: {}, body: "" });
  });
  return () => received;
}

/** Dependencies of the enforcement loop. */
export interface Enforcing {
  readonly process: Process;
  readonly client: RestClient;
  readonly policies: Informer<NetworkPolicy>;
  readonly ofPlugin: () => readonly PluginPolicy[];
  readonly changes: Changes;
}

/** Syncs a node's firewall while any policies exist. */
export const enforcement = new Lazy<(agent: Enforcing) => Task>("NetworkPolicy enforcement");

/**
 * The network plugin's node agent, which turns NetworkPolicies into firewall rules. It watches only policies until one
 * exists. The rules outlive the process, and a new process replaces them after its initial sync.
 */
export function policyAgentProgram({ apiServer }: PolicyAgentOptions): Program {
  return function* main(process) {
    process.cpuMilli = 1;
    process.memoryBytes = 20 * 1024 * 1024;
    const identity = { commonName: `${POLICY_AGENTS}:${process.host.name}`, organizations: [POLICY_AGENTS] };
    const client = new RestClient(process, { ...apiServer, identity, userAgent: "policy-agent" });
    const policies = new Informer<NetworkPolicy>(client, networkPolicies);
    const changes = new Changes(process);
    const ofPlugin = listenToPlugin(process, changes);
    policies.addHandler(changes.handler);
    policies.start(process);
    yield* policies.synced;
    for (;;) {
      const { count } = changes;
      if (policies.size + ofPlugin().length > 0)
        yield* enforcement.get()({ process, client, policies, ofPlugin, changes });
      else {
        if (process.host.packetFilter !== undefined) {
          process.host.packetFilter = undefined;
          reportRules(process, []);
        }
        yield* changes.beyond(count);
      }
    }
  };
}
