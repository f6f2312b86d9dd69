/** An administrator's steps for adding and removing a master of a kubeadm cluster with stacked etcd. */
import type { Host } from "../../machine/kernel/host";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import { chooseMaster, isHealthy, PROBE_TIMEOUT, removeMember } from "./etcd-membership";
import { createMachine, deleteMachine, setEndpoints } from "./inventory";
import { sshLine, type StepRunner } from "./step-runner";

const PACKAGES: ReadonlySet<string> = new Set(["kubeadm", "kubelet", "kubectl"]);
const DRAIN_FLAGS = "--ignore-daemonsets --delete-emptydir-data --timeout=2m";

const otherMasters = ({ cluster }: StepRunner, host: Host): Host[] =>
  cluster.machines.masters.filter((master) => master !== host);

export function* addMaster(runner: StepRunner, name: string, index: number): Task {
  const { cluster } = runner;
  runner.report("create-machine", "started");
  const host = createMachine(cluster, name, index);
  yield host.bootTime + SECOND;
  const others = otherMasters(runner, host);
  const source = (yield* chooseMaster(runner, others)) ?? host;
  // The cluster may have been upgraded.
  for (const [program, version] of source.installed)
    if (PACKAGES.has(program)) host.installed.set(program, version);
  runner.report("create-machine", "done");

  const command = yield* prepareJoin(runner, source);
  if (command === undefined) {
    runner.fail();
    runner.instantStep("delete-machine", () => deleteMachine(cluster, host));
    return;
  }
  const line = sshLine(host, command);
  if (!(yield* runner.step("join", line, runner.shell(line))).ok) {
    runner.fail();
    const survivor = (yield* chooseMaster(runner, others)) ?? source;
    // Unless etcd confirms the removal, the machine stays: the quorum may depend on its vote.
    if (yield* removeMember(runner, survivor, host)) return yield* decommission(runner, survivor, host);
  }
  runner.instantStep("update-load-balancer", () => setEndpoints(cluster, cluster.machines.masters));
}

/** Returns the command for the new machine, or undefined if a step failed. */
function* prepareJoin(runner: StepRunner, source: Host): Task<string | undefined> {
  const kubeadm = (command: string): string => sshLine(source, `kubeadm ${command}`);
  const upload = yield* runner.step("upload-certs", kubeadm("init phase upload-certs --upload-certs"));
  if (!upload.ok) return undefined;
  const token = yield* runner.step("create-token", kubeadm("token create --print-join-command"));
  const key = upload.value.split("\n").at(-1);
  return token.ok ? `${token.value} --control-plane --certificate-key ${key}` : undefined;
}

/** Removes the member before `kubeadm reset`, which would delete its data even if etcd refused the removal. */
export function* removeMaster(runner: StepRunner, host: Host): Task {
  const others = otherMasters(runner, host);
  const survivor = (yield* chooseMaster(runner, [...others, host])) ?? host;
  const kubectl = (command: string): string => sshLine(survivor, `kubectl ${command}`);
  const isLive = yield* isHealthy(runner, host);
  const status = isLive ? yield* nodeStatus(runner, survivor, host) : [];
  // Pods on a node that is not ready never finish terminating.
  const drains = status.includes("Ready");
  const drain = kubectl(`drain ${host.name} ${DRAIN_FLAGS}`);
  const canRemove = !drains || (yield* runner.step("drain", drain, runner.shell(drain))).ok;
  if (!canRemove || !(yield* removeMember(runner, survivor, host))) {
    runner.fail();
    if (drains && !status.includes("SchedulingDisabled"))
      yield* runner.step("uncordon", kubectl(`uncordon ${host.name}`));
    return;
  }
  runner.instantStep("update-load-balancer", () => setEndpoints(runner.cluster, others));
  const reset = sshLine(host, "kubeadm reset -f");
  // The machine is deleted next, so a failed reset does not matter.
  if (isLive) yield* runner.step("reset", reset, runner.shell(reset));
  // If no other master was healthy, the earlier commands ran on the one that is now deleted.
  const remaining = survivor === host ? yield* chooseMaster(runner, others) : survivor;
  yield* decommission(runner, remaining ?? survivor, host);
}

/** The words in the STATUS column of `kubectl get node`; none if the Node cannot be read. */
function* nodeStatus(runner: StepRunner, survivor: Host, { name }: Host): Task<readonly string[]> {
  const row = yield* runner.shell(sshLine(survivor, `kubectl get node ${name} --no-headers`), PROBE_TIMEOUT);
  return row.ok ? (row.value.split(/\s+/)[1]?.split(",") ?? []) : [];
}

/** Deletes the machine first, so that its kubelet cannot register the Node again. */
function* decommission(runner: StepRunner, survivor: Host, host: Host): Task {
  runner.instantStep("delete-machine", () => deleteMachine(runner.cluster, host));
  const line = sshLine(survivor, `kubectl delete node ${host.name} --ignore-not-found`);
  if (!(yield* runner.step("delete-node", line)).ok) runner.fail();
}
