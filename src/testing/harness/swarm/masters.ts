/** Adds and removes masters at random, and cuts the power while etcd's membership changes. */
import type { Cluster } from "../../../cluster/cluster";
import { memberOf } from "../../../cluster/components/member-of";
import type { Rng } from "../../../machine/kernel/rng";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import { sendWriteProbe } from "../invariants/acknowledged-writes";

const MAX_QUEUED = 2;
const POWER_LOSS_PPM = 200_000;

export class MasterChurn {
  readonly #rng: Rng;
  #nextCommand: Micros = 0;
  #nextWrite: Micros = 0;
  #membership: string | undefined;
  #outage: { readonly host: string; readonly until: Micros } | undefined;

  constructor(rng: Rng) {
    this.#rng = rng;
  }

  /** Call this often enough to see each stage of a join. Rejected commands are ignored. */
  act(cluster: Cluster): void {
    const rng = this.#rng;
    const { now } = cluster.kernel;
    if (now >= this.#nextWrite) {
      sendWriteProbe(cluster);
      this.#nextWrite = now + rng.between(100, 3000) * MS;
    }
    if (now >= this.#nextCommand && cluster.masterProcedures.length < MAX_QUEUED) {
      const { masters } = cluster.machines;
      const { name } = rng.pick([...masters, ...masters.filter(({ powered }) => !powered)]);
      const operation = rng.pick(["add", "remove", "replace"]);
      if (operation !== "add") cluster.apply({ type: "remove-master", host: name });
      if (operation !== "remove") cluster.apply({ type: "add-master" });
      this.#nextCommand = now + rng.between(5, 30) * SECOND;
    }
    if (this.#outage === undefined) this.#interruptMembershipChange(cluster);
    else if (now >= this.#outage.until) {
      cluster.apply({ type: "power-on", host: this.#outage.host });
      this.#outage = undefined;
    }
  }

  /** May power off the affected master or the leader when a member is added, started, promoted or removed. */
  #interruptMembershipChange(cluster: Cluster): void {
    const rng = this.#rng;
    const leader = cluster.machines.masters.find((master) => memberOf(master)?.role === "leader");
    if (leader === undefined) return;
    const before = this.#membership;
    this.#membership = JSON.stringify(memberOf(leader)?.members);
    const [procedure] = cluster.masterProcedures;
    if (!procedure || !before || before === this.#membership || !rng.chance(POWER_LOSS_PPM)) return;
    const host = rng.pick([procedure.host, leader.name]);
    cluster.apply({ type: "power-off", host });
    this.#outage = { host, until: cluster.kernel.now + rng.between(1, 60) * SECOND };
  }
}

/** Removes a master that a failed procedure left half joined or half removed. Returns true while a procedure runs. */
export function repairMasters(cluster: Cluster): boolean {
  const { history, machines, masterProcedures, recorded } = cluster;
  if (masterProcedures.length > 0) return true;
  if (!history.entries.some(({ command }) => command.type.endsWith("-master"))) return false;
  const leader = machines.masters.map(memberOf).find((member) => member?.role === "leader");
  if (leader === undefined) return false;
  const incomplete = machines.masters.find(
    ({ name, ip }) =>
      !leader.members.some((member) => member.ip === ip && !member.learner) ||
      recorded.nodes.get(name)?.metadata.labels?.["node-role.kubernetes.io/control-plane"] === undefined,
  );
  return incomplete !== undefined && cluster.apply({ type: "remove-master", host: incomplete.name }).ok;
}
