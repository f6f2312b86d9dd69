/** Gives the problems of control plane components their diagnosis, and marks what follows from them. */
import type { ComponentCause } from "../../cluster/diagnosis/component-values";
import { componentField } from "../../cluster/diagnosis/fields";
import { isComponent } from "../../shared/contracts/components";
import { supervisorOf } from "../../shared/contracts/start-stop";
import type { ProcessView } from "../model/hosts";
import type { Problem } from "../model/problems";
import { componentCause, duplicateManifest } from "./component-causes";
import { instancesOf } from "./control-plane";
import type { ProblemCollector, ProblemInput } from "./input";
import { unitCause } from "./unit-causes";

/** The problem that keeps a process from working, by the process's id. */
type Failures = Map<string, Problem>;

const diagnosed = (
  { host, name }: ProcessView,
  cause: ComponentCause,
): Pick<Problem, "diagnosis" | "check"> => ({
  diagnosis: { key: "component", values: { ...cause, host, name } },
  check: componentField(host, name),
});

const stopOf = (problems: readonly Problem[], id: string): Problem | undefined =>
  problems.find(
    ({ key, subject }) => subject.id === id && (key === "component-down" || key === "component-frozen"),
  );

function addProblemsOf(
  input: ProblemInput,
  actual: Problem[],
  process: ProcessView,
  failures: Failures,
): void {
  const { id, host, name, alive, frozen, stopped } = process;
  const down = alive ? undefined : stopOf(actual, id);
  // A machine that is off, starting or frozen has its own problem.
  if (frozen || (!alive && down === undefined)) return;
  const agent = stopOf(actual, `${host}/containerd`) ?? stopOf(actual, `${host}/kubelet`);
  if (down && agent && !stopped) {
    actual[actual.indexOf(down)] = { ...down, follows: agent };
    failures.set(id, agent);
    return;
  }
  const kubelet = input.cluster.kernel.network.hosts.get(host)?.processes.get("kubelet");
  if (kubelet === undefined) return;
  const base = { values: { host, name }, subject: { kind: "process", id }, severity: "warning" } as const;
  const duplicate = duplicateManifest(kubelet, name);
  if (duplicate) actual.push({ ...base, key: "manifest-ignored", ...diagnosed(process, duplicate) });
  const cause = componentCause(input.cluster, kubelet, name);
  // An API server also exits because etcd does not answer.
  const lacksEtcd = name === "kube-apiserver" && (process.waitsFor || input.health.writes === "no-quorum");
  if (cause === undefined || (lacksEtcd && cause.cause === "exits" && !cause.file)) return;
  const problem: Problem = {
    ...(down ?? { ...base, key: "component-unconnected" }),
    ...diagnosed(process, cause),
  };
  actual[down ? actual.indexOf(down) : actual.length] = problem;
  failures.set(id, problem);
}

/** In a cluster that the user builds, a unit is disabled until it is started. */
function addUnitCauses({ cluster, hosts }: ProblemInput, actual: Problem[]): void {
  for (const [index, problem] of actual.entries()) {
    if (problem.key !== "component-down" || !["kubelet", "containerd"].includes(problem.values.name))
      continue;
    const { host, name } = problem.values;
    const machine = cluster.kernel.network.hosts.get(host);
    const process = hosts.get(host)?.processes.find((one) => one.name === name);
    // A kubelet also exits because containerd does not answer.
    const cause = machine && process && !process.waitsFor && unitCause(machine, name);
    if (cause && !(cause.cause === "disabled" && cluster.config.empty))
      actual[index] = { ...problem, ...diagnosed(process, cause) };
  }
}

/** The component without which a problem arises. */
function neededComponent(problem: Problem): string | undefined {
  if (problem.key === "no-api") return "kube-apiserver";
  if (problem.key === "no-quorum") return "etcd";
  if (problem.key === "no-leader") return problem.values.name;
  return problem.key === "pods" && problem.values.cause === "no-scheduler" ? "kube-scheduler" : undefined;
}

export function addComponentProblems(input: ProblemInput, { actual }: ProblemCollector): void {
  const { cluster, hosts } = input;
  // The manifests of a twin are not those of the real machines.
  if (cluster.config.twin !== undefined) return;
  addUnitCauses(input, actual);
  const failures: Failures = new Map();
  for (const { name: master, isManaged } of cluster.machines.masters) {
    const host = hosts.get(master);
    if (isManaged || host === undefined || host.operation) continue;
    for (const process of host.processes)
      if (isComponent(process.name) && supervisorOf(process.name) === "static-pod")
        addProblemsOf(input, actual, process, failures);
  }
  if (failures.size === 0) return;
  for (const [index, problem] of actual.entries()) {
    // A mirror pod's problem has the process as its subject.
    const own = problem.key === "pods" && failures.get(problem.subject.id);
    if (own) actual[index] = { ...problem, follows: own };
    const name = neededComponent(problem);
    if (name === undefined || own || problem.follows) continue;
    // A member of etcd that runs is not to blame for the lost quorum.
    const causes = instancesOf(input, name).flatMap(({ id, alive }) =>
      name === "etcd" && alive ? [] : [failures.get(id)],
    );
    const [follows] = causes;
    if (follows && !causes.includes(undefined)) actual[index] = { ...problem, follows };
  }
}
