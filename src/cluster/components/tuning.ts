/** Flags that set a control plane component's timers, leader election and controllers. The parser is lazy. */
import { Lazy } from "../../shared/lazy";
import type { Result } from "../../shared/result";
import type { Extras } from "../../kubernetes/apiserver/extras/extras";
import type { ElectionConfig } from "../../kubernetes/client/leader-election";
import type { ControllerManagerOptions } from "../../kubernetes/controllers/manager";
import type { Program } from "../../machine/kernel/process";
import type { ContainerContext, ImageProgram } from "../../kubernetes/node/runtime/container-context";
import { KUBEADM_DEFAULT_FLAGS } from "../bootstrap/manifests";

export interface Tuning {
  readonly election?: ElectionConfig;
  readonly manager?: Pick<ControllerManagerOptions, "controllers" | "nodeConfig">;
  readonly apiServer?: Pick<Extras, "eventTtl" | "tolerationSeconds">;
}

export type TunedComponent = "apiServer" | "manager" | "scheduler" | "cloudManager";
export type TunedProgram = (context: ContainerContext, tuning: Tuning) => Program;

/** For an invalid value, the parser returns a program that prints the error and exits. */
export const tuningParser = new Lazy<
  (component: TunedComponent, words: readonly string[]) => Result<Tuning, Program>
>("the timers of components");

const TUNING_FLAG = /^--(?:leader.elect|controllers|node.monitor|terminated.pod|event.ttl|default)/;

export const withTuning =
  (component: TunedComponent, program: TunedProgram): ImageProgram =>
  (context) => {
    const words = [...context.container.command, ...context.container.args];
    const isDefault =
      words.every((word) => KUBEADM_DEFAULT_FLAGS.has(word) || !TUNING_FLAG.test(word)) &&
      // kubeadm's `--controllers` flag enables two controllers that are disabled by default.
      (component !== "manager" || words.some((word) => word.startsWith("--controllers")));
    if (isDefault) return program(context, {});
    const tuning = tuningParser.get()(component, words);
    return tuning.ok ? program(context, tuning.value) : tuning.error;
  };
