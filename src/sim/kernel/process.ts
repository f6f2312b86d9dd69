import type { Connection } from "./connection";
import type { KernelEvent } from "./event-queue";
import type { Freezer } from "./freezer";
import { Future } from "./future";
import type { Host, Protocol } from "./host";
import type { Kernel } from "./kernel";
import type { DatagramPath } from "./network";
import type { Acceptor, DatagramHandler, Listener, RequestHandler } from "./listener";
import { EXIT, Thread } from "./thread";
import type { Task } from "./task";
import type { Micros } from "./time";
import type { FactData, FactKind } from "./trace";
import type { ModelGapKind } from "./model-gap";

/** How a process ended. `code` as the shell tells it: 0 fine, 137 killed. */
export interface ExitStatus {
  readonly code: number;
  /** Completed, Error, OOMKilled, Killed, … */
  readonly reason: string;
  /** It ended by a fault of its model here, which the real program does not have. */
  readonly isFault?: true;
}

/** The last words of a program that has ended so. */
export const FAULT = "a fault of Kubarium's own, not of this program";

/** What engines say when a stack or memory is full, in errors of these kinds. Those of bugs may name anything. */
const EXHAUSTED =
  /^(RangeError|InternalError|out of).*(call stack|recursion|memory|string length|allocation)/i;

/** The main program of a process: when it returns, the process exits with code 0. */
export type Program = (process: Process) => Task<void>;

/** A line of output. What is seldom read is put into words when it is. */
export type Line = string | (() => string);

/** Options of a connection. */
export interface ConnectOptions {
  /** Who the client proves to be (its certificate); the server sees it as `connection.identity`. */
  readonly identity?: unknown;
  /** What the client has against a server's certificate; then it hangs up before it has sent anything. */
  readonly verify?: ((certificate: unknown, client: Process) => string | undefined) | undefined;
  /** Give up connecting after this long; default 30 s. */
  readonly dialTimeout?: Micros;
  /**
   * A dead path is noticed after this long (HTTP/2 ping 30 s + 15 s is the default of client-go). Who gives this or an
   * identity pings, and so notices a frozen server, too.
   */
  readonly keepalive?: Micros;
  /** What firewalls see; default TCP. Here both are reliable and in order. */
  readonly protocol?: Protocol;
  /** Dials from another network namespace of its host: from this address; default: its own. */
  readonly source?: string;
}

/**
 * A process on a host: memory of its own, threads, open ports and connections. It sees nothing but what
 * reaches it over the network and its own host's disk.
 */
export class Process {
  readonly pid: number;
  readonly name: string;
  readonly host: Host;
  readonly kernel: Kernel;
  /** Address it listens on and speaks from: the host's, or its pod's. */
  readonly ip: string;
  /** What its binary states as its version; "": nothing. */
  readonly version: string;
  readonly startedAt: Micros;
  readonly exited: Future<ExitStatus>;
  readonly connections = new Set<Connection>();
  /** The ways of its datagrams; the network's. */
  readonly paths = new Map<Host, DatagramPath>();
  /** What the component inside shows of itself to the read model; nobody else may look. */
  view: unknown;
  /** Under which name the host accounts for it (its control group); undefined: under its own. */
  group: string | undefined;
  /** Who reads what it prints (its standard output); undefined: nobody. */
  output: ((line: Line) => void) | undefined;
  /** How it was called, for those who look at the processes of its host; undefined: by its name alone. */
  commandLine: (() => string) | undefined;
  /** Is it written in Go? Those say where they were when they panic, and exit with 2. */
  isGo = true;
  /** Memory that it uses right now, in bytes. */
  memoryBytes = 0;
  /** Heartbeats and the like that it has worked on, where rounds are noted. */
  quietRounds = 0;
  /** What waits for it, while it is frozen and until it has caught up. */
  freezer: Freezer | undefined;
  #cpuMilli = 0;
  #cpuSince: Micros = 0;
  #cpuTime: Micros = 0;
  readonly #threads = new Set<Thread>();
  readonly #listeners: Listener[] = [];
  readonly #program: Program;
  #main: Thread | undefined;
  #alive = true;
  #hangs = false;

  constructor(host: Host, name: string, program: Program, ip: string, version: string) {
    this.host = host;
    this.kernel = host.kernel;
    this.pid = host.kernel.newPid();
    this.name = name;
    this.ip = ip;
    this.version = version;
    this.startedAt = host.kernel.now;
    this.exited = new Future(host.kernel);
    this.#program = program;
  }

  /** `host/name`: how the stage and the trace call it. */
  get id(): string {
    return `${this.host.name}/${this.name}`;
  }

  /** CPU that it uses right now, in millicores. */
  get cpuMilli(): number {
    return this.#cpuMilli;
  }

  set cpuMilli(milli: number) {
    this.#cpuTime = this.cpuTime;
    this.#cpuSince = this.kernel.now;
    this.#cpuMilli = milli;
  }

  /** CPU time that it has used since its start. */
  get cpuTime(): Micros {
    return this.#cpuTime + Math.round(((this.kernel.now - this.#cpuSince) * this.#cpuMilli) / 1000);
  }

  get alive(): boolean {
    return this.#alive;
  }

  /** It runs, but answers nobody, not even who asks it to end. */
  get hangs(): boolean {
    return this.#hangs;
  }

  /** It stands still, alone or with its machine, and may go on (see `freeze.ts`). */
  get frozen(): boolean {
    return this.freezer?.holds === true;
  }

  get mainThread(): Thread | undefined {
    return this.#main;
  }

  get liveThreads(): ReadonlySet<Thread> {
    return this.#threads;
  }

  /** Number of its threads. */
  get threads(): number {
    return this.#threads.size;
  }

  /** Number of its open ports. */
  get listening(): number {
    return this.#listeners.length;
  }

  get now(): Micros {
    return this.kernel.now;
  }

  /** What its machine's clock says: for dates that are written or checked. Timers go by `now`. */
  get wallTime(): Micros {
    return this.kernel.now + this.host.clockOffset;
  }

  /** Starts the main program. Called by the host. */
  main(): void {
    try {
      const task = this.#program(this);
      this.changed();
      this.#main = this.#thread("main", task) as Thread;
      this.#main.start();
    } catch (e) {
      // It ended itself before it had a first thread.
      if (e !== EXIT || this.#alive) this.failed(e);
    }
  }

  /** Has its own `run(arg)` called after `delay` microseconds, unless it has ended by then. */
  after<A>(delay: Micros, run: (arg: A) => void, arg: A, quiet?: boolean): KernelEvent {
    const unlessEnded = (given: A): void => {
      if (this.#alive) run(given);
    };
    return this.kernel.schedule(delay, this.own(unlessEnded), arg, quiet);
  }

  /** Code of this process that others call: a fault in it ends this process alone. It waits while that is frozen. */
  own<A extends unknown[], R>(code: (...args: A) => R): (...args: A) => R | undefined {
    return (...args) => {
      if (this.#hangs) return undefined;
      if (this.freezer?.holds) {
        this.freezer.holdCall(this.own(code), args);
        return undefined;
      }
      try {
        return code(...args);
      } catch (e) {
        this.failed(e);
        return undefined;
      }
    };
  }

  /** Called with what its code threw. */
  failed(error: unknown): void {
    // What was under way when a stack was full is half done, in the kernel, too.
    if (error === EXIT || EXHAUSTED.test(String(error))) throw error;
    this.kernel.fault(error, this.id);
    if (!this.#alive) return;
    this.print(this.isGo ? `panic: ${FAULT}\n\ngoroutine 1 [running]:` : FAULT);
    this.#end({ code: this.isGo ? 2 : 1, reason: "Error", isFault: true }, false);
  }

  /** Called by a thread that is over. */
  ended(thread: Thread): void {
    this.#threads.delete(thread);
    if (thread === this.#main && this.#alive) this.#end({ code: 0, reason: "Completed" }, false);
  }

  /** Runs a task as a thread of this process. Of a process that has ended, nothing runs. */
  spawn<T>(name: string, task: Task<T>): Thread<T> {
    const thread = this.#thread(name, task);
    if (this.#alive) thread.start();
    else thread.kill();
    return thread;
  }

  /** Ends this process from within its own tasks and handlers; does not return. */
  exit(code: number, reason: string): never {
    this.#end({ code, reason }, false);
    throw EXIT;
  }

  /** Kills it from outside (SIGKILL): peers see their connections reset. */
  kill(status: ExitStatus = { code: 137, reason: "Error" }): void {
    this.#end(status, false);
  }

  /** Nothing comes of what reaches it from now on; only its end helps. */
  hang(): void {
    this.#hangs = true;
    this.changed();
    this.cpuMilli = 0;
  }

  /** The host lost its power: gone without a word. Called by the host. */
  vanish(): void {
    this.#end({ code: 137, reason: "PowerLoss" }, true);
  }

  /**
   * Serves requests on a port of this process's address, behind TLS if there is a certificate. A port that is taken
   * ends the process with code 1. `local`: only those to 127.0.0.1.
   */
  listen(port: number | string, onRequest: RequestHandler, certificate?: unknown, local = false): void {
    this.#listen({ process: this, port, onRequest: this.own(onRequest), certificate, local });
  }

  /** Serves a port no more; connections that there are stay. */
  unlisten(port: number): void {
    const at = this.#listeners.findIndex((listener) => listener.port === port);
    for (const listener of at < 0 ? [] : this.#listeners.splice(at, 1))
      this.host.closePort(this.ip, listener);
    this.changed();
  }

  /** Listens for somebody else, and hears of each connection as it comes in. `local`: only of those to 127.0.0.1. */
  listenFor(port: number, relay: Required<Pick<Listener, "onConnect" | "onRequest" | "local">>): void {
    const { onConnect, onRequest, local } = relay;
    this.#listen({
      process: this,
      port,
      onConnect: this.own(onConnect),
      onRequest: this.own(onRequest),
      local,
    });
  }

  /**
   * Listens as a proxy of connections: `accept` names where each one goes on to, and another target when the first
   * refuses, or has not answered after `patience`.
   */
  listenProxy(port: number, accept: Acceptor, patience?: Micros): void {
    this.#listen({
      process: this,
      port,
      accept: this.own(accept),
      ...(patience === undefined ? {} : { patience }),
    });
  }

  /** Receives datagrams on a port: small messages that may be lost. */
  listenDatagrams(port: number, onDatagram: DatagramHandler): void {
    this.#listen({ process: this, port, onDatagram: this.own(onDatagram) });
  }

  /** Prepares a connection; it is made when the first request is sent. */
  connect(ip: string, port: number | string, options: ConnectOptions = {}): Connection {
    if (typeof port === "number") this.reportGap("address", ip);
    return this.kernel.network.connect(this, ip, port, options);
  }

  /** Sends a datagram: fire and forget. */
  send(ip: string, port: number, payload: unknown, quiet?: boolean): void {
    if (this.#alive) this.kernel.network.datagram(this, ip, port, payload, quiet);
  }

  /** Prints a line to its standard output. */
  print(line: Line): void {
    this.output?.(line);
  }

  /** Tells the kernel's observer to look at it again. The run stays the same. */
  changed(): void {
    this.kernel.observer?.changed(this);
  }

  /** Reports that it needed something that may exist in reality and has no model. The run stays the same. */
  reportGap(kind: ModelGapKind, subject: string, inExec?: boolean): void {
    this.kernel.onModelGap?.(this, { kind, subject, inExec });
  }

  /** Records a lasting fact in this process's name. */
  fact<K extends FactKind>(kind: K, subject: string, data: FactData[K]): void {
    this.kernel.fact(kind, subject, data, { host: this.host.name, process: this.name });
  }

  #thread<T>(name: string, task: Task<T>): Thread<T> {
    const thread = new Thread<T>(this, name, task);
    if (this.#alive) this.#threads.add(thread as Thread);
    return thread;
  }

  #listen(listener: Listener): void {
    if (!this.#alive) return;
    if (this.host.openPort(this.ip, listener)) {
      this.#listeners.push(listener);
      this.changed();
      return;
    }
    this.fact("port-in-use", this.id, { port: listener.port });
    this.exit(1, "Error");
  }

  #end(status: ExitStatus, silent: boolean): void {
    if (!this.#alive) return;
    this.#alive = false;
    this.changed();
    // Even a process that ends in the middle of a heartbeat is news.
    this.kernel.setQuiet(false);
    this.freezer?.end();
    for (const t of this.#threads) t.kill();
    this.#threads.clear();
    for (const l of this.#listeners) this.host.closePort(this.ip, l);
    this.#listeners.length = 0;
    for (const c of this.connections) c.processGone(this, silent);
    this.connections.clear();
    this.view = undefined;
    this.cpuMilli = 0;
    this.memoryBytes = 0;
    this.host.processEnded(this, status, silent);
    if (!silent) this.exited.resolve(status);
  }
}
