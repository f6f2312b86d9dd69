import { isRecord, textIn } from "../../shared/data/record";
import type { Twin, TwinObject } from "../../shared/contracts/twin";
import { milliValue, value } from "../../kubernetes/api/notation/quantity";
import { DISK_DRIVER } from "../../kubernetes/api/kinds/storage-class";
import type { ClusterConfig } from "../commands";

/** The minimum memory that the simulated components need. The Node still reports the dump's value. */
const MIN_MEMORY = 2 * 1024 * 1024 * 1024;
const CLOUD_PROVIDER_ID = /^(?:aws|gce|azure|digitalocean|linode|openstack|vsphere|hcloud|kubarium)\b/;

/** The cluster configuration for a twin. */
export function twinConfig({ machines, objects }: Twin, hash: string): ClusterConfig {
  const count = (role: string): number => machines.filter((machine) => machine.role === role).length;
  const indicatesCloud = ({ kind, spec }: TwinObject): boolean =>
    (kind === "Node" && CLOUD_PROVIDER_ID.test(textIn(spec, "providerID"))) ||
    (kind === "PersistentVolume" && isRecord(spec) && textIn(spec["csi"], "driver") === DISK_DRIVER);
  return {
    seed: 1,
    masters: count("master"),
    workers: count("worker"),
    cloud: objects.some(indicatesCloud),
    workload: "none",
    traffic: 0,
    machines: machines.map(({ name, role, cpu, memory, pods, zone }) => ({
      name,
      role,
      ...(cpu !== undefined && { cpu: milliValue(cpu) < 1000 ? "1" : cpu }),
      ...(memory !== undefined && { memory: value(memory) < MIN_MEMORY ? String(MIN_MEMORY) : memory }),
      ...(pods !== undefined && { pods }),
      ...(zone !== undefined && { zone }),
    })),
    twin: hash,
  };
}
