/** Images of small web programs. */
import { html } from "./responses";
import { alpine, debian, behaviorWith, type Entry } from "./entry";
import { flagOf } from "./flags";
import { standInPrograms } from "./helpers";
import { MS } from "./kernel";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Behaviour,
  type Call,
  type Executable,
  type Image,
  type Serving,
  type Tools,
} from "./runtime";
import { baseName } from "./shared";

export interface Hello {
  readonly port: number;
  readonly handleRequest: (asked: ProgramRequest, call: Call) => ProgramResponse;
  readonly size?: number;
  readonly tools?: Tools;
  readonly more?: Partial<Behaviour>;
  readonly image?: Partial<Image>;
  /** Environment variable that overrides the port. */
  readonly portVariable?: string;
  /** Overrides the port from another source. */
  readonly portOf?: (call: Call) => number | undefined;
  /** Reads the bind address, if the program takes one. */
  readonly addressOf?: (call: Call) => string | undefined;
  /** Other commands that start the server. */
  readonly commands?: readonly string[];
}

export function hello(names: string, tags: string, given: Hello): Entry {
  const {
    port,
    handleRequest,
    size = 10,
    tools = "alpine",
    more,
    image,
    portVariable = "",
    portOf,
    addressOf,
    commands = [],
  } = given;
  const server: Executable = (call) => {
    const ports = [
      Number(flagOf(call.words, "port") ?? call.variables.get(portVariable) ?? portOf?.(call)) || port,
    ];
    const serving = {
      ports,
      addresses: [addressOf?.(call)],
      onlyTcp: true,
      latency: [300, 2 * MS],
      cpuPerRequest: 500,
      handleRequest,
    } as const;
    return behave(behaviorWith({ startup: 200 * MS, memoryBytes: 14 * MIB, serving, ...more }), call);
  };
  const base = tools === "none" ? [] : [tools.startsWith("debian") ? debian : alpine];
  // Manifests also use the image's name as the command.
  const called = [...names.split(" ").map(baseName), ...commands].map((name) => [name, server] as const);
  const programs = { server, ...Object.fromEntries(called), ...image?.programs };
  return { names, tags, base, size: size * MIB, tools, entrypoint: ["/server"], ...image, programs };
}

interface Front {
  readonly port: number | ((call: Call) => Pick<Serving, "ports" | "addresses">);
  /** Environment variable that overrides the port. */
  readonly portVariable?: string;
  /** Other commands that start the server, and other programs in the image. */
  readonly commands?: readonly string[];
  readonly others?: string;
  readonly handleRequest: (asked: ProgramRequest, call: Call) => ProgramResponse;
}

export function front(
  names: string,
  { port, portVariable = "", handleRequest, commands = [], others }: Front,
): Entry {
  const server: Executable = (call) => {
    const listeners =
      typeof port === "function" ? port(call) : { ports: [Number(call.variables.get(portVariable)) || port] };
    const serving = {
      ...listeners,
      onlyTcp: true,
      latency: [2 * MS, 8 * MS],
      cpuPerRequest: 2 * MS,
      handleRequest,
    } as const;
    return behave(behaviorWith({ startup: 500 * MS, memoryBytes: 40 * MIB, serving }), call);
  };
  const tools = "debian with curl";
  const programs = {
    server,
    ...Object.fromEntries(commands.map((name) => [name, server])),
    ...(commands.length > 0 && { "docker-entrypoint.sh": ({ words, run }: Call) => run(words.slice(1)) }),
    ...(others !== undefined && standInPrograms(others)),
  };
  return { names, tags: "*", base: [debian], size: 60 * MIB, tools, entrypoint: ["/server"], programs };
}

export const page = (title: string, text: string): ProgramResponse =>
  html(
    `<!DOCTYPE html>\n<html>\n<head><title>${title}</title></head>\n` +
      `<body>\n<h1>${title}</h1>\n<p>${text}</p>\n</body>\n</html>\n`,
  );
