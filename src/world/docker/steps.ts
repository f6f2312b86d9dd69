/** Applies Dockerfile `RUN` and `COPY` instructions to an image's files. */
import { loadImage, type CriClient } from "../kit/containerd";
import { MS, type Task } from "../kit/kernel";
import { shimsOf } from "../kit/runtime";
import { matchesWildcards, resolvePath, parseWildcards } from "../kit/shared";
import { below, commandsOf, parseScript, type Folders, type ShellIo, type Word } from "../kit/shell";
import { DEFAULT_CONTAINER_CONFIG, removed, started, statusOf } from "./engine";
import { goBuild } from "./go-build";
import { programsIn } from "./packages";
import type { Source } from "./sources";
import type { Stage } from "./stage";

/** Commands whose only effect is on text files. */
const SIMPLE: ReadonlySet<string> = new Set(
  (
    ": [ cat cd chmod cp echo exit export false grep ln ls mkdir mv printf rm sed set sleep sort test touch tr " +
    "true"
  ).split(" "),
);
/** User, group and ownership commands. Only account creation is modeled. */
const PEOPLE: readonly string[] = ["addgroup", "adduser", "chgrp", "chown", "groupadd", "useradd"];
/** Package managers. */
const INSTALLERS: readonly string[] = ["apk", "apt", "apt-get"];
/** Whether a package provides any modeled programs. */
const isBringing = (name: string): boolean => programsIn(name).length > 0;
/** Package manager arguments, and packages that have no effect in the simulation. */
const IDLE = /^(?:-.*|add|install|update|upgrade|clean|ca-certificates|tzdata)$/;
/** Base OS images, and the programs that they do not include by default. */
const SYSTEM = /^(?:docker\.io\/)?(?:library\/)?(?:alpine|busybox|debian|ubuntu)(?:[:@]|$)/;
const LACKING: ReadonlySet<string> = new Set(
  "cargo cmake gcc git go gradle java make mvn node npm php pip pip3 python python3 ruby yarn".split(" "),
);
/** Paths provided by the runtime rather than by the image. */
const NOT_OF_IMAGE = /^\/(?:proc|sys|dev|etc\/(?:hosts|hostname|resolv\.conf)$)/;

/** Returns the argv of each command in a step, or undefined if the script cannot be parsed. */
function callsIn(text: string): readonly (readonly string[])[] | undefined {
  const script = parseScript(text);
  if (!script.ok) return undefined;
  const literal = (word: Word): string =>
    word.map((part) => (part.kind === "text" ? part.text : "$")).join("");
  return [...commandsOf(script.value)].flatMap((command) =>
    command.kind === "simple" && command.words.length > 0 ? [command.words.map(literal)] : [],
  );
}

/** @returns the step's exit code */
export function* runStep(io: ShellIo, cri: CriClient, stage: Stage, text: string): Task<number> {
  const calls = callsIn(text) ?? [["this script"]];
  const unknown: string[] = [];
  for (const [name = "", ...args] of calls) {
    if (name === "adduser" || name === "useradd") stage.addUser(args);
    else if (name === "addgroup" || name === "groupadd") stage.addGroup(args);
    else if (INSTALLERS.includes(name)) {
      const wanted = args.filter((arg) => !IDLE.test(arg)).map((arg) => arg.replace(/[=~].*/, ""));
      const isAdding = args.includes("add") || args.includes("install");
      for (const one of isAdding ? wanted.filter(isBringing) : []) stage.install(one);
      if (!wanted.every(isBringing)) unknown.push([name, ...args].join(" "));
    } else if (!SIMPLE.has(name) && !PEOPLE.includes(name)) unknown.push(name);
  }
  // An installed Python package may also provide pip or an alias for the interpreter.
  const hasPython = stage.installed.some((one) => one.startsWith("python"));
  const isLacking = (name: string): boolean =>
    LACKING.has(name) && !stage.installed.includes(name) && !(hasPython && /^(?:pip|python)/.test(name));
  const isBare = SYSTEM.test(stage.from) && !stage.isStrange;
  // The shell itself reports missing commands.
  if (unknown.length > 0 && !(isBare && unknown.every(isLacking))) {
    stage.isStrange = true;
    for (const [name, ...args] of calls) if (name === "go") goBuild(stage, args);
    io.err(`Not modelled here, and taken as done: ${[...new Set(unknown)].join(", ")}\n`);
    return 0;
  }
  const { host } = io.process;
  const image = stage.record(`localhost/step-${host.kernel.now}:latest`, io.process.kernel);
  loadImage(host, image);
  const done = [...PEOPLE, ...INSTALLERS].map((name) => `${name}() { :; }\n`).join("");
  const command = ["/bin/sh", "-c", done + text];
  const env = [...stage.args].flatMap(([name, value]) => (stage.env.has(name) ? [] : [{ name, value }]));
  const user = { uid: 0 };
  const config = {
    ...DEFAULT_CONTAINER_CONFIG,
    name: `step-${host.kernel.now}`,
    image: image.reference,
    command,
    env,
    user,
  };
  const made = yield* started(cri, host, config, {
    ports: [],
    links: [],
    labels: {},
    command: "",
    passing: false,
  });
  if (typeof made === "string") {
    io.err(`${made}\n`);
    return 127;
  }
  let status = yield* statusOf(cri, made);
  for (; status?.state === "RUNNING"; status = yield* statusOf(cri, made)) yield 50 * MS;
  const { files, logFile } = shimsOf(host).containers.get(made.id) ?? {};
  io.err(logFile?.tail(20, 4000) ?? "");
  if (files !== undefined) {
    stage.files = changedFiles(io, stage, files);
    stage.scripts = new Set(Object.keys(stage.files).filter((path) => canRun(files, path)));
  }
  yield* removed(io, cri, made);
  yield* cri.call("RemoveImage", { image: image.reference });
  return status?.exitCode ?? 1;
}

const canRun = (files: Pick<Source, "stat">, path: string): boolean =>
  ((files.stat(path)?.mode ?? 0) & 0o111) !== 0;

/** The image's files after a step. */
function changedFiles(io: ShellIo, stage: Stage, files: Folders): Readonly<Record<string, string>> {
  const found = Object.fromEntries(Object.entries(stage.files).filter(([path]) => NOT_OF_IMAGE.test(path)));
  for (const path of below({ ...io, files }, "/")) {
    if (NOT_OF_IMAGE.test(path) || !files.isFile(path)) continue;
    const text = files.content(path);
    if (typeof text === "string") found[path] = text;
  }
  return found;
}

/** Copies from the build context or another image. @returns the name of a missing source, if any */
export function copyStep(
  files: Source,
  stage: Stage,
  context: string,
  words: readonly string[],
  mode?: string,
): string | undefined {
  const target = words.at(-1) ?? "";
  const sources = words.slice(0, -1);
  const isFolder = target.endsWith("/") || target === "." || sources.length > 1;
  const to = resolvePath(stage.folder, target);
  const copied: Record<string, string> = {};
  const scripts = new Set(stage.scripts);
  const copy = (from: string, at: string): void => {
    const text = files.read(from);
    if (text !== undefined && !files.isFolder(from)) {
      copied[at] = text;
      const isScript = mode === undefined ? canRun(files, from) : /[1357]|x/.test(mode);
      if (isScript) scripts.add(at);
      else scripts.delete(at);
      return;
    }
    for (const name of files.list(from) ?? [])
      copy(`${from}/${name.replace(/\/$/, "")}`, `${at}/${name.replace(/\/$/, "")}`);
  };
  for (const source of sources) {
    const from = resolvePath(context, source.replace(/^\/+/, "./"));
    // A glob may match nothing, as in `COPY package-lock.json* ./` for an optional file.
    const matching = /[*?]/.test(source) ? namesLike(files, context, source) : [from];
    if (matching.some((path) => !files.isFile(path) && !files.isFolder(path))) return source;
    for (const path of matching) {
      const name = path.slice(path.lastIndexOf("/") + 1);
      const inside = files.isFile(path) && (isFolder || matching.length > 1 || stage.hasFolder(to));
      copy(path, inside ? `${to === "/" ? "" : to}/${name}` : to === "/" ? "" : to);
    }
  }
  stage.files = { ...stage.files, ...copied };
  stage.scripts = scripts;
  return undefined;
}

function namesLike(files: Source, context: string, pattern: string): readonly string[] {
  const slash = pattern.lastIndexOf("/");
  const folder = resolvePath(context, pattern.slice(0, slash + 1) || ".");
  const wanted = parseWildcards(pattern.slice(slash + 1), "*?");
  return (files.list(folder) ?? [])
    .map((name) => name.replace(/\/$/, ""))
    .filter((name) => matchesWildcards(name, wanted))
    .map((name) => resolvePath(folder, name))
    .filter((path) => files.isFile(path) || files.isFolder(path));
}
