/** `docker build`: builds an image from a Dockerfile and a build context. */
import { lookUpImage, pushedImage } from "../kit/containerd";
import type { Task } from "../kit/kernel";
import { buildScopeOf, imageOf, layersOf, PATH, type ImageRecord } from "../kit/runtime";
import { parseImageReference, resolvePath, tryGoFlags } from "../kit/shared";
import { changedMode, FileError, type ShellIo } from "../kit/shell";
import { fileOwner } from "./accounts";
import {
  argumentsIn,
  commandIn,
  filledIn,
  listIn,
  pairsIn,
  readDockerfile,
  wordsIn,
  type Instruction,
} from "./dockerfile";
import { runtimeOf } from "./engine";
import { isDefault, reportIgnored, reportOption, reportUnused } from "./ignored";
import { imageNamed, nameImage, push, saveImages, UNNAMED } from "./image-commands";
import { filesOfContext, makeFolder, nothing, type Source } from "./sources";
import { Stage } from "./stage";
import { assumeAccounts, copyStep, runStep } from "./steps";

const FLAGS = `tag,t= file,f= build-arg= target= output,o= platform= progress= label= log-level= format= network=
  no-cache pull? quiet,q load push rm`;
/** `--no-cache`, `--load` and `--rm` ask for what happens anyway. */
const USED = "tag file build-arg target output label quiet no-cache load push rm";
const IGNORED_INSTRUCTIONS = /^(?:HEALTHCHECK|MAINTAINER|ONBUILD|SHELL|STOPSIGNAL|VOLUME)$/;
const NO_LAYERS =
  "layers and the build cache are not simulated in Kubarium: each build runs all steps, and stores only their " +
  "result. In a real image, a file that a later step deletes remains in an earlier layer, and can be read there.";

export function* build(io: ShellIo, args: readonly string[]): Task<number> {
  const given = tryGoFlags(args, FLAGS);
  if (given.problem !== undefined) return io.printError(`${io.name}: ${given.problem}`, 125);
  reportUnused(io, given, USED);
  const [place] = given.rest;
  if (place === undefined) {
    io.err(`ERROR: ${io.name}: 'docker buildx build' requires 1 argument\n`.replaceAll("docker", io.name));
    return 1;
  }
  const context = place === "-" ? "/" : resolvePath(io.cwd, place);
  const fail = (why: string): number => {
    io.err(io.name === "podman" ? `Error: ${why}\n` : `ERROR: failed to build: failed to solve: ${why}\n`);
    return 1;
  };
  const named = place === "-" ? "-" : given.value("file");
  const file = dockerfileOf(io, context, named);
  const text = named === "-" ? yield* io.input.rest() : file === undefined ? undefined : io.files.read(file);
  if (text === undefined)
    return fail(`failed to read dockerfile: open ${named ?? "Dockerfile"}: no such file or directory`);
  const instructions = readDockerfile(text);
  if (typeof instructions === "string")
    return fail(`dockerfile parse error: unknown instruction: ${instructions.split(/\s/)[0]}`);
  for (const instruction of instructions) reportIgnoredIn(io, instruction);
  const said = given.all("build-arg").map((pair) => {
    const [name = "", ...value] = pair.split("=");
    return [name, value.length > 0 ? value.join("=") : (io.env.get(name) ?? "")] as const;
  });
  const told = given.has("quiet") ? { ...io, err: () => undefined } : io;
  const files = place === "-" ? nothing() : filesOfContext(io.files, context);
  const made = yield* follow(
    told,
    instructions,
    { files, folder: context },
    new Map(said),
    given.value("target"),
  );
  if (typeof made === "string") return fail(made);
  for (const [key = "", ...value] of given.all("label").map((pair) => pair.split("=")))
    made.labels = { ...made.labels, [key]: value.join("=") };
  const names = given.all("tag");
  const local = io.name === "podman" ? "localhost/" : "";
  const records: ImageRecord[] = [];
  for (const name of names.length > 0 ? names : [`${local || "docker.io/library/"}${UNNAMED}`]) {
    const whole = local !== "" && !/^[^/]*[.:][^/]*\/|^localhost\//.test(name) ? local + name : name;
    if (parseImageReference(whole) === undefined)
      return fail(`invalid tag "${name}": invalid reference format`);
    const record = made.record(whole, io.process.kernel);
    records.push(record);
    nameImage(io, record, made.from);
    told.err(
      io.name === "podman"
        ? `Successfully tagged ${record.reference}\n`
        : ` => => naming to ${record.reference}\n`,
    );
  }
  writeOutput(io, given.value("output"), records);
  for (const { reference } of given.has("push") ? records : [])
    if ((yield* push({ ...io, out: told.err }, [reference])) !== 0) return 1;
  const id = records[0]?.id.replace(/^.*sha256:/, "") ?? "";
  if (io.name === "podman") io.out(`${id}\n`);
  else if (given.has("quiet")) io.out(`sha256:${id}\n`);
  if (made.isStrange)
    io.err(
      "Some steps call programs that are not modelled here: they were taken as done, and stand-ins run for them.\n",
    );
  io.err(`${io.name}: ${NO_LAYERS}\n`);
  return 0;
}

/** The path of the Dockerfile: the named one, or else the first that the context has. */
const dockerfileOf = (io: ShellIo, context: string, named: string | undefined): string | undefined =>
  named === undefined
    ? [`${context}/Dockerfile`, `${context}/Containerfile`].find((path) => io.files.isFile(path))
    : resolvePath(io.cwd, named);

/** Implements `--output` for image archives. */
function writeOutput(io: ShellIo, output: string | undefined, records: readonly ImageRecord[]): void {
  if (output === undefined) return;
  const destination = /dest=([^,]+)/.exec(output)?.[1];
  if (!/^type=(?:docker|oci)(?:,dest=[^,]+)?$/.test(output))
    reportOption(io, `--output ${destination === undefined ? output : output.replace(/,?dest=[^,]+/, "")}`);
  if (destination !== undefined) saveImages(io, destination, records);
}

function reportIgnoredIn(io: ShellIo, { name, flags }: Instruction): void {
  if (IGNORED_INSTRUCTIONS.test(name)) return reportIgnored(io, `the instruction ${name}`);
  const used = name === "COPY" || name === "ADD" ? ["from", "chown", "chmod"] : [];
  for (const [flag, value] of flags)
    if (!used.includes(flag) && !isDefault(flag, value))
      reportIgnored(io, `${name} --${flag}${value && `=${value}`}`);
}

/** The build context. */
interface Context {
  readonly files: Source;
  readonly folder: string;
}

/** @returns the final stage or an error */
function* follow(
  io: ShellIo,
  instructions: readonly Instruction[],
  context: Context,
  said: ReadonlyMap<string, string>,
  target: string | undefined,
): Task<Stage | string> {
  const cri = yield* runtimeOf(io);
  const stages = new Map<string, Stage>();
  let stage: Stage | undefined;
  let count = 0;
  /** Build arguments declared before the first `FROM`. */
  const globals = new Map<string, string>();
  const steps = instructions.length;
  for (const [i, { name, flags, text }] of instructions.entries()) {
    const values =
      name === "FROM" || stage === undefined
        ? globals
        : new Map([["PATH", PATH], ...stage.args, ...stage.env]);
    io.err(
      io.name === "podman"
        ? `STEP ${i + 1}/${steps}: ${name} ${text}\n`
        : ` => [${i + 1}/${steps}] ${name} ${text}\n`,
    );
    if (name === "FROM") {
      const [from = "", , as = ""] = wordsIn(text, values);
      if (target !== undefined && stage !== undefined && stages.get(target) === stage) return stage;
      const found = stages.get(from.toLowerCase())?.next() ?? begun(io, from);
      if (typeof found === "string") return found;
      stages.set(String(count++), (stage = found));
      assumeAccounts(io, found, found.user ?? "");
      if (as !== "") stages.set(as.toLowerCase(), found);
      continue;
    }
    if (name === "ARG") {
      const found = argumentsIn(text, values).flatMap(([arg, value = globals.get(arg)]) => {
        const own = said.get(arg) ?? value;
        return own === undefined ? [] : [[arg, own] as const];
      });
      if (stage !== undefined) stage.args = new Map([...stage.args, ...found]);
      else for (const [arg, value] of found) globals.set(arg, value);
      continue;
    }
    if (stage === undefined) return "no build stage in current context";
    try {
      if (name === "RUN") {
        const code = yield* runStep(io, cri, stage, scriptOf(text));
        const why = code.ok ? code.value !== 0 && `exit code: ${code.value}` : code.error;
        if (why !== false) return `process "/bin/sh -c ${text}" did not complete successfully: ${why}`;
      } else if (name === "COPY" || name === "ADD") {
        const from = flags.get("from");
        const other = from === undefined ? context : (stages.get(from.toLowerCase()) ?? begun(io, from));
        const why = typeof other === "string" ? other : copy(io, stage, other, { name, flags, text }, values);
        if (why !== undefined) return why;
      } else settle(io, stage, name, text, values);
    } catch (e) {
      if (!(e instanceof FileError)) throw e;
      return `${e.path}: ${e.message.toLowerCase()}`;
    }
    stage.endStep();
  }
  if (target !== undefined && stages.get(target) !== stage)
    return `target stage "${target}" could not be found`;
  return stage ?? "file with no instructions";
}

/** Applies `COPY` or `ADD`. @returns an error message, if any */
function copy(
  io: ShellIo,
  stage: Stage,
  source: Stage | Context,
  { flags, text }: Instruction,
  values: ReadonlyMap<string, string>,
): string | undefined {
  const words = listIn(text)?.map((word) => filledIn(word, values)) ?? wordsIn(text, values);
  const other = source instanceof Stage ? source : undefined;
  const isForeign = words.some((word) => /^https?:|\.(?:jar|tgz|tar\.gz)$/.test(word));
  // Remote sources and the output of unmodeled programs in other stages have unknown content.
  if (isForeign || other?.isStrange === true) stage.isStrange = true;
  if (/^https?:/.test(words[0] ?? "")) return undefined;
  const [chown, mode] = ["chown", "chmod"].map(
    (flag) => wordsIn(flags.get(flag) ?? "", values)[0] || undefined,
  );
  if (mode !== undefined && changedMode(mode, 0) === undefined)
    return `invalid chmod parameter: '${mode}'. it should be octal string and between 0 and 07777`;
  assumeAccounts(io, stage, chown ?? "");
  const { files, folder } = source instanceof Stage ? { files: source.root, folder: "/" } : source;
  // Files from the build context belong to root, and those from an image keep their owners.
  const owner = chown ?? (other === undefined ? "0" : undefined);
  const missing = copyStep(files, stage, folder, words, { owner, mode });
  if (missing === undefined || other?.isStrange === true) return undefined;
  // Images do not store binaries as files.
  if (other === undefined || !PROGRAMS.test(missing))
    return (
      "failed to compute cache key: failed to calculate checksum of ref: " +
      `"${resolvePath("/", missing)}": not found`
    );
  stage.isStrange = true;
  return undefined;
}

/** Directories that contain binaries and libraries. */
const PROGRAMS = /^\/?(?:usr\/(?:local\/)?)?(?:s?bin|lib\w*)(?:\/|$)/;

/** Converts a `RUN` instruction to a shell script. In exec form, each element is one word and `sh -c` is unwrapped. */
function scriptOf(text: string): string {
  const words = listIn(text);
  if (words === undefined) return text;
  const [program = "", flag, script, ...others] = words;
  if (
    /^(?:\/bin\/)?(?:ba|a)?sh$/.test(program) &&
    flag === "-c" &&
    script !== undefined &&
    others.length === 0
  )
    return script;
  return words.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(" ");
}

function settle(
  io: ShellIo,
  stage: Stage,
  name: string,
  text: string,
  values: ReadonlyMap<string, string>,
): void {
  switch (name) {
    case "ENV":
      stage.env = new Map([...stage.env, ...pairsIn(text, values)]);
      return;
    case "LABEL":
      stage.labels = { ...stage.labels, ...Object.fromEntries(pairsIn(text, values)) };
      return;
    case "WORKDIR":
      stage.folder = resolvePath(stage.folder, wordsIn(text, values).join(" "));
      makeFolder(stage.root, stage.folder, { ...fileOwner(stage.root, stage.user ?? "0"), mode: 0o755 });
      return;
    case "USER":
      stage.user = wordsIn(text, values)[0];
      assumeAccounts(io, stage, stage.user ?? "");
      return;
    case "EXPOSE":
      stage.exposes = [...stage.exposes, ...wordsIn(text, values).map((word) => Number.parseInt(word, 10))];
      return;
    case "CMD":
      stage.cmd = commandIn(text);
      stage.hasOwnCmd = true;
      return;
    case "ENTRYPOINT":
      stage.entrypoint = commandIn(text);
      if (!stage.hasOwnCmd) stage.cmd = undefined;
  }
}

/** Starts a stage from a local or remote base image. */
function begun(io: ShellIo, from: string): Stage | string {
  if (from === "scratch") return new Stage(from);
  const reference = parseImageReference(from);
  if (reference === undefined) return `failed to parse stage name "${from}": invalid reference format`;
  const { host, kernel } = io.process;
  const runs = (imageNamed(host, from) ?? pushedImage(kernel, reference))?.runs;
  const image =
    runs === undefined
      ? lookUpImage(kernel, reference)
      : imageOf({ image: runs, buildScope: buildScopeOf(kernel) });
  if (typeof image !== "object")
    return `${from}: failed to resolve source metadata for ${reference.full}: ${reference.full}: not found`;
  const size = runs === undefined ? (layersOf(image, reference).at(-1)?.size ?? 0) : image.size;
  return new Stage(runs ?? reference.full, { ...image, size });
}
