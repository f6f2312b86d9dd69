/** systemd's shutdown sequence: wait for the kubelet, stop services and containers, and sync the disk. */
import type { Host } from "../../machine/kernel/host";
import type { Task } from "../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../machine/kernel/time";
import {
  kubeletControls,
  waitUntil,
  type KubeletSettings,
} from "../../kubernetes/node/kubelet/machine/control";
import { shutdownGroups, shutDownPods } from "../../kubernetes/node/kubelet/machine/node-shutdown";
import { containersOn } from "../../kubernetes/node/runtime/shims";

/** The time that remaining containers get after SIGTERM. */
const SIGTERM_GRACE: Micros = 2 * SECOND;
/** The time for the last messages to leave the machine. */
const NETWORK_FLUSH_DELAY: Micros = 20 * MS;

const shutdowns = new WeakMap<Host, { readonly boot: number; reboots: boolean }>();

function log({ journal, kernel }: Host, text: string): void {
  journal.add({ at: kernel.now, unit: "systemd-logind", pid: 1, text });
}

/**
 * Notifies the kubelet.
 * @returns a task that waits for it, or undefined if it holds no inhibitor lock
 */
function inhibitor(host: Host, assumed: KubeletSettings): Task | undefined {
  const kubelet = host.processes.get("kubelet");
  const control = kubelet && kubeletControls.get(kubelet);
  if (control === undefined) return undefined;
  const own = shutdownGroups(control.settings);
  const groups = own.length > 0 ? own : shutdownGroups(assumed);
  if (groups.length === 0) return undefined;
  const seconds = groups.reduce((sum, group) => sum + group.seconds, 0);
  if (own.length === 0) log(host, `Kubarium: no shutdownGracePeriod is set. Assuming ${seconds}s.`);
  const { process } = control;
  let isReleased = false;
  process.after(
    0,
    () =>
      process.spawn(
        "shutdown",
        shutDownPods(control, groups, () => (isReleased = true)),
      ),
    undefined,
  );
  return (function* wait() {
    yield* waitUntil(() => isReleased || !process.alive, seconds * SECOND);
    // Other services stop first, which gives the kubelet time to send its last status updates.
    yield SECOND;
  })();
}

/**
 * @param assumed used if the kubelet's settings have no grace period
 * @returns whether the kubelet delays the shutdown
 */
export function shutDown(host: Host, reboots: boolean, assumed: KubeletSettings = {}): boolean {
  if (shutdowns.get(host)?.boot === host.boots) return true;
  const shutdown = { boot: host.boots, reboots };
  shutdowns.set(host, shutdown);
  host.kernel.faults.note("shutdown", host.name, true);
  log(host, `System is ${reboots ? "rebooting" : "powering down"}.`);
  const delay = inhibitor(host, assumed);
  const systemd = host.start("systemd-shutdown", function* main() {
    yield NETWORK_FLUSH_DELAY;
    if (delay !== undefined) yield* delay;
    for (const unit of host.units.toReversed()) host.stopUnit(unit);
    for (const container of containersOn(host)) container.terminate();
    yield* waitUntil(() => containersOn(host).every(({ alive }) => !alive), SIGTERM_GRACE);
    for (const container of containersOn(host)) container.kill();
    yield* host.disk.fsync();
    yield NETWORK_FLUSH_DELAY;
  });
  const switchOff = (): void => {
    if (!host.powered || host.boots !== shutdown.boot) return;
    host.powerOff();
    if (shutdown.reboots) host.powerOn();
  };
  systemd.exited.addWaiter({ settled: () => host.kernel.schedule(0, switchOff, undefined) });
  return delay !== undefined;
}

/** Boots a machine that was shut down. A shutdown in progress becomes a reboot. */
export function bootAfterShutdown(host: Host): void {
  const shutdown = shutdowns.get(host);
  if (shutdown?.boot !== host.boots) return;
  shutdown.reboots = true;
  host.powerOn();
}
