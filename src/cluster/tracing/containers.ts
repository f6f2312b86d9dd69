/** Finds the pods and containers that actually run behind processes and addresses. */
import { joinKey } from "../../kubernetes/api/objects/meta";
import type { Host } from "../../machine/kernel/host";
import type { Process } from "../../machine/kernel/process";
import { containersOn, type ContainerShim } from "../../kubernetes/node/runtime/shims";

export const isNode = ({ kind }: Host): boolean => kind === "master" || kind === "worker";

export const containerOf = (process: Process): ContainerShim | undefined =>
  containersOn(process.host).find((container) => container.process === process);

export const podKeyOf = ({ sandbox: { config } }: ContainerShim): string =>
  joinKey(config.namespace, config.name);

export function podOf(process: Process): string | undefined {
  const container = containerOf(process);
  return container && podKeyOf(container);
}

/** The process's pod, or else its machine. */
export const callerOf = (process: Process): string => podOf(process) ?? process.host.name;
