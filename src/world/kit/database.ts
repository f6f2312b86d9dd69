/** Database images that initialize themselves from environment variables and then serve. */
import { NO_HTTP } from "./responses";
import { debian, behaviorWith, type Entry } from "./entry";
import { gosu, standInPrograms, versioned } from "./helpers";
import type { BindAddresses, Micros, Process, Task } from "./kernel";
import {
  behave,
  MIB,
  type Call,
  type ContainerContext,
  type Executable,
  type Serving,
  type LogFormat,
} from "./runtime";
import type { ShellProgram } from "./shell";
import { becomeUser } from "./user-switch";

export type StartError = readonly [message: string, code: number];

export interface Database {
  readonly names: string;
  readonly tags: string;
  readonly size: number;
  readonly memory: number;
  readonly ports: readonly number[];
  /** Reads the bind addresses from the server's flags and configuration. */
  readonly addresses?: (call: Call) => BindAddresses;
  readonly program: string;
  /** The user in the image's /etc/passwd to which the entrypoint switches from root. */
  readonly user?: string;
  /** The startup time, which doubles on the first start. */
  readonly startup: Micros;
  /** Path of the file that marks it as initialized. Absent if no initialization is needed. */
  readonly mark?: (call: Call) => string;
  /** Initialization requires one of these variables. Otherwise it prints the error and exits. */
  readonly needs?: { readonly variables: readonly string[]; readonly failureMessage: (call: Call) => string };
  /** Runs first in the entrypoint. Returns false, after printing an error, if the container lacks a permission. */
  readonly hasPermissions?: (call: Call) => boolean;
  /** Returns the error with which initialization refuses the data directory, if it does. */
  readonly checkDirectory?: (call: Call) => string | undefined;
  /** Returns the flags that the entrypoint adds to the server's. */
  readonly addedFlags?: (call: Call) => readonly string[];
  /** Returns the error with which a server exits if `command` has replaced the entrypoint, and its exit code. */
  readonly withoutEntrypoint?: (call: Call, isInitialized: boolean) => StartError | undefined;
  /** Runs in the server at each start, also without the entrypoint. */
  readonly onStart?: (call: Call) => void;
  readonly logFormat: LogFormat;
  /** True if the server does not listen on UDP. */
  readonly onlyTcp?: boolean;
  /** Runs the init scripts on first start. Returns false if one fails. */
  readonly runScripts?: (call: Call) => Task<boolean>;
  /** Initial data and request handler, for databases with their own query language. */
  readonly first?: (call: Call) => void;
  readonly handleRequest?: Serving["handleRequest"];
  readonly clients?: Readonly<Record<string, Executable>>;
  /** Other names for the server binary. */
  readonly aliases?: readonly string[];
  /** The latest version, and the formatter for its programs' version output. */
  readonly version: readonly [newest: string, line: (name: string, version: string) => string];
  /** Other programs in the image. */
  readonly others?: string;
  readonly image?: Partial<Entry>;
}

const isVariableSet = ({ variables }: Call, name: string): boolean =>
  (variables.get(name) ?? "") !== "" || (variables.get(`${name}_FILE`) ?? "") !== "";

/** Initializes the database if necessary. Returns false on failure. */
function* setUp(given: Database, call: Call): Task<boolean> {
  const { mark, needs, checkDirectory, startup, runScripts, first } = given;
  const path = mark?.(call);
  if (path === undefined || call.files.isFile(path)) return true;
  const lacksVariable = needs !== undefined && !needs.variables.some((name) => isVariableSet(call, name));
  const error = lacksVariable ? needs.failureMessage(call) : checkDirectory?.(call);
  if (error !== undefined) {
    call.err(error);
    return false;
  }
  yield startup;
  call.files.write(path, "");
  first?.(call);
  return runScripts === undefined || (yield* runScripts(call));
}

/** The processes whose server the entrypoint has prepared. */
const prepared = new WeakSet<Process>();

const entrypointOf = (given: Database, servers: readonly string[]): Executable =>
  function* (call) {
    const [, first = "", ...rest] = call.words;
    const words = first.startsWith("-") ? [given.program, first, ...rest] : [first, ...rest];
    if (!servers.includes(words[0] ?? "") || words.includes("--version")) return yield* call.run(words);
    if (given.hasPermissions?.(call) === false) return 1;
    if (given.user !== undefined) becomeUser(call, given.user);
    if (!(yield* setUp(given, call))) return 1;
    prepared.add(call.process);
    return yield* call.run([...words, ...(given.addedFlags?.(call) ?? [])]);
  };

function startErrorOf({ mark, withoutEntrypoint }: Database, call: Call): StartError | undefined {
  if (prepared.has(call.process)) return undefined;
  return withoutEntrypoint?.(call, mark !== undefined && call.files.isFile(mark(call)));
}

export function database(given: Database): Entry {
  const {
    names,
    tags,
    size,
    memory,
    ports,
    program,
    startup,
    logFormat,
    onlyTcp = false,
    clients,
    handleRequest,
  } = given;
  const servers = [program, ...(given.aliases ?? [])];
  const serving = {
    ports,
    onlyTcp,
    latency: [300, 1000],
    cpuPerRequest: 300,
    handleRequest: handleRequest ?? (() => NO_HTTP),
  } as const;
  const server = behaviorWith({ startup, memoryBytes: memory * MIB, cpuMilli: 3, logFormat });
  const serve: Executable = function* (call) {
    const [message, code] = startErrorOf(given, call) ?? [];
    if (code !== undefined) {
      call.err(`${message}\n`);
      return code;
    }
    given.onStart?.(call);
    return yield* behave(
      { ...server, serving: { ...serving, addresses: given.addresses?.(call) ?? [] } },
      call,
    );
  };
  const own = { ...Object.fromEntries(servers.map((name) => [name, serve])), ...clients };
  return {
    names,
    tags,
    title: program,
    keepsData: true,
    base: [debian],
    size: size * MIB,
    tools: "debian",
    ...given.image,
    entrypoint: ["docker-entrypoint.sh"],
    cmd: [program],
    programs: {
      "docker-entrypoint.sh": entrypointOf(given, servers),
      gosu,
      ...(given.others !== undefined && standInPrograms(given.others)),
      ...versioned(own, ...given.version),
    },
  };
}

/** Adapts a client to run on a machine. It may use only the DNS settings and image of the container context. */
export const onMachine =
  (client: Executable): ShellProgram =>
  ({ env: variables, args, name, ...io }) => {
    const about = { sandbox: { dns: io.place.system.names.dns }, container: { image: "" } };
    return client({ ...io, context: about as ContainerContext, variables, words: [name, ...args] });
  };
