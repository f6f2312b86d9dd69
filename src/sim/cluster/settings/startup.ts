/** Sends edited command lines of the control plane through the lazy settings check. */
import { Late } from "../../../shared/late";
import type { ComponentName } from "../../../shared/simulated-settings";
import type { Host } from "../../kernel/host";
import type { Program } from "../../kernel/process";
import type { ContainerContext, ImageProgram } from "../../node/runtime/container-context";
import type { ImagePrograms } from "../../node/runtime/container-program";
import { controlPlane } from "../manifests";
import type { ClusterNetwork } from "../topology";

export interface ComponentStart {
  readonly component: ComponentName;
  readonly context: ContainerContext;
  readonly args: readonly string[];
  readonly kubeadmArgs: readonly string[];
}

export const settingsChecker = new Late<{
  isFlag(component: ComponentName, name: string): boolean;
  checkCommandLine(start: ComponentStart, program: ImageProgram): Program;
}>("the flags of components");

/** etcd's member list depends on the other masters, and every value of it is simulated. */
const comparable = (args: readonly string[]): string =>
  args.join(" ").replace(/(--initial-cluster=)\S*/, "$1");

export function withSettingsCheck(
  programs: ImagePrograms,
  host: Host,
  network: ClusterNetwork,
): ImagePrograms {
  const checked: Record<string, ImageProgram> = { ...programs };
  const plan = { name: host.name, ip: host.ip, cloud: true, network, masters: [] };
  for (const { name: component, args: kubeadmArgs } of controlPlane(plan)) {
    const image = `registry.k8s.io/${component}`;
    const program = programs[image];
    if (program === undefined) continue;
    checked[image] = (context) => {
      const args = [...context.container.command.slice(1), ...context.container.args];
      return comparable(args) === comparable(kubeadmArgs)
        ? program(context)
        : settingsChecker.get().checkCommandLine({ component, context, args, kubeadmArgs }, program);
    };
  }
  return checked;
}
