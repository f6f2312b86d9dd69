/** The engine's stored container metadata. */
import type { Host } from "../kit/kernel";
import type { ContainerConfig } from "../kit/runtime";
import { isRecord } from "../kit/shared";

const CONTAINERS = "docker/containers";

/** A container's place in a network. */
export interface Link {
  readonly network: string;
  readonly ip: string;
  /** What it is found by there, beside its name. */
  readonly aliases: readonly string[];
}

export interface Port {
  readonly host: number;
  readonly container: number;
}

/** User settings for a container beyond its runtime configuration. */
export interface DockerContainer {
  /** The runtime's: another after each start. */
  readonly id: string;
  /** The one that people see. It stays. */
  readonly shown: string;
  readonly name: string;
  readonly sandboxId: string;
  readonly ports: readonly Port[];
  readonly links: readonly Link[];
  readonly labels: Readonly<Record<string, string>>;
  readonly command: string;
  /** Nobody waits for its end, and then it is to go. */
  readonly passing: boolean;
  /** Of one that was made without being started. */
  readonly config?: ContainerConfig;
}

const isKnown = (one: unknown): one is DockerContainer =>
  isRecord(one) && typeof one["sandboxId"] === "string";

export function loadDockerContainers({ disk }: Host): readonly DockerContainer[] {
  const known = disk.read(CONTAINERS);
  return Array.isArray(known) ? known.filter(isKnown) : [];
}

/** Keeps what is known of containers. */
export function saveDockerContainers(host: Host, known: readonly DockerContainer[]): void {
  host.disk.write(CONTAINERS, known);
}
