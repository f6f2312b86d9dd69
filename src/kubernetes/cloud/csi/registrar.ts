/**
 * Registers the CSIDriver and its CSINodes. In a real cluster each kubelet writes its CSINode once the driver's pod
 * has registered with it.
 */
import { csiDrivers, csiNodes } from "../../api/kinds/csi";
import type { Node } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { CloudTools } from "../tools";
import { DISK_DRIVER, DISKS_PER_MACHINE } from "../../api/kinds/storage-class";
import { ZONE } from "./disks";

export function registerDriver({ process, client, nodes }: CloudTools): void {
  const { apiVersion } = csiDrivers;
  const driver = {
    apiVersion,
    kind: csiDrivers.kind,
    metadata: { name: DISK_DRIVER },
    spec: { attachRequired: true },
  };
  process.spawn("csi-registrar", client.create(csiDrivers, undefined, driver));
  const register = function* ({ metadata: { name, uid } }: Node): Task {
    const allocatable = { count: DISKS_PER_MACHINE };
    const spec = { drivers: [{ name: DISK_DRIVER, nodeID: name, topologyKeys: [ZONE], allocatable }] };
    const ownerReferences = [{ apiVersion: "v1", kind: "Node", name, uid }];
    const object = { apiVersion, kind: csiNodes.kind, metadata: { name, ownerReferences }, spec };
    yield* client.create(csiNodes, undefined, object, { quiet: true });
  };
  nodes.addHandler({ onAdd: (node) => process.spawn("csi-registrar", register(node)) });
}
