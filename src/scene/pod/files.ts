/** Lists the files that a container has in its volumes, and those that it has written elsewhere while it runs. */
import { MAX_FILES } from "../../cluster/pod-records/file-logs";
import type { ContainerRecord, FileLog, PodRecord } from "../../cluster/pod-records/pod-record";
import type { Container, Pod, Volume } from "../../kubernetes/api/types";
import { isContent } from "../../kubernetes/node/kubelet/volumes/volume-paths";
import type { Micros } from "../../machine/kernel/time";
import { deepEqual } from "../../shared/data/deep-equal";
import { compareText } from "../../shared/text/compare";
import { parseTime } from "../../shared/time/time";
import type { StoredAt } from "./setting-sources";
import type { FilePlace } from "./types";

/** The log of a volume that outlives pods, from the latest pod that has mounted it. */
export type LastingLog = (volume: Volume, namespace: string) => FileLog | undefined;

const sourceOf = ({ persistentVolumeClaim, nfs }: Volume): unknown =>
  persistentVolumeClaim?.claimName ?? (nfs && [nfs.server, nfs.path]);

/** @param records the pods of one namespace, oldest first */
export const lastingLogs =
  (records: readonly PodRecord[], time: Micros, stored: ReturnType<StoredAt>): LastingLog =>
  (volume, namespace) => {
    const source = sourceOf(volume);
    const claim = volume.persistentVolumeClaim;
    const object = claim && stored?.get(`persistentvolumeclaims/${namespace}/${claim.claimName}`);
    if (source === undefined || (claim && !object)) return undefined;
    // An earlier claim of the same name had another disk.
    const created = object?.metadata.creationTimestamp;
    const createdAt = created === undefined ? 0 : parseTime(created);
    for (const { first, containers } of records.toReversed()) {
      const { volumes, containers: specs } = first.pod.spec;
      const same = volumes?.find((one) => deepEqual(sourceOf(one), source));
      for (const { name, volumeMounts } of same ? specs : []) {
        const mount = volumeMounts?.find((one) => one.name === same?.name);
        const start = containers.get(name)?.starts.until(time).at(-1);
        const log = mount && start && start.at >= createdAt && start.volumes.get(mount.mountPath);
        if (log) return log;
      }
    }
    return undefined;
  };

/** @param record undefined once the pod has no volumes of its own */
export function filePlacesOf(
  { pod, container, time }: { readonly pod: Pod; readonly container: Container; readonly time: Micros },
  record: ContainerRecord | undefined,
  isRunning: boolean,
  lastingLog: LastingLog,
): FilePlace[] {
  const start = record?.starts.until(time).at(-1);
  const placeOf = (log: FileLog | undefined, path: string, volume?: string): FilePlace[] => {
    if (log === undefined || time < (log.truncatedAt ?? 0)) return [];
    const paths = log.until(time).at(-1)?.paths ?? [];
    const files = paths.slice(0, MAX_FILES).toSorted(compareText);
    return [{ path, volume, files, hasMore: paths.length > MAX_FILES }];
  };
  return [
    ...(isRunning ? placeOf(start?.layer, "/") : []),
    ...(container.volumeMounts ?? []).flatMap(({ name, mountPath, subPath, subPathExpr }) => {
      const volume = pod.spec.volumes?.find((one) => one.name === name);
      if (!volume || isContent(volume) || subPath || subPathExpr) return [];
      const log = start ? start.volumes.get(mountPath) : lastingLog(volume, pod.metadata.namespace);
      return placeOf(log, mountPath, name);
    }),
  ];
}
