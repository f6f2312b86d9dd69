/**
 * Everything a user can do to a cluster, as data.
 *
 * A history (seed, configuration and these commands with their virtual times) is all that is needed to
 * live through a session again, to the byte. Nothing else may influence a cluster from outside.
 */

import { FAULT_TARGETS, type FaultCommand } from "../../shared/faults";
import type { MachineSpec } from "../../shared/machine-spec";
import { err, ok } from "../../shared/result";
import { shown } from "../../shared/shown";
import type { ShellInput } from "../terminal/terminal";
import { CHANNEL, type StreamInput } from "../api/requests/http";
import type { Cluster } from "./cluster";
import { rangeError, requestError } from "./command-validation";
import type { HISTORY_VERSION } from "./engine";
import { faultPlanner } from "./faults/planner";
import { changeLinks, withCall, withHost, withMachine, type Plan } from "./plan";
import { sendRequest } from "./send-request";
import { planTerminal, terminalError } from "./terminal-commands";

/** What a cluster is made of. Together with the commands it determines every byte of a run. */
export interface ClusterConfig {
  /** Seed of every random stream; an unsigned 32-bit integer. */
  readonly seed: number;
  /** Number of masters: 1, 3, 5 or 7. */
  readonly masters: number;
  /** Number of workers the cluster starts with: 0 to 5000. */
  readonly workers: number;
  /** With a cloud (machines, load balancers, routes, cloud-controller-manager), or on-premises without. */
  readonly cloud: boolean;
  /** What is deployed once the control plane answers. */
  readonly workload: "none" | "web";
  /** Requests a second that users send to the Service `web`; 0 for none. */
  readonly traffic: number;
  /** Machines that differ. Where they name masters, these are all masters; the same for workers. */
  readonly machines?: readonly MachineSpec[];
  /** The twin that it begins as, by the hash of its text. */
  readonly twin?: string;
}

/** A request of the operator's workstation to the API server, as an HTTP client would send it. */
export interface HttpRequestSpec {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  /** Path with query, e.g. `/api/v1/namespaces/default/pods?limit=5`. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Parsed JSON body; absent for none. */
  readonly body?: unknown;
  /** Paths of the fields that the text of the body had twice, as `spec.replicas`. */
  readonly duplicateFields?: readonly string[];
}

/** The other end of a cut link; `*` is every other host. */
export type HostOrAll = string;

/** Anything that a user can do. */
export type Command = Deed & {
  /**
   * Pods that the command was about in a run of another build, each with the one here that stands in for it. The
   * command itself has the names of those that are here.
   */
  readonly insteadOf?: readonly (readonly [name: string, standIn: string])[];
};

type Deed =
  /** Pull the plug: every process dies at once, what was not fsynced is lost, nobody is told. */
  | { readonly type: "power-off"; readonly host: string }
  | { readonly type: "power-on"; readonly host: string }
  /** Kill one process (SIGKILL). Whoever supervises it (systemd, the kubelet) starts it again. */
  | { readonly type: "crash-process"; readonly host: string; readonly process: string }
  /**
   * Kill the main process of a pod's container on its host; the container's name, or all of them when absent. `hangs`:
   * it runs on instead, and answers nobody any more.
   */
  | {
      readonly type: "crash-container";
      readonly namespace: string;
      readonly pod: string;
      readonly container?: string;
      readonly hangs?: true;
    }
  /** Cut the network: from `a` to `b` only, or both ways. */
  | { readonly type: "cut"; readonly a: string; readonly b: HostOrAll; readonly direction: "both" | "a-to-b" }
  | { readonly type: "heal"; readonly a: string; readonly b: HostOrAll }
  /** Make a link bad: extra delay in microseconds one way, loss in parts per million; zeros restore it. */
  | {
      readonly type: "set-link";
      readonly a: string;
      readonly b: HostOrAll;
      readonly delay: number;
      readonly lossPpm: number;
    }
  /** Multiply the time that an fsync takes on a host; 1 restores it. */
  | { readonly type: "slow-disk"; readonly host: string; readonly factor: number }
  | FaultCommand
  /** A new machine joins as a worker (name chosen by the cluster: the next free `worker-N`). */
  | { readonly type: "add-worker" }
  /** The machine is given up for good: power off, machine gone from the cloud (or, on-premises, from the rack). */
  | { readonly type: "remove-worker"; readonly host: string }
  /** Requests a second that users send to a Service's outside address or node port. */
  | { readonly type: "set-traffic"; readonly requestsPerSecond: number }
  /**
   * One request to a Service through the rules of `host`: from a user to its node port, or without one from the machine
   * itself to its cluster address. `port` is one of the Service's; default: the first.
   */
  | {
      readonly type: "send-request";
      readonly host: string;
      readonly namespace: string;
      readonly service: string;
      readonly port?: number;
    }
  /** The cloud's own API stops answering, or answers again. */
  | { readonly type: "cloud-outage"; readonly on: boolean }
  /** The operator's workstation sends a request to the API. `id` names it for whoever waits for the answer. */
  | {
      readonly type: "http";
      readonly id: string;
      readonly request: HttpRequestSpec;
      /** The answer may go on (a watch, a log, `exec`) until it ends or `http-cancel` hangs up. */
      readonly stream?: boolean;
    }
  /** It says more to a server whose answer goes on, as one who types into `exec`. */
  | { readonly type: "http-input"; readonly id: string; readonly input: StreamInput }
  /** It hangs up. */
  | { readonly type: "http-cancel"; readonly id: string }
  /**
   * A line typed into a terminal of the operator's workstation. `id` names it for inputs and for whoever shows its
   * output; `hidden`: the terminal asks by itself, for Tab.
   */
  | {
      readonly type: "shell";
      readonly id: string;
      readonly session: string;
      readonly line: string;
      /** Columns of the terminal. */
      readonly width: number;
      readonly hidden?: boolean;
    }
  /** What the user gives to a line that runs: Ctrl+C, text, the editor's content. */
  | { readonly type: "shell-input"; readonly id: string; readonly input: ShellInput }
  /** Puts a file on the workstation's disk, or takes it away. `path` is absolute. */
  | { readonly type: "write-file"; readonly path: string; readonly text: string }
  | { readonly type: "remove-file"; readonly path: string };

declare module "../kernel/trace" {
  interface FactData {
    readonly disk: { readonly slowdown: number };
    readonly traffic: { readonly requestsPerSecond: number };
    readonly "cloud-outage": { readonly on: boolean };
  }
}

interface CommandDefinition<C> {
  /** Required string fields, checked before `validate` is called. */
  readonly strings: readonly (keyof C)[];
  readonly validate?: (command: C) => string | undefined;
  /** Subject of the command's fact in the trace; default: "". */
  readonly subject?: (command: C) => string;
  /** Must have no side effects: only the returned function changes the cluster. */
  readonly plan: (cluster: Cluster, command: C) => Plan;
}

type CommandByType = { [C in Command as C["type"]]: C };

const HOST = { strings: ["host"], subject: (c: { host: string }) => c.host } as const;
const ID = { strings: ["id"], subject: (c: { id: string }) => c.id } as const;
const LINK = { strings: ["a", "b"], subject: (c: { a: string }) => c.a, plan: changeLinks } as const;
const TERMINAL = { validate: terminalError, plan: planTerminal };

export const COMMANDS: { readonly [T in keyof CommandByType]: CommandDefinition<CommandByType[T]> } = {
  "power-off": { ...HOST, plan: (cluster, c) => withMachine(cluster, c.host, (h) => ok(() => h.powerOff())) },
  "power-on": { ...HOST, plan: (cluster, c) => withMachine(cluster, c.host, (h) => ok(() => h.powerOn())) },
  "crash-process": {
    ...HOST,
    strings: ["host", "process"],
    plan: (cluster, c) =>
      withHost(cluster, c.host, (h) => {
        const process = h.processes.get(c.process);
        return process ? ok(() => process.kill()) : err(`${c.process} does not run on ${c.host}`);
      }),
  },
  "crash-container": {
    strings: ["namespace", "pod"],
    validate: ({ container, hangs }) => {
      if (container !== undefined && typeof container !== "string") return "container must be a text";
      return [undefined, true].includes(hangs) ? undefined : "hangs can only be true";
    },
    subject: (c) => `pods/${c.namespace}/${c.pod}`,
    plan: (cluster, { namespace, pod, container, hangs }) => {
      const processes = cluster.containerProcesses(namespace, pod, container);
      if (processes.length === 0) return err(`no container of ${namespace}/${pod} runs anywhere`);
      return ok(() => processes.forEach((p) => (hangs ? p.hang() : p.kill())));
    },
  },
  cut: {
    ...LINK,
    strings: ["a", "b", "direction"],
    validate: (c) =>
      ["both", "a-to-b"].includes(c.direction) ? undefined : `direction must be "both" or "a-to-b"`,
  },
  heal: LINK,
  "set-link": {
    ...LINK,
    validate: (c) => rangeError("delay", c.delay, 0, 60e6) ?? rangeError("lossPpm", c.lossPpm, 0, 1e6),
  },
  "slow-disk": {
    ...HOST,
    validate: (c) => rangeError("factor", c.factor, 1, 10_000),
    plan: (cluster, { host, factor }) =>
      withHost(cluster, host, (h) =>
        ok(() => {
          h.disk.slowdown = factor;
          cluster.kernel.fact("disk", h.name, { slowdown: factor });
        }),
      ),
  },
  fault: {
    strings: ["fault", "target"],
    validate: ({ fault, on, seconds }) => {
      if (!Object.hasOwn(FAULT_TARGETS, fault))
        return `unknown fault ${shown(fault)}; there are: ${Object.keys(FAULT_TARGETS).join(", ")}`;
      if (typeof on !== "boolean") return "fault needs on: true or false";
      return rangeError("seconds", seconds ?? 0, -1e9, 1e9);
    },
    subject: (c) => c.target,
    plan: (cluster, c) => faultPlanner.get()(cluster, c),
  },
  "add-worker": {
    strings: [],
    plan: ({ machines }) =>
      machines.roomForWorker ? ok(() => machines.addWorker()) : err("no more workers fit"),
  },
  "remove-worker": {
    ...HOST,
    plan: (cluster, c) =>
      withHost(cluster, c.host, (h) =>
        h.kind === "worker" ? ok(() => cluster.machines.removeWorker(h)) : err(`${h.name} is no worker`),
      ),
  },
  "set-traffic": {
    strings: [],
    validate: (c) => rangeError("requestsPerSecond", c.requestsPerSecond, 0, 1000),
    plan: ({ machines, kernel }, { requestsPerSecond }) =>
      ok(() => {
        machines.users.control.requestsPerSecond = requestsPerSecond;
        kernel.fact("traffic", "users", { requestsPerSecond });
      }),
  },
  "send-request": {
    ...HOST,
    strings: ["host", "namespace", "service"],
    validate: ({ port }) => (port === undefined ? undefined : rangeError("port", port, 1, 65_535)),
    plan: (cluster, c) => withHost(cluster, c.host, (h) => sendRequest(h, c)),
  },
  "cloud-outage": {
    strings: [],
    validate: ({ on }) => (typeof on === "boolean" ? undefined : "cloud-outage needs on: true or false"),
    plan: ({ machines: { cloud }, kernel }, { on }) => {
      if (cloud === undefined) return err("this cluster is on-premises: there is no cloud");
      return ok(() => {
        cloud.outage = on;
        kernel.fact("cloud-outage", "cloud", { on });
      });
    },
  },
  http: {
    strings: ["id"],
    validate: (c) => requestError(c.request),
    subject: (c) => c.request.path,
    plan: (cluster, { id, request, stream }) =>
      stream === true
        ? ok(() => cluster.calls.begin(id, request))
        : ok(() => cluster.submit(request, (response) => cluster.answered(id, response))),
  },
  "http-input": {
    ...ID,
    validate: ({ input }) => {
      const { channel, data } = input ?? {};
      const known = channel === CHANNEL.stdin || channel === CHANNEL.resize || channel === CHANNEL.close;
      return known && typeof data === "string" ? undefined : "http-input needs a channel and a text";
    },
    plan: (cluster, { id, input }) => withCall(cluster, id, (call) => ok(() => call.send(input))),
  },
  "http-cancel": {
    ...ID,
    plan: (cluster, { id }) => withCall(cluster, id, () => ok(() => cluster.calls.cancel(id))),
  },
  shell: { ...TERMINAL, strings: ["id", "session", "line"], subject: (c) => c.session },
  "shell-input": { ...TERMINAL, ...ID },
  "write-file": { ...TERMINAL, strings: ["path", "text"], subject: (c) => c.path },
  "remove-file": { ...TERMINAL, strings: ["path"], subject: (c) => c.path },
};

/** Unlike `COMMANDS[type]`, the result accepts a command whose type has not been narrowed. */
export const definitionOf = <T extends keyof CommandByType>(type: T): CommandDefinition<CommandByType[T]> =>
  COMMANDS[type];

/** A command and the virtual time (microseconds since boot) at which it was given. */
export interface HistoryEntry {
  readonly at: number;
  readonly command: Command;
}

/** What the run was like on the way: just before what was done at `at` (µs), its rolling hash was `hash`. */
export interface Checkpoint {
  readonly at: number;
  /** Eight hexadecimal digits. */
  readonly hash: string;
  /** The same of what anybody could see: names and places of pods, which nodes were Ready. Older builds had none. */
  readonly seen?: string;
}

/** A whole session: enough to rebuild it exactly. */
export interface History {
  readonly version: typeof HISTORY_VERSION;
  readonly config: ClusterConfig;
  /** Build of the simulation that lived it; "" when unknown (version 1). */
  readonly engine: string;
  readonly entries: readonly HistoryEntry[];
  /** Hashes of the run on the way. */
  readonly checkpoints: readonly Checkpoint[];
}
