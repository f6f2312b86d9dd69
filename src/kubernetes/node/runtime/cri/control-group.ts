import { memoize } from "../../../../shared/data/memoize";

/** A container's cgroup name. The kubelet reads usage by cgroup, like cAdvisor. */
export function containerGroup(podUid: string, container: string): string {
  return `kubepods/${podUid}/${container}`;
}

interface GroupedContainer {
  readonly podUid: string;
  readonly container: string;
}

/**
 * Parses a container's cgroup name; undefined for other names. Memoized, as each scrape calls it for every process.
 */
export const containerOfGroup = memoize(4096, (group: string | undefined): GroupedContainer | undefined => {
  const [head, podUid, container] = group?.split("/") ?? [];
  return head !== "kubepods" || podUid === undefined || container === undefined
    ? undefined
    : { podUid, container };
});
