/** Finds why the kubelet or containerd does not run, from systemd's state and the journal. */
import type { ComponentCause } from "../../cluster/diagnosis/component-values";
import { messageOf, shortError } from "../../cluster/observation/component-log";
import type { Host } from "../../machine/kernel/host";
import { diskFiles } from "../../machine/userland/filesystem/disk-files";
import { fileAt, isSignal } from "./component-causes";

/** Undefined for a unit that was stopped or killed, which the action itself explains. */
export function unitCause(host: Host, name: string): ComponentCause | undefined {
  if (!host.isRestarting(name))
    return host.disabledUnits.has(name) && !host.isStopped(name) ? { cause: "disabled" } : undefined;
  const entries = host.journal.entries(name);
  const { code = 0 } = entries.findLast((entry) => entry.code !== undefined) ?? {};
  if (code === 0 || isSignal(code)) return undefined;
  const { text = "" } = entries.findLast(({ pid }) => pid > 1) ?? {};
  const error = messageOf(typeof text === "string" ? text.trim() : text().trim());
  const path = error.match(/\/[\w./-]+\w/g)?.find((one) => diskFiles(host.disk).isFile(one));
  return { cause: "exits", code, error: shortError(error), ...(path && { file: fileAt(host, path) }) };
}
