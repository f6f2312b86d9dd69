/** Warns of a kubelet's flags and configuration fields that are not simulated. */
import { simulatedKubeletFields } from "../../shared/simulated-settings";
import type { Process } from "../../machine/kernel/process";
import { configurationOf } from "../../kubernetes/node/kubelet/configuration";
import { BOOTSTRAP } from "../../kubernetes/node/kubelet/launch";
import type { KubeletOptions } from "../../kubernetes/node/kubelet/options";
import { editedFlags } from "../../kubernetes/node/kubelet/reserved";
import { SETTINGS } from "../../kubernetes/node/kubelet/server/settings";
import { configLeaves, type ConfigLeaf } from "./config-leaves";
import { unsimulatedParts } from "./tables";
import { warnUnsimulated } from "./warning";

/** Additional fields that real kubeadm writes to the kubelet configuration. */
const KUBEADM_FIELDS = {
  cgroupDriver: "systemd",
  containerRuntimeEndpoint: "unix:///var/run/containerd/containerd.sock",
  healthzBindAddress: "127.0.0.1",
  healthzPort: 10_248,
  logging: {
    flushFrequency: 0,
    verbosity: 0,
    options: { json: { infoBufferSize: "0" }, text: { infoBufferSize: "0" } },
  },
};

function isUnsimulated([path, value]: ConfigLeaf): boolean {
  const [field = "", ...keys] = path.split(".");
  // Unknown fields are dropped, and an empty value or a zero duration selects the default.
  if (!SETTINGS.has(field) || value === null || value === "" || value === "0s") return false;
  const table = simulatedKubeletFields();
  return !table.has(field) || table.get(field)?.includes(keys.join(".")) === false;
}

export function checkKubelet(process: Process, options: KubeletOptions): void {
  const flags = [...editedFlags(process.host.disk)]
    .filter(([name, value]) => name !== "bootstrap-kubeconfig" || value !== BOOTSTRAP)
    .flatMap((flag) => unsimulatedParts("kubelet", flag));
  const defaults = new Map(configLeaves({ ...KUBEADM_FIELDS, ...configurationOf(options) }));
  const fields = configLeaves(options.written)
    .filter(([path, value]) => defaults.get(path) !== value)
    .filter(isUnsimulated);
  warnUnsimulated(process, "kubelet", [...flags, ...fields.map(([path]) => path)]);
}
