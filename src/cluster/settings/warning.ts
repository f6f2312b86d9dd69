/** Reports settings that are not simulated. They are logged on every start, but narrated only once. */
import type { ComponentName } from "../../shared/simulated-settings";
import { klogS } from "../../kubernetes/api/klog";
import type { Host } from "../../machine/kernel/host";
import type { Process } from "../../machine/kernel/process";

const MESSAGE = "These settings are not simulated in Kubarium";

const narrated = new WeakMap<Host, readonly string[]>();

export function warnUnsimulated(process: Process, component: ComponentName, found: readonly string[]): void {
  const settings = [...new Set(found)];
  if (settings.length === 0) return;
  if (component === "etcd") process.print(JSON.stringify({ level: "warn", msg: MESSAGE, settings }));
  else klogS(process, "W", "kubarium.go:1", MESSAGE, { settings });
  const { host } = process;
  const keyOf = (setting: string): string => `${component} ${setting}`;
  const before = narrated.get(host) ?? [];
  const added = settings.filter((setting) => !before.includes(keyOf(setting)));
  if (added.length === 0) return;
  narrated.set(host, [...before, ...added.map(keyOf)]);
  process.kernel.setQuiet(false);
  process.fact("settings-unsimulated", host.name, { process: component, settings: added });
}
