import type { Entrypoint } from "./container-program";
import type { ContainerConfig, SandboxConfig } from "./cri/types";

/** Container and image overrides for a cluster imported from a dump. */
export interface Cast {
  /** Overrides a container's entrypoint. Undefined uses the image's. */
  entrypointOf(container: ContainerConfig, pod: SandboxConfig): Entrypoint | undefined;
  /** Overrides whether a full image reference is publicly available. Undefined defers to the registries. */
  hasImage(reference: string): boolean | undefined;
  /** Whether the pull fails for this particular pod. */
  isDenied(reference: string, podUid: string): boolean;
}
