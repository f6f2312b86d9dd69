import { Lazy } from "../../shared/lazy";
import { persistentVolumeClaims } from "../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../api/kinds/persistent-volume";
import type { InformerFactory } from "../client/informer-factory";
import type { Task } from "../../machine/kernel/task";
import type { CloudTools } from "./tools";

/** Starts the CSI disk driver. */
export const startDiskDriver = new Lazy<(tools: CloudTools, informers: InformerFactory) => void>(
  "the driver of the cloud's disks",
);

/** Starts the driver when the first claim or volume appears: ordinary clusters have none. */
export function driveDisks(tools: CloudTools, informers: InformerFactory): void {
  let begun = false;
  const begin = function* (): Task {
    // Yield first: handlers must not be added while the informers are dispatching an event.
    yield 0;
    startDiskDriver.get()(tools, informers);
    informers.start(tools.process);
  };
  const onAdd = (): void => {
    if (!begun) tools.process.spawn("disk driver", begin());
    begun = true;
  };
  informers.informer(persistentVolumeClaims).addHandler({ onAdd });
  informers.informer(persistentVolumes).addHandler({ onAdd });
}
