import { assert } from "../../shared/assert";
import type { BlockDevice } from "./block-device";
import type { Connection } from "./connection";
import { Disk } from "./disk";
import type { KernelEvent } from "./event-queue";
import type { Freezer } from "./freezer";
import { Journal } from "./journal";
import type { Kernel } from "./kernel";
import { ANY_PORT, type Listener } from "./listener";
import { Process, type ExitStatus, type Program } from "./process";
import { Signal } from "./task";
import { SECOND, type Micros } from "./time";
import { WallClock } from "./wall-clock";

/** A service of the operating system (systemd unit): started at boot, started again when it ends. */
export interface Unit {
  readonly name: string;
  readonly program: Program;
  /** Wait this long before starting it again. */
  readonly restartDelay: Micros;
}

/** Where a packet goes after the host's own address translation. */
export type Translation =
  /** `masquerade`: on its way to another host it has this host's address as its source. */
  | { readonly ip: string; readonly port: number; readonly masquerade?: boolean | undefined }
  /** Refused with a reset (an ICMP reject). */
  | "reject"
  | "drop";

/**
 * The host's packet rules (netfilter): asked when a connection leaves one of its processes, and when one
 * arrives for an address of its own. `dst` is good for the call alone; `source` is the address it comes from
 * (a proxy's own). undefined: not translated.
 */
export type PacketRules = (
  dst: { readonly ip: string; readonly port: number },
  incoming: boolean,
  source: string,
) => Translation | undefined;

export type Protocol = "TCP" | "UDP";

/** The first packet of a connection, with the addresses that translation has left it. */
export interface Packet {
  readonly protocol: Protocol;
  readonly source: string;
  readonly ip: string;
  readonly port: number;
}

/**
 * The host's firewall: asked when a connection leaves one of its processes, and when one reaches an address of its
 * own, both after translation. What it gives is what stops the packet, and is for those who look at messages;
 * undefined: it passes. Who got through is not asked for again.
 */
export type PacketFilter = (packet: Packet, incoming: boolean) => unknown;

/**
 * The rules that somebody has given a machine itself: asked for all that leaves it, reaches it or passes through, after
 * translation, and for what is open (`isOpen`) when they change. undefined: it passes, and so do its answers.
 */
export type OwnFilter = (packet: Packet, isOpen: boolean) => "drop" | "reject" | undefined;

/**
 * The rules of one network namespace: asked when a connection leaves it, and when one reaches `port` of its address.
 * What it gives is the port of the namespace at which the connection ends instead; undefined: it goes its way.
 */
export type Diversion = (connection: Connection, port: number, incoming: boolean) => number | undefined;

export interface HostOptions {
  readonly name: string;
  readonly ip: string;
  /** What it is, for those who draw it: master, worker, … */
  readonly kind: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** One-way time from it to the middle of the network. */
  readonly latency: Micros;
  /** From power-on until its services start; default 8 s. */
  readonly bootTime?: Micros;
}

/** A machine: power, a disk, addresses, processes. */
export class Host {
  readonly kernel: Kernel;
  readonly index: number;
  readonly name: string;
  readonly ip: string;
  readonly kind: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly latency: Micros;
  readonly bootTime: Micros;
  readonly disk: Disk;
  /** The versions of the programs that are installed on it, by their names. */
  readonly installed = new Map<string, string>();
  /** Disks from outside that are attached to it, by name. */
  readonly devices = new Map<string, BlockDevice>();
  /** Live processes by name. */
  readonly processes = new Map<string, Process>();
  /** Times that it was powered on. */
  boots = 0;
  /** When it was last powered on. */
  bootedAt: Micros = 0;
  powered = false;
  readonly poweredOn: Signal;
  /** What its operating system will do when it goes on; set while it is frozen. */
  freezer: Freezer | undefined;
  /** How far its clock is ahead. It counts where dates are written or checked, never for timers. */
  clockOffset: Micros = 0;
  /** What sets that. */
  readonly clock = new WallClock(this);
  /** Kernel state: lost with the power, not with the process that set it. */
  packetRules: PacketRules | undefined;
  /** Ports of this machine that lead elsewhere, before all other rules. */
  readonly forwards = new Map<number, { readonly ip: string; readonly port: number }>();
  /** As the packet rules. */
  packetFilter: PacketFilter | undefined;
  /** As the packet rules. Who changes what it says tells the connections. */
  ownFilter: OwnFilter | undefined;
  /** As the packet rules. Does what leaves for this address get the machine's own as its source? */
  masquerade: { readonly masks: (ip: string) => boolean; readonly rules: readonly NatRule[] } | undefined;
  /** By the address of their network namespace, with which they go. */
  readonly diversions = new Map<string, Diversion>();
  /** CPU time of those processes that have ended. */
  #cpuOfEnded: Micros = 0;
  readonly #units: Unit[] = [];
  readonly journal = new Journal();
  /** By port, then address: asked for every message, so no key is made up from both. */
  readonly #ports = new Map<number | string, Map<string, Listener>>();
  /** What its network namespaces are called, by their addresses. */
  readonly #addresses = new Map<string, string>();
  readonly #restarts = new Map<string, KernelEvent>();
  /** Units that were stopped by hand: they stay so until they are started by hand, or with the next boot. */
  readonly #stopped = new Set<string>();

  /** Units that do not start with the machine. */
  readonly disabledUnits = new Set<string>();

  constructor(kernel: Kernel, index: number, options: HostOptions) {
    this.kernel = kernel;
    this.index = index;
    this.name = options.name;
    this.ip = options.ip;
    this.kind = options.kind;
    this.cpuMilli = options.cpuMilli;
    this.memoryBytes = options.memoryBytes;
    this.latency = options.latency;
    this.bootTime = options.bootTime ?? 8 * SECOND;
    this.disk = new Disk(this);
    this.poweredOn = new Signal(kernel);
  }

  get frozen(): boolean {
    return this.freezer !== undefined;
  }

  /** CPU time that all its processes have used since it has power. */
  get cpuTime(): Micros {
    let total = this.#cpuOfEnded;
    for (const process of this.processes.values()) total += process.cpuTime;
    return total;
  }

  /** Adds a service that starts at every boot from now on. */
  addUnit(unit: Unit): void {
    this.#units.push(unit);
  }

  /** Names of its services. */
  get units(): readonly string[] {
    return this.#units.map((u) => u.name);
  }

  /** Ends a service, and does not start it again. */
  stopUnit(name: string): void {
    this.#stopped.add(name);
    this.#cancelRestart(name);
    this.processes.get(name)?.kill({ code: 0, reason: "Completed" });
  }

  /** Has somebody stopped it? Else it is started again when it ends. */
  isStopped(name: string): boolean {
    return this.#stopped.has(name);
  }

  /** Starts a service at once, unless it runs. */
  startUnit(name: string): void {
    this.#stopped.delete(name);
    this.#cancelRestart(name);
    const unit = this.#units.find((u) => u.name === name);
    if (unit !== undefined) this.#startUnit(unit);
  }

  /** Power on: after its boot time the services start. */
  powerOn(): void {
    if (this.powered) return;
    this.powered = true;
    this.boots++;
    this.bootedAt = this.kernel.now;
    this.clock.boot();
    this.#cpuOfEnded = 0;
    this.kernel.fact("power-on", this.name, { boots: this.boots }, { host: this.name, process: "" });
    this.kernel.network.hostChanged(this);
    this.poweredOn.notify();
    const boot = this.boots;
    this.kernel.schedule(this.bootTime, (b: number) => this.#startUnits(b), boot, false);
  }

  /** Pulls the plug: processes vanish, the un-fsynced is lost, nobody is told. */
  powerOff(): void {
    if (!this.powered) return;
    this.kernel.fact("power-off", this.name, {}, { host: this.name, process: "" });
    this.powered = false;
    this.freezer?.end();
    this.freezer = undefined;
    for (const event of this.#restarts.values()) this.kernel.cancel(event);
    this.#restarts.clear();
    this.kernel.faults.note("shutdown", this.name, false);
    this.#stopped.clear();
    for (const p of [...this.processes.values()]) p.vanish();
    this.processes.clear();
    this.#ports.clear();
    this.#addresses.clear();
    this.packetRules = undefined;
    this.forwards.clear();
    this.packetFilter = undefined;
    this.ownFilter = undefined;
    this.masquerade = undefined;
    this.diversions.clear();
    this.disk.powerCut();
    this.kernel.network.hostChanged(this);
  }

  /**
   * Starts a process. Its name is unique on the host. `ip`: its own network namespace's address (a pod's). `version`:
   * that of the binary that it runs, if that has another name than the process, or is not the host's own.
   */
  start(
    name: string,
    program: Program,
    ip: string = this.ip,
    version: string = this.installed.get(name) ?? "",
  ): Process {
    assert(this.powered, () => `${this.name} has no power: cannot start ${name}`);
    assert(!this.processes.has(name), () => `${this.name} already runs ${name}`);
    const process = new Process(this, name, program, ip, version);
    this.processes.set(name, process);
    process.fact("process-start", process.id, { pid: process.pid });
    if (this.freezer) this.freezer.hold(() => process.alive && process.main());
    else process.main();
    return process;
  }

  /** The listener behind an address and port of this host, if any. */
  listener(ip: string, port: number | string): Listener | undefined {
    const own = this.#ports.get(port)?.get(ip);
    return own ?? (typeof port === "number" ? this.#ports.get(ANY_PORT)?.get(ip) : undefined);
  }

  isTaken(ip: string, port: number): boolean {
    return this.#ports.get(port)?.has(ip) === true;
  }

  /** Is an address that of one of its pods (a network namespace)? */
  ownsAddress(ip: string): boolean {
    return ip === this.ip || this.#addresses.has(ip);
  }

  /** Gives a pod's network namespace an address on this host, and a name; lost with the power. */
  addAddress(ip: string, name = ""): void {
    this.#addresses.set(ip, name);
  }

  /** What the network namespace with this address is called; undefined: there is none here. */
  addressName(ip: string): string | undefined {
    return this.#addresses.get(ip);
  }

  removeAddress(ip: string): void {
    this.#addresses.delete(ip);
    this.diversions.delete(ip);
  }

  /** Called by the process; false when another process has the port. */
  openPort(ip: string, listener: Listener): boolean {
    let onPort = this.#ports.get(listener.port);
    if (onPort === undefined) this.#ports.set(listener.port, (onPort = new Map()));
    if (onPort.has(ip)) return false;
    onPort.set(ip, listener);
    return true;
  }

  closePort(ip: string, listener: Listener): void {
    const onPort = this.#ports.get(listener.port);
    if (onPort?.get(ip) !== listener) return;
    onPort.delete(ip);
    if (onPort.size === 0) this.#ports.delete(listener.port);
  }

  /** Called by the process. */
  processEnded(process: Process, status: ExitStatus, silent: boolean): void {
    if (silent) return;
    this.#cpuOfEnded += process.cpuTime;
    this.processes.delete(process.name);
    process.fact("process-exit", process.id, status);
    const unit = this.#units.find((u) => u.name === process.name);
    if (unit === undefined) return;
    const { name } = unit;
    if (this.#stopped.has(name)) {
      this.#note(name, `Stopped ${name}.service.`);
      return;
    }
    this.#note(name, endText(name, status.code));
    const restart = this.kernel.schedule(
      unit.restartDelay,
      (u: Unit) => {
        this.#restarts.delete(u.name);
        this.#startUnit(u);
      },
      unit,
      false,
    );
    this.#restarts.set(unit.name, restart);
  }

  #cancelRestart(name: string): void {
    const restart = this.#restarts.get(name);
    if (restart !== undefined) this.kernel.cancel(restart);
    this.#restarts.delete(name);
  }

  #startUnits(boot: number): void {
    if (!this.powered || this.boots !== boot) return;
    for (const unit of this.#units) if (!this.disabledUnits.has(unit.name)) this.#startUnit(unit);
  }

  #startUnit(unit: Unit): void {
    this.freezer?.hold(() => this.#startUnit(unit));
    if (!this.powered || this.frozen || this.processes.has(unit.name)) return;
    const { name, program } = unit;
    this.#note(name, `Started ${name}.service.`);
    this.start(name, (process) => {
      process.output = (text) =>
        this.journal.add({ at: this.kernel.now, unit: name, pid: process.pid, text });
      return program(process);
    });
  }

  /** What the system says of a service. */
  #note(unit: string, text: string): void {
    this.journal.add({ at: this.kernel.now, unit, pid: 1, text });
  }
}

/** The exit code that systemd has for a program that cannot be run. */
export const NO_PROGRAM = 203;

/** As systemd says that a service has ended. */
export function endText(unit: string, code: number): string {
  const usual = code > 128 ? `killed, status=${code - 128}` : `exited, status=${code}`;
  return `${unit}.service: Main process exited, code=${code === NO_PROGRAM ? "exited, status=203/EXEC" : usual}`;
}

/** As iptables lists it. */
interface NatRule {
  readonly chain: string;
  readonly destination?: string;
  readonly comment: string;
  readonly when?: string;
  readonly jump: string;
}
