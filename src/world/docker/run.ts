/** `docker run`: creates and starts a container. */
import type { CriClient } from "../kit/containerd";
import type { Host, Task } from "../kit/kernel";
import { relayLocalSession } from "../kit/kubectl";
import { argvOf, buildScopeOf, imageOf, type ContainerConfig } from "../kit/runtime";
import { err, ok, resolvePath, tryGoFlags, type GoFlags, type Result } from "../kit/shared";
import type { ShellIo } from "../kit/shell";
import { isBuiltIn, linkTo } from "./bridges";
import { pairsOf } from "./compose-file";
import { shown } from "./containers";
import {
  pathOfVolume,
  DEFAULT_CONTAINER_CONFIG,
  portProblem,
  refreshPorts,
  removed,
  started,
  statusOf,
} from "./engine";
import { imageNamed, pulled } from "./image-commands";
import { loadDockerContainers, type Link, type Port } from "./container-records";
import { bridgeNamed } from "./networks";

const FLAGS = `detach,d publish-all,P interactive,i tty,t rm read-only publish,p= env,e= env-file= volume,v= mount=
  name= user,u= workdir,w= memory,m= entrypoint= hostname,h= restart= network,net= network-alias,net-alias= label,l=
  pull= cpus= platform= cap-add= device= dns= expose= gpus= init ipc= log-driver= pid= privileged shm-size= ulimit=
  cap-drop= security-opt=`;

const UNITS: Readonly<Record<string, number>> = { k: 1024, m: 1024 * 1024, g: 1024 * 1024 * 1024 };
const NAMES =
  "brave_turing calm_hopper eager_curie keen_noether quiet_lovelace swift_euler warm_gauss wise_bohr".split(
    " ",
  );

/** @param starts false for `docker create` */
export function* run(io: ShellIo, cri: CriClient, args: readonly string[], starts = true): Task<number> {
  const given = tryGoFlags(args, FLAGS, { stopsAtFirstArgument: true });
  if (given.problem !== undefined) return io.printError(`${io.name}: ${given.problem}`, 125);
  const [image = "", ...words] = given.rest;
  const { host } = io.process;
  const refuse = (why: string): number => {
    io.err(
      `${io.name}: Error response from daemon: ${why}\n\nRun '${io.name} run --help' for more information\n`,
    );
    return 125;
  };
  const all = loadDockerContainers(host);
  const name = given.value("name") ?? freeName(new Set(all.map((one) => one.name)));
  if (all.some((one) => one.name === name))
    return refuse(
      `Conflict. The container name "/${name}" is already in use. You have to remove (or rename) that container.`,
    );
  const ports: Port[] = [];
  for (const text of given.all("publish"))
    ports.push(portIn(text, [...all.flatMap((one) => one.ports), ...ports]));
  const problem = yield* portProblem(cri, host, ports);
  if (problem !== undefined) return refuse(problem);
  let record = imageNamed(host, image);
  if (record === undefined) {
    io.err(`Unable to find image '${image.includes(":") ? image : `${image}:latest`}' locally\n`);
    const found = yield* pulled(io, cri, image);
    if (typeof found === "string") return refuse(found);
    record = found;
  }
  const config = configOf(io, given, name, record.reference, words);
  if (typeof config === "string") return refuse(config);
  const links = linksOf(host, given);
  if (typeof links === "string") return refuse(links);
  const known = yield* started(
    cri,
    host,
    config,
    {
      ports: links[0]?.ip === "" ? [] : ports,
      links,
      hostname: given.value("hostname"),
      labels: Object.fromEntries(pairsOf(given.all("label")).map(([key, value = ""]) => [key, value])),
      command: argvOf(
        config,
        imageOf({ ...record, image: record.reference, buildScope: buildScopeOf(io.process.kernel) }),
      ).join(" "),
      passing: given.has("rm") && given.has("detach"),
    },
    starts,
  );
  yield* refreshPorts(io, cri);
  if (typeof known === "string") return refuse(known) + 2;
  if (given.has("detach") || !starts) {
    io.out(`${known.shown}\n`);
    return 0;
  }
  const isRead = given.has("interactive") && (given.has("tty") || io.input.piped);
  const isTalk = isRead && (yield* statusOf(cri, known))?.state === "RUNNING";
  const code = isTalk
    ? yield* relayLocalSession(io, cri.session({ method: "Attach", containerId: known.id }), {
        stdin: true,
        tty: given.has("tty"),
      })
    : yield* shown(io, cri, known);
  const ended = yield* statusOf(cri, known);
  if (given.has("rm")) yield* removed(io, cri, known);
  return ended?.state === "EXITED" ? ended.exitCode : code;
}

/** Generates an unused container name. */
function freeName(taken: ReadonlySet<string>): string {
  for (let round = 0; ; round++) {
    const found = NAMES.map((name) => name + (round || "")).find((name) => !taken.has(name));
    if (found !== undefined) return found;
  }
}

/** Parses `--network NAME` or `--network name=NAME,alias=OTHER`. @returns the links or an error message */
function linksOf(host: Host, given: GoFlags): readonly Link[] | string {
  const wanted = [];
  for (const text of given.has("network") ? given.all("network") : ["bridge"]) {
    const name = /(?:^|,)name=([^,]*)/.exec(text)?.[1] ?? text;
    if (name.includes(":")) return "Kubarium puts no container into the network of another one";
    const bridge = bridgeNamed(host, name === "default" ? "bridge" : name);
    if (bridge === undefined) return `failed to set up container networking: network ${name} not found`;
    const aliases = [...given.all("network-alias"), ...(text.match(/(?<=\balias=)[^,]+/g) ?? [])];
    if (aliases.length > 0 && isBuiltIn(bridge.name))
      return "network-scoped aliases are only supported for user-defined networks";
    wanted.push({ bridge, aliases });
  }
  const links = wanted.flatMap(({ bridge, aliases }) => linkTo(host, bridge, aliases) ?? []);
  return links.length === wanted.length ? links : "no available IPv4 addresses on this network";
}

/** Parses `8080:80` or `127.0.0.1:8080:80/tcp`. A bare `80` gets a free host port. */
function portIn(text: string, taken: readonly Port[]): Port {
  const [container = "", host = ""] = text
    .replace(/\/\w+$/, "")
    .split(":")
    .toReversed();
  const free = Math.max(32_767, ...taken.map((one) => one.host).filter((one) => one < 40_000)) + 1;
  return { host: Number(host) || free, container: Number(container) };
}

/**
 * Converts `type=bind,src=a,target=/b,readonly` to `-v` syntax. Empty for mounts that do not outlive the container.
 */
function asVolumes(io: ShellIo, text: string): Result<readonly string[], string> {
  const valueOf = (names: string): string => new RegExp(`(?:^|,)(?:${names})=([^,]*)`).exec(text)?.[1] ?? "";
  const [from, to] = [valueOf("src|source"), valueOf("target|dst|destination")];
  if (to === "") return err(`invalid argument "${text}" for "--mount" flag: target is required`);
  const path = valueOf("type") === "bind" ? resolvePath(io.cwd, from) : undefined;
  if (path !== undefined && io.files.stat(path) === undefined)
    return err(`invalid mount config for type "bind": bind source path does not exist: ${path}`);
  const mode = /(?:^|,)(?:ro|readonly)(?:=true)?(?:,|$)/.test(text) ? "ro" : "rw";
  return ok(from === "" ? [] : [`${path ?? from}:${to}:${mode}`]);
}

function configOf(
  io: ShellIo,
  given: GoFlags,
  name: string,
  image: string,
  words: readonly string[],
): ContainerConfig | string {
  const lines = given
    .all("env-file")
    .flatMap((path) => (io.files.read(resolvePath(io.cwd, path)) ?? "").split("\n"));
  const env = [...lines.filter((line) => /^\w/.test(line)), ...given.all("env")].map((pair) =>
    pair.includes("=") ? pair : `${pair}=${io.env.get(pair) ?? ""}`,
  );
  const volumes = [...given.all("volume")];
  for (const text of given.all("mount")) {
    const found = asVolumes(io, text);
    if (!found.ok) return found.error;
    volumes.push(...found.value);
  }
  const mounts = volumes.map((text) => {
    const [from = "", to = from, mode] = text.split(":");
    const hostPath = /^[./~]/.test(from) ? resolvePath(io.cwd, from) : pathOfVolume(from);
    if (!io.files.isFile(hostPath) && !io.files.isFolder(hostPath)) io.files.mkdir(hostPath);
    return { containerPath: to, hostPath, readOnly: mode === "ro" };
  });
  const entrypoint = given.value("entrypoint");
  const user = given.value("user");
  const workingDir = given.value("workdir");
  const memory = /^(\d+)([kmg]?)b?$/i.exec(given.value("memory") ?? "0");
  if (memory === null) return `invalid size: '${given.value("memory")}'`;
  const [, amount = "0", unit = ""] = memory;
  const memoryLimit = Number(amount) * (UNITS[unit.toLowerCase()] ?? 1);
  return {
    ...DEFAULT_CONTAINER_CONFIG,
    name,
    image,
    command: entrypoint === undefined ? [] : [entrypoint],
    args: words,
    env: env.map((pair) => ({ name: pair.replace(/=.*/s, ""), value: pair.slice(pair.indexOf("=") + 1) })),
    mounts,
    resources: { ...DEFAULT_CONTAINER_CONFIG.resources, memoryLimit },
    stdin: given.has("interactive"),
    stdinOnce: given.has("interactive"),
    tty: given.has("tty"),
    ...(user !== undefined && /^\d/.test(user) && { user: { uid: Number.parseInt(user, 10) } }),
    ...(workingDir !== undefined && { workingDir }),
    ...(given.has("read-only") && { readOnlyRoot: true }),
  };
}
