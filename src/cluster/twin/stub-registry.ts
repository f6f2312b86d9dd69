/** Decides which program runs in each container of a twin. */
import type { Twin, StubBehavior } from "../../shared/contracts/twin";
import { controllerOf, objectKey } from "../../kubernetes/api/objects/meta";
import type { Container, Pod } from "../../kubernetes/api/types";
import type { Cast } from "../../kubernetes/node/runtime/cast";
import type { ImageProgram } from "../../kubernetes/node/runtime/container-context";
import type { Entrypoint } from "../../kubernetes/node/runtime/container-program";
import type { ContainerConfig, SandboxConfig } from "../../kubernetes/node/runtime/cri/types";
import { parseImageReference } from "../../shared/kubernetes/image-reference";
import { twinStubProgram, STUB_STARTUP } from "./stub-program";
import { containerFingerprint } from "./container-fingerprint";

const podContainerKey = (namespace: string, pod: string, container: string): string =>
  `${namespace}/${pod}/${container}`;
const imageContainerKey = (namespace: string, container: string, image: string, fingerprint = ""): string =>
  `${namespace}//${container}/${image}/${fingerprint}`;

interface PodRef {
  readonly namespace: string;
  readonly name: string;
}

interface ContainerRef {
  readonly name: string;
  readonly image?: string;
}

export class TwinStubRegistry implements Cast {
  readonly startup = STUB_STARTUP;
  readonly #stubs = new Map<string, StubBehavior>();
  /** Names and images for which the fingerprint has to be computed. */
  readonly #fingerprinted = new Set<string>();
  readonly #systemPrograms = new Map<string, ImageProgram>();
  /** Whether an image can be pulled, by full reference. */
  readonly #images = new Map<string, boolean>();
  /** Images as named in pod specs, by machine. */
  readonly #imagesByMachine = new Map<string, Set<string>>();

  /** Images that one pod failed to pull although others may succeed, keyed by pod uid and full reference. */
  readonly #denied = new Set<string>();

  readonly #dumpedPods = new Map<string, Pod>();

  /** @param systemProgramOf returns the simulated program for a system component's container */
  constructor(
    stubs: Twin["deeds"],
    pods: Iterable<Pod>,
    systemProgramOf: (pod: Pod, container: string) => ImageProgram | undefined,
  ) {
    for (const stub of stubs) {
      const { namespace, pod, container, image, fingerprint } = stub;
      const key =
        pod === undefined
          ? imageContainerKey(namespace, container, image, fingerprint)
          : podContainerKey(namespace, pod, container);
      if (fingerprint !== undefined) this.#fingerprinted.add(imageContainerKey(namespace, container, image));
      if (!this.#stubs.has(key)) this.#stubs.set(key, stub);
    }
    for (const pod of pods) this.#addPod(pod, systemProgramOf);
    // Stubs for pods that do not exist yet need their images too.
    for (const { image, does } of stubs) {
      const full = parseImageReference(image)?.full ?? image;
      if (does !== "no-image" && !this.#images.has(full)) this.#images.set(full, true);
    }
  }

  #addPod(pod: Pod, systemProgramOf: (pod: Pod, container: string) => ImageProgram | undefined): void {
    const { metadata, spec } = pod;
    const { nodeName = "", containers, initContainers = [] } = spec;
    this.#dumpedPods.set(objectKey(pod), pod);
    const images = this.#imagesByMachine.get(nodeName) ?? new Set();
    this.#imagesByMachine.set(nodeName, images);
    for (const { name, image = "" } of [...initContainers, ...containers]) {
      const systemProgram = systemProgramOf(pod, name);
      if (systemProgram !== undefined)
        this.#systemPrograms.set(imageContainerKey(metadata.namespace, name, image), systemProgram);
      const has = this.stubOf(metadata, { name, image })?.does !== "no-image";
      const full = parseImageReference(image)?.full ?? image;
      this.#images.set(full, has || this.#images.get(full) === true);
      if (has) images.add(image);
      else this.#denied.add(`${metadata.uid} ${full}`);
    }
  }

  /** The stub behavior of a container; undefined if it runs its image's program. */
  stubOf(pod: PodRef, container: Container): StubBehavior | undefined {
    const { name, image = "" } = container;
    const own = this.#stubs.get(podContainerKey(pod.namespace, pod.name, name));
    if (own?.image === image) return own;
    const key = imageContainerKey(pod.namespace, name, image);
    const general = this.#stubs.get(key);
    if (general !== undefined || !this.#fingerprinted.has(key)) return general;
    return this.#stubs.get(imageContainerKey(pod.namespace, name, image, containerFingerprint(container)));
  }

  /** Replaces the program of matching containers with a stub that keeps running. */
  addRunningStub(namespace: string, { name, image = "" }: ContainerRef): void {
    this.#stubs.set(imageContainerKey(namespace, name, image), {
      namespace,
      container: name,
      image,
      does: "runs",
    });
  }

  /** The images that a machine had when the dump was taken. */
  imagesOn(machine: string): readonly string[] {
    return [...(this.#imagesByMachine.get(machine) ?? [])];
  }

  hasImage(reference: string): boolean | undefined {
    return this.#images.get(reference);
  }

  isDenied(reference: string, podUid: string): boolean {
    return this.#denied.has(`${podUid} ${reference}`);
  }

  entrypointOf(container: ContainerConfig, pod: SandboxConfig): Entrypoint | undefined {
    const { name, image, spec } = container;
    const stub = this.stubOf(pod, { ...spec?.container, name, image });
    const systemProgram = this.#systemPrograms.get(
      imageContainerKey(pod.namespace, container.name, container.image),
    );
    if (systemProgram !== undefined && (stub === undefined || stub.does === "runs"))
      return { program: systemProgram, stop: { kind: "ends", after: 0, code: 0 } };
    const seen = this.#dumpedPods.get(`${pod.namespace}/${pod.name}`);
    // A pod that was running in the dump is expected to exit only if it belongs to a Job.
    const keepsRunning = seen !== undefined && (stub?.pod === pod.name || controllerOf(seen)?.kind !== "Job");
    return stub && { program: twinStubProgram(stub, keepsRunning), stop: { kind: "handled" } };
  }

  wasInDump(pod: Pod): boolean {
    return this.#dumpedPods.has(objectKey(pod));
  }

  /** The fixed result of a container's probes; undefined if the probes must really run. */
  isReady({ metadata }: Pod, container: ContainerRef): boolean | undefined {
    const stub = this.stubOf(metadata, container);
    if (stub !== undefined) return stub.does === "runs";
    return (
      this.#systemPrograms.has(
        imageContainerKey(metadata.namespace, container.name, container.image ?? ""),
      ) || undefined
    );
  }
}
