/** The "What if" questions. Each expands to one scenario per target, such as a power loss for each machine. */
import type { HostView, Scene, WorkloadView } from "../scene/types";
import { drainLine } from "../shared/kubectl-drain";
import { restartLine, ROLLED_OUT } from "../shared/kubectl-rollout";
import type { Command } from "../sim/cluster/commands";
import { UNNAMED, type Variation, type What } from "./experiment";

/** Each names a fault and the kind of its targets. */
export const QUESTIONS = [
  "lose worker",
  "lose zone",
  "lose master",
  "freeze machine",
  "fill-disk machine",
  "drain worker",
  "lose-pod workload",
  "restart workload",
] as const;
export type Question = (typeof QUESTIONS)[number];

/** The part of a scene needed to expand a question. */
export type Asked = Pick<Scene, "hosts" | "pods" | "workloads">;

const WIDTH = 200;

export const typing = (line: string): Command => ({
  type: "shell",
  id: UNNAMED,
  session: UNNAMED,
  line,
  width: WIDTH,
});

const one = (id: string, what: What, ...commands: readonly Command[]): Variation => ({
  id,
  what,
  steps: commands.map((command) => ({ after: 0, command })),
});

const powerOff = (host: string): Command => ({ type: "power-off", host });

export const losing = (hosts: readonly string[], zone?: string): Variation =>
  one(
    `lose ${zone ?? hosts.join(",")}`,
    { key: "lose", hosts, ...(zone !== undefined && { zone }) },
    ...hosts.map(powerOff),
  );

const freezing = (host: string): Variation =>
  one(
    `freeze ${host}`,
    { key: "lose", hosts: [host] },
    { type: "fault", fault: "machine-frozen", target: host, on: true },
  );

const fillingDisk = (host: string): Variation =>
  one(
    `fill-disk ${host}`,
    { key: "fill-disk", host },
    { type: "fault", fault: "disk-full", target: host, on: true },
  );

export const drainCommand = (host: string): Command => typing(drainLine(host));

export const draining = (host: string): Variation =>
  one(`drain ${host}`, { key: "drain", host }, drainCommand(host));

export const canLosePod = ({ kind, want }: WorkloadView): boolean =>
  kind !== "DaemonSet" && kind !== "Job" && want > 0;

function losingPod({ workloads, pods }: Asked, workload: string): Variation | undefined {
  const pod = (workloads[workload]?.pods ?? [])
    .flatMap((uid) => pods[uid] ?? [])
    .find(({ actual }) => actual === "ready");
  if (pod === undefined) return undefined;
  return one(`lose-pod ${workload}`, { key: "lose-pod", workload, pod: pod.name }, deletePodCommand(pod));
}

export function deletePodCommand(pod: { readonly namespace: string; readonly name: string }): Command {
  const path = `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}`;
  return { type: "http", id: UNNAMED, request: { method: "DELETE", path } };
}

const restarting = (workload: string): Variation =>
  one(`restart ${workload}`, { key: "restart", workload }, typing(restartLine(workload)));

const peopleFirst = (workloads: Asked["workloads"]): readonly WorkloadView[] =>
  Object.values(workloads).sort((a, b) => Number(a.system) - Number(b.system));

/** Puts one machine of each type first, since most in a large cluster are alike. */
function mixed(machines: readonly HostView[]): readonly HostView[] {
  const seen = new Set<string>();
  const firsts = machines.filter(({ cpuMilli, memoryBytes, zone }) => {
    const kind = `${cpuMilli} ${memoryBytes} ${zone}`;
    return !seen.has(kind) && seen.add(kind);
  });
  return [...new Set([...firsts, ...machines])];
}

/** Returns the wanted question if it has targets, otherwise the first one that does. */
export const applicable = (wanted: Question, asked: Asked): Question =>
  [wanted, ...QUESTIONS].find((question) => variationsFor(question, asked).length > 0) ?? wanted;

/** Expands a question into scenarios; empty if it has no targets. */
export function variationsFor(question: Question, asked: Asked): readonly Variation[] {
  const machines = Object.values(asked.hosts)
    .filter(
      ({ kind, powered, node }) => (kind === "master" || kind === "worker") && powered && node !== undefined,
    )
    .sort((a, b) => a.index - b.index);
  const named = (kind: HostView["kind"]): readonly string[] =>
    mixed(machines.filter((host) => host.kind === kind)).map(({ id }) => id);
  switch (question) {
    case "lose worker":
      return named("worker").map((host) => losing([host]));
    case "lose master":
      return named("master").map((host) => losing([host]));
    case "freeze machine":
      return [...named("worker"), ...named("master")].map(freezing);
    case "fill-disk machine":
      return [...named("worker"), ...named("master")].map(fillingDisk);
    case "drain worker":
      return named("worker").map(draining);
    case "lose zone": {
      const zones = [...new Set(machines.map(({ zone }) => zone))].filter((zone) => zone !== "").sort();
      const inZone = (zone: string): readonly string[] =>
        machines.filter((host) => host.zone === zone).map(({ id }) => id);
      return zones.length < 2 ? [] : zones.map((zone) => losing(inZone(zone), zone));
    }
    case "lose-pod workload":
      return peopleFirst(asked.workloads)
        .filter(canLosePod)
        .flatMap(({ id }) => losingPod(asked, id) ?? []);
    case "restart workload":
      return peopleFirst(asked.workloads)
        .filter(({ kind, want }) => ROLLED_OUT.has(kind) && want > 0)
        .map(({ id }) => restarting(id));
  }
}
