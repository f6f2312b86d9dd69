/**
 * Starts the optional kubelet features that its files enable: the memory manager, credential providers and feature
 * gates.
 */
import { at, isRecord } from "../../shared/data/record";
import { err, ok, type Result } from "../../shared/result";
import { klog, klogS } from "../../kubernetes/api/klog";
import type { Process } from "../../machine/kernel/process";
import { MINUTE } from "../../machine/kernel/time";
import {
  loginsFrom,
  providersIn,
  type PluginPlace,
} from "../../kubernetes/node/kubelet/containers/credential-providers";
import { commandFailed, type Extras, type FatalLogEntry } from "../../kubernetes/node/kubelet/extras";
import { startMemoryManager } from "../../kubernetes/node/kubelet/memory-manager";
import type { KubeletOptions } from "../../kubernetes/node/kubelet/options";
import { editedFlags } from "../../kubernetes/node/kubelet/reserved";
import { diskUsageOf } from "../../kubernetes/node/runtime/disk-usage";
import { machineSystem } from "../../tools/terminal/machine-system";
import { endingWith, runUnattended } from "../../tools/terminal/programs/own-units";
import { programs } from "../../machine/userland/programs";
import { parseHeartbeat } from "./kubelet-heartbeat";
import { machineOf } from "../machines/node-disk";
import { checkKubelet } from "../settings/check-kubelet";

/** Reads a flag that has no configuration field. */
const flagOf = ({ host }: Process, name: string): string => editedFlags(host.disk).get(name) ?? "";

function pluginPlace(process: Process): PluginPlace {
  const system = endingWith(process, machineSystem(machineOf(process.host)));
  return {
    stat: (path) => system.files.stat(path),
    read: (path) => programs.get().yaml.read(system.files.read(path) ?? ""),
    run: (argv, env, input) => runUnattended(system, argv, env, input, MINUTE),
  };
}

function featureGateExtras(process: Process, { written }: KubeletOptions): Extras {
  const gates = at(written, "featureGates");
  if (!isRecord(gates)) return {};
  const verbosity = Number(flagOf(process, "v") || at(written, "logging.verbosity"));
  const listed = Object.entries(gates).map(([name, isOn]) => `${name}:${isOn === true}`);
  if (verbosity >= 1) klog(process, "I", "feature_gate.go:385", `feature gates: {map[${listed.join(" ")}]}`);
  const message = "Evented PLEG: Generated pod status from the received event";
  const evented = (podUID: string): void => {
    if (verbosity >= 4) klogS(process, "I", "evented.go:238", message, { podUID });
  };
  return gates["EventedPLEG"] === true ? { evented } : {};
}

export function startExtras(process: Process, options: KubeletOptions): Result<Extras, FatalLogEntry> {
  const heartbeat = parseHeartbeat(options.written, flagOf(process, "node-status-update-frequency"));
  if (!heartbeat.ok) return err(commandFailed(heartbeat.error));
  const extras: Extras = { ...featureGateExtras(process, options), heartbeat: heartbeat.value };
  checkKubelet(process, options);
  // Track disk usage, because even a nearly empty disk may cross custom thresholds.
  if (Object.keys(options.written ?? {}).some((name) => /^(?:eviction(?:Hard|Soft)|imageGC)/.test(name)))
    diskUsageOf(process.host);
  const problem = startMemoryManager(process.host, options);
  if (problem !== undefined) return err(problem);
  const file = flagOf(process, "image-credential-provider-config");
  const folder = flagOf(process, "image-credential-provider-bin-dir").replace(/(.)\/$/, "$1");
  if (file === "" && folder === "") return ok(extras);
  const place = pluginPlace(process);
  const providers = providersIn(place, file, folder);
  return typeof providers === "string"
    ? err(["kuberuntime_manager.go:301", "Failed to register CRI auth plugins", providers])
    : ok({ ...extras, logins: loginsFrom(process, place, folder, providers) });
}
