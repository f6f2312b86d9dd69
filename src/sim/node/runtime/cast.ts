import type { Entrypoint } from "./container-program";
import type { ContainerConfig, SandboxConfig } from "./cri/types";

/** What a cluster that was read from a dump knows of its containers and images. */
export interface Cast {
  /** What a container runs, whatever its image; undefined: what that has. */
  entrypointOf(container: ContainerConfig, pod: SandboxConfig): Entrypoint | undefined;
  /** Overrides whether a full image reference is publicly available. Undefined defers to the registries. */
  hasImage(reference: string): boolean | undefined;
  /** Did this pod not get it, whatever others do? */
  isDenied(reference: string, podUid: string): boolean;
}
