/**
 * The controller plugin of the CSI disk driver. A real cluster runs it in a pod with sidecars; here they all run as
 * threads of the cloud-controller-manager.
 */
import { EventRecorder } from "../../client/event-recorder";
import type { InformerFactory } from "../../client/informer-factory";
import { candidateName } from "../../client/leader-election";
import { Provisioner } from "../../client/provisioner";
import type { CloudTools } from "../tools";
import { Attacher } from "./attacher";
import { DISK_DRIVER } from "../../api/kinds/storage-class";
import { DiskMaker } from "./disks";
import { registerDriver } from "./registrar";
import { Resizer } from "./resizer";

export function startDriver(tools: CloudTools, informers: InformerFactory): void {
  const { process, client, cloud, nodes } = tools;
  registerDriver(tools);
  const recorder = new EventRecorder(client, `${DISK_DRIVER}_${candidateName(process)}`);
  const maker = new DiskMaker(cloud, nodes);
  new Provisioner(maker, { process, client, recorder, informers }).start();
  process.spawn("csi-attacher", new Attacher(tools, informers).run());
  const resizing = new EventRecorder(client, `external-resizer ${DISK_DRIVER}`);
  process.spawn("csi-resizer", new Resizer(tools, informers, resizing).run());
}
