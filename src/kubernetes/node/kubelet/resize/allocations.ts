import { deepEqual } from "../../../../shared/data/deep-equal";
import type { Container, Pod, PodSpec } from "../../../api/types";
import type { Disk } from "../../../../machine/kernel/disk";
import type { Requirements } from "../containers/container-resources";
import { isSidecar } from "../pods/pod-kind";

const DIRECTORY = "/var/lib/kubelet/allocated/";

/** A pod's checkpoint: allocated resources by container name. */
type Allocated = Readonly<Record<string, Requirements>>;

interface Allocation {
  readonly promised: Allocated;
  /** The last spec seen, and the same spec with allocated resources applied. */
  seen: PodSpec;
  spec: PodSpec;
}

/**
 * Resources allocated to containers, as opposed to those desired in their specs. Stored on disk to survive kubelet
 * restarts (`pkg/kubelet/allocation/state`), one file per pod because writes replace whole files.
 */
export class Allocations {
  readonly #disk: Disk;
  readonly #known = new Map<string, Allocation>();

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** Loads a pod's allocation from before a kubelet restart. */
  restore({ metadata, spec }: Pod): void {
    if (this.#known.has(metadata.uid)) return;
    const allocated = this.#disk.read(DIRECTORY + metadata.uid) as Allocated | undefined;
    if (allocated === undefined) return;
    this.#known.set(metadata.uid, { promised: allocated, seen: spec, spec: withPromised(spec, allocated) });
  }

  has(uid: string): boolean {
    return this.#known.has(uid);
  }

  /** Allocates the resources in the pod's spec. Not durable until an fsync. */
  set({ metadata, spec }: Pod): void {
    const allocated: Record<string, Requirements> = {};
    for (const { name, resources } of spec.containers) allocated[name] = resources ?? {};
    for (const container of spec.initContainers ?? []) {
      if (isSidecar(container)) allocated[container.name] = container.resources ?? {};
    }
    this.#known.set(metadata.uid, { promised: allocated, seen: spec, spec });
    this.#disk.write(DIRECTORY + metadata.uid, allocated);
  }

  /** Replaces the pod's desired resources with the allocated ones. Returns the same pod if they match. */
  apply(pod: Pod): Pod {
    const known = this.#known.get(pod.metadata.uid);
    if (known === undefined) return pod;
    if (known.seen !== pod.spec) {
      known.seen = pod.spec;
      known.spec = withPromised(pod.spec, known.promised);
    }
    return known.spec === pod.spec ? pod : { ...pod, spec: known.spec };
  }

  forget(uid: string): void {
    if (this.#known.delete(uid)) this.#disk.remove(DIRECTORY + uid);
  }

  /** Removes the checkpoints of pods deleted while the kubelet was down. */
  forgetAllBut(isKnown: (uid: string) => boolean): void {
    for (const name of this.#disk.list(DIRECTORY)) {
      if (!isKnown(name.slice(DIRECTORY.length))) this.#disk.remove(name);
    }
  }
}

function withPromised(spec: PodSpec, allocated: Allocated): PodSpec {
  const containers = replaced(spec.containers, allocated);
  const inits = spec.initContainers && replaced(spec.initContainers, allocated);
  if (containers === spec.containers && inits === spec.initContainers) return spec;
  return inits === undefined ? { ...spec, containers } : { ...spec, containers, initContainers: inits };
}

function replaced(containers: Container[], allocated: Allocated): Container[] {
  let changed = false;
  const made = containers.map((container) => {
    const resources = allocated[container.name];
    if (resources === undefined || deepEqual(resources, container.resources ?? {})) return container;
    changed = true;
    return { ...container, resources };
  });
  return changed ? made : containers;
}
