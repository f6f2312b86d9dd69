/** Who plays which container of a twin. */
import type { Twin, TwinDeed } from "../../../shared/twin";
import { objectKey } from "../../api/objects/meta";
import type { Pod } from "../../api/types";
import type { Cast } from "../../node/runtime/cast";
import type { ImageProgram } from "../../node/runtime/container-context";
import type { Entrypoint } from "../../node/runtime/container-program";
import type { ContainerConfig, SandboxConfig } from "../../node/runtime/cri/types";
import { parseImageReference } from "../../node/runtime/image-reference";
import { acting, STARTUP } from "./acting";

/** Of several pods with one container, a new one does as the first of these. */
const BEST: readonly TwinDeed["does"][] = ["runs", "unready", "ends", "no-image"];

const inPod = (namespace: string, pod: string, container: string): string =>
  `${namespace}/${pod}/${container}`;
const inAny = (namespace: string, container: string, image: string): string =>
  `${namespace}//${container}/${image}`;

export class Casting implements Cast {
  readonly startup = STARTUP;
  readonly #deeds = new Map<string, TwinDeed>();
  readonly #parts = new Map<string, ImageProgram>();
  /** Can it be pulled? By its whole reference. */
  readonly #images = new Map<string, boolean>();
  /** As their pods' specs name them, by machine. */
  readonly #onMachines = new Map<string, Set<string>>();

  readonly #there = new Set<string>();

  /** @param partOf what runs in place of a container that was a part of the system */
  constructor(
    deeds: Twin["deeds"],
    pods: Iterable<Pod>,
    partOf: (pod: Pod, container: string) => ImageProgram | undefined,
  ) {
    for (const deed of deeds) {
      const { namespace, pod, container, image } = deed;
      if (pod !== undefined) this.#deeds.set(inPod(namespace, pod, container), deed);
      const key = inAny(namespace, container, image);
      const known = this.#deeds.get(key);
      if (known === undefined || BEST.indexOf(deed.does) < BEST.indexOf(known.does))
        this.#deeds.set(key, deed);
    }
    for (const pod of pods) this.#note(pod, partOf);
    // What is said of pods that are still to come needs their images, too.
    for (const { image, does } of deeds) {
      const full = parseImageReference(image)?.full ?? image;
      if (does !== "no-image" && !this.#images.has(full)) this.#images.set(full, true);
    }
  }

  #note(pod: Pod, partOf: (pod: Pod, container: string) => ImageProgram | undefined): void {
    const { metadata, spec } = pod;
    const { nodeName = "", containers, initContainers = [] } = spec;
    this.#there.add(objectKey(pod));
    const images = this.#onMachines.get(nodeName) ?? new Set();
    this.#onMachines.set(nodeName, images);
    for (const { name, image = "" } of [...initContainers, ...containers]) {
      const part = partOf(pod, name);
      if (part !== undefined) this.#parts.set(inAny(metadata.namespace, name, image), part);
      const has = this.#deeds.get(inPod(metadata.namespace, metadata.name, name))?.does !== "no-image";
      const full = parseImageReference(image)?.full ?? image;
      this.#images.set(full, has || this.#images.get(full) === true);
      if (has) images.add(image);
    }
  }

  /** The images that a machine had when the dump was taken. */
  imagesOn(machine: string): readonly string[] {
    return [...(this.#onMachines.get(machine) ?? [])];
  }

  hasImage(reference: string): boolean | undefined {
    return this.#images.get(reference);
  }

  entrypointOf(container: ContainerConfig, pod: SandboxConfig): Entrypoint | undefined {
    const own = this.#deeds.get(inPod(pod.namespace, pod.name, container.name));
    const key = inAny(pod.namespace, container.name, container.image);
    const deed = own?.image === container.image ? own : this.#deeds.get(key);
    const part = this.#parts.get(key);
    if (part !== undefined && (deed === undefined || deed.does === "runs"))
      return { program: part, stop: { kind: "ends", after: 0, code: 0 } };
    return deed && { program: acting(deed, deed === own), stop: { kind: "handled" } };
  }

  wasThere(pod: Pod): boolean {
    return this.#there.has(objectKey(pod));
  }

  /** What probes of a container find; undefined: they have to ask. */
  isReady({ metadata }: Pod, { name, image = "" }: { readonly name: string; readonly image?: string }) {
    const { namespace } = metadata;
    const key = inAny(namespace, name, image);
    const own = this.#deeds.get(inPod(namespace, metadata.name, name));
    const deed = own?.image === image ? own : this.#deeds.get(key);
    return deed === undefined ? (this.#parts.has(key) ? true : undefined) : deed.does === "runs";
  }
}
