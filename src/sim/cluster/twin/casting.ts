/** Decides which program runs in each container of a twin. */
import type { Twin, StubBehavior } from "../../../shared/twin";
import { controllerOf, objectKey } from "../../api/objects/meta";
import type { Container, Pod } from "../../api/types";
import type { Cast } from "../../node/runtime/cast";
import type { ImageProgram } from "../../node/runtime/container-context";
import type { Entrypoint } from "../../node/runtime/container-program";
import type { ContainerConfig, SandboxConfig } from "../../node/runtime/cri/types";
import { parseImageReference } from "../../../shared/image-reference";
import { acting, STARTUP } from "./acting";
import { containerFingerprint } from "./container-fingerprint";

const inPod = (namespace: string, pod: string, container: string): string =>
  `${namespace}/${pod}/${container}`;
const inAny = (namespace: string, container: string, image: string, fingerprint = ""): string =>
  `${namespace}//${container}/${image}/${fingerprint}`;

interface Named {
  readonly namespace: string;
  readonly name: string;
}

interface Played {
  readonly name: string;
  readonly image?: string;
}

export class Casting implements Cast {
  readonly startup = STARTUP;
  readonly #deeds = new Map<string, StubBehavior>();
  /** Names and images for which the fingerprint has to be computed. */
  readonly #fingerprinted = new Set<string>();
  readonly #parts = new Map<string, ImageProgram>();
  /** Whether an image can be pulled, by full reference. */
  readonly #images = new Map<string, boolean>();
  /** Images as named in pod specs, by machine. */
  readonly #onMachines = new Map<string, Set<string>>();

  /** Images that one pod failed to pull although others may succeed, keyed by pod uid and full reference. */
  readonly #denied = new Set<string>();

  readonly #there = new Map<string, Pod>();

  /** @param systemProgramOf returns the simulated program for a system component's container */
  constructor(
    deeds: Twin["deeds"],
    pods: Iterable<Pod>,
    partOf: (pod: Pod, container: string) => ImageProgram | undefined,
  ) {
    for (const deed of deeds) {
      const { namespace, pod, container, image, fingerprint } = deed;
      const key =
        pod === undefined
          ? inAny(namespace, container, image, fingerprint)
          : inPod(namespace, pod, container);
      if (fingerprint !== undefined) this.#fingerprinted.add(inAny(namespace, container, image));
      if (!this.#deeds.has(key)) this.#deeds.set(key, deed);
    }
    for (const pod of pods) this.#note(pod, partOf);
    // Stubs for pods that do not exist yet need their images too.
    for (const { image, does } of deeds) {
      const full = parseImageReference(image)?.full ?? image;
      if (does !== "no-image" && !this.#images.has(full)) this.#images.set(full, true);
    }
  }

  #note(pod: Pod, partOf: (pod: Pod, container: string) => ImageProgram | undefined): void {
    const { metadata, spec } = pod;
    const { nodeName = "", containers, initContainers = [] } = spec;
    this.#there.set(objectKey(pod), pod);
    const images = this.#onMachines.get(nodeName) ?? new Set();
    this.#onMachines.set(nodeName, images);
    for (const { name, image = "" } of [...initContainers, ...containers]) {
      const part = partOf(pod, name);
      if (part !== undefined) this.#parts.set(inAny(metadata.namespace, name, image), part);
      const has = this.deedOf(metadata, { name, image })?.does !== "no-image";
      const full = parseImageReference(image)?.full ?? image;
      this.#images.set(full, has || this.#images.get(full) === true);
      if (has) images.add(image);
      else this.#denied.add(`${metadata.uid} ${full}`);
    }
  }

  /** The stub behaviour of a container; undefined if it runs its image's program. */
  deedOf(pod: Named, container: Container): StubBehavior | undefined {
    const { name, image = "" } = container;
    const own = this.#deeds.get(inPod(pod.namespace, pod.name, name));
    if (own?.image === image) return own;
    const key = inAny(pod.namespace, name, image);
    const general = this.#deeds.get(key);
    if (general !== undefined || !this.#fingerprinted.has(key)) return general;
    return this.#deeds.get(inAny(pod.namespace, name, image, containerFingerprint(container)));
  }

  /** From now on, matching containers simply keep running, whatever their image's model does. */
  standIn(namespace: string, { name, image = "" }: Played): void {
    this.#deeds.set(inAny(namespace, name, image), { namespace, container: name, image, does: "runs" });
  }

  /** The images that a machine had when the dump was taken. */
  imagesOn(machine: string): readonly string[] {
    return [...(this.#onMachines.get(machine) ?? [])];
  }

  hasImage(reference: string): boolean | undefined {
    return this.#images.get(reference);
  }

  isDenied(reference: string, podUid: string): boolean {
    return this.#denied.has(`${podUid} ${reference}`);
  }

  entrypointOf(container: ContainerConfig, pod: SandboxConfig): Entrypoint | undefined {
    const { name, image, spec } = container;
    const deed = this.deedOf(pod, { ...spec?.container, name, image });
    const part = this.#parts.get(inAny(pod.namespace, container.name, container.image));
    if (part !== undefined && (deed === undefined || deed.does === "runs"))
      return { program: part, stop: { kind: "ends", after: 0, code: 0 } };
    const seen = this.#there.get(`${pod.namespace}/${pod.name}`);
    // Of the pods that were running in the dump, only those of Jobs are known to exit.
    const stays = seen !== undefined && (deed?.pod === pod.name || controllerOf(seen)?.kind !== "Job");
    return deed && { program: acting(deed, stays), stop: { kind: "handled" } };
  }

  wasThere(pod: Pod): boolean {
    return this.#there.has(objectKey(pod));
  }

  /** The fixed result of a container's probes; undefined if the probes must really run. */
  isReady({ metadata }: Pod, container: Played): boolean | undefined {
    const deed = this.deedOf(metadata, container);
    if (deed !== undefined) return deed.does === "runs";
    return this.#parts.has(inAny(metadata.namespace, container.name, container.image ?? "")) || undefined;
  }
}
