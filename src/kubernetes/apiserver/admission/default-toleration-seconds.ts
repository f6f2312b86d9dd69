/**
 * Adds 300 s tolerations for not-ready and unreachable nodes, unless the pod has its own
 * (`plugin/pkg/admission/defaulttolerationseconds/admission.go`).
 */
import { copyWith } from "../../api/copy";
import { pods } from "../../api/kinds/pod";
import type { Pod, Toleration } from "../../api/types";
import type { AdmissionPlugin } from "./plugin";

const SECONDS = 300;

/** `--default-not-ready-toleration-seconds` and `--default-unreachable-toleration-seconds` */
export interface TolerationSeconds {
  readonly notReady?: number | undefined;
  readonly unreachable?: number | undefined;
}

const tolerate = (taint: string, tolerationSeconds: number = SECONDS): Toleration => ({
  key: `node.kubernetes.io/${taint}`,
  operator: "Exists",
  effect: "NoExecute",
  tolerationSeconds,
});

export const tolerationPlugin = ({ notReady, unreachable }: TolerationSeconds): AdmissionPlugin =>
  pluginAdding([tolerate("not-ready", notReady), tolerate("unreachable", unreachable)]);

const pluginAdding = (defaults: readonly Toleration[]): AdmissionPlugin => ({
  name: "DefaultTolerationSeconds",
  handles: (def, subresource, operation) => def === pods && subresource === "" && operation !== "DELETE",
  admit(attributes) {
    const pod = attributes.object as Pod;
    const existing = pod.spec.tolerations ?? [];
    const missing = defaults.filter((toleration) => !existing.some((t) => covers(t, toleration.key)));
    if (missing.length === 0) return undefined;
    const tolerations = [...existing, ...missing];
    attributes.object = copyWith(pod, { spec: copyWith(pod.spec, { tolerations }) });
    return undefined;
  },
});

export const defaultTolerationSeconds: AdmissionPlugin = tolerationPlugin({});

function covers(toleration: Toleration, key: string | undefined): boolean {
  const { key: own, effect } = toleration;
  if (own !== key && own !== undefined && own !== "") return false;
  return effect === "NoExecute" || effect === undefined || effect === "";
}
