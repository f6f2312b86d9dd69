/** Helm plugins: directories with a `plugin.yaml` that each add a subcommand. */
import type { Task } from "../kit/kernel";
import { fail, resolvePath, type Command } from "../kit/kubectl";
import { at, recordsIn, textIn, textsIn } from "../kit/shared";
import type { ProgramIo } from "../kit/shell";
import { filesOf } from "./archives";
import { count } from "./commands";
import { diff } from "./diff";
import { printRows } from "./report";
import { readValues, type Values } from "./values";

export const PLUGINS = "~/.local/share/helm/plugins";
/** Built-in models of downloadable plugins, keyed by the `modelled` field of `plugin.yaml`. */
const MODELLED: Readonly<Record<string, Command>> = { diff };
const FILE = "plugin.yaml";
/** Tracks the nesting depth, because plugins can invoke each other through Helm. */
const DEPTH = "HELM_PLUGIN_DEPTH";
const DEEPEST = 10;

/** Adds the ability to run external programs, which plugins need. */
export interface HelmIo extends ProgramIo {
  run(words: readonly string[], options: { readonly env: ReadonlyMap<string, string> }): Task<number>;
}

export interface Plugin {
  readonly name: string;
  readonly folder: string;
  /** The parsed `plugin.yaml`. */
  readonly about: Values;
}

export function pluginsOf(io: ProgramIo): readonly Plugin[] {
  const root = resolvePath(io, PLUGINS);
  return (io.files.list(root) ?? []).flatMap((entry) => {
    const text = io.files.read(`${root}/${entry}${FILE}`);
    if (text === undefined) return [];
    const about = readValues(text, FILE);
    return [{ name: textIn(about, "name"), folder: `${root}/${entry.slice(0, -1)}`, about }];
  });
}

/** The commands of installed plugins that have a built-in model. */
export const modelledOf = (io: ProgramIo): readonly Command[] =>
  Object.values(MODELLED).filter(({ name }) => pluginsOf(io).some(({ about }) => about["modelled"] === name));

/** Runs a plugin's Linux command, passing Helm's settings as environment variables. */
export function* runPlugin(
  io: HelmIo,
  { name, folder, about }: Plugin,
  settings: ReadonlyMap<string, string>,
): Task<number> {
  const depth = (Number(io.env.get(DEPTH)) || 0) + 1;
  if (depth > DEEPEST) throw fail(`plugin "${name}" calls itself without end`);
  const env = new Map([
    ...settings,
    ["HELM_PLUGIN_NAME", name],
    ["HELM_PLUGIN_DIR", folder],
    [DEPTH, `${depth}`],
  ]);
  const commands = recordsIn(at(about, "runtimeConfig.platformCommand") ?? about["platformCommand"]);
  const chosen = commands.find(({ os = "linux" }) => os === "linux") ?? about;
  const words = [...textIn(chosen, "command").split(" "), ...textsIn(chosen["args"])].map((word) =>
    word.replace(/\$\{?(\w+)\}?/g, (_, key: string) => env.get(key) ?? io.env.get(key) ?? ""),
  );
  if (words[0] === "") throw fail("no plugin command is applicable");
  // Installing a plugin does not preserve file modes.
  const isScript = io.files.read(words[0] ?? "")?.startsWith("#!") === true;
  const code = yield* io.run([...(isScript ? ["bash"] : []), ...words, ...io.args.slice(1)], { env });
  if (code !== 0) io.err(`Error: plugin "${name}" exited with error\n`);
  return code;
}

/** Reads a plugin's files from a directory, or its `plugin.yaml` from GitHub. */
function* filesAt(io: ProgramIo, source: string, verifies: boolean): Task<ReadonlyMap<string, string>> {
  if (!/^https?:/.test(source)) {
    const folder = resolvePath(io, source);
    return new Map(filesOf(io, folder).map((file) => [file, io.files.read(`${folder}/${file}`) ?? ""]));
  }
  if (verifies)
    throw fail("plugin source does not support verification. Use --verify=false to skip verification");
  const answer = yield* io.download(`${source.replace(/(?:\.git|\/)$/, "")}/raw/HEAD/${FILE}`);
  if ("status" in answer && answer.status === "200 OK") return new Map([[FILE, answer.body]]);
  throw fail(
    `${source} cannot be had here: of plugins, the simulated world has https://github.com/databus23/helm-diff`,
  );
}

const install: Command = {
  name: "install",
  aliases: ["add"],
  summary: "Installs a plugin from a folder or from GitHub",
  usage: "plugin install PATH|URL",
  flags: [
    { name: "verify", type: "bool", default: "true", help: "Ask for a signature, which only archives have." },
    { name: "version", type: "string", help: "Makes no difference: each has one version here." },
  ],
  *run(context) {
    const { io, flags } = context;
    const [source = ""] = count(context, 1);
    const files = yield* filesAt(io, source, flags.bool("verify"));
    const name = textIn(readValues(files.get(FILE) ?? "", FILE), "name");
    if (!files.has(FILE)) throw fail("plugin metadata (plugin.yaml) missing");
    if (!/^[\w-]+$/.test(name)) throw fail(`invalid plugin name "${name}"`);
    if (pluginsOf(io).some((one) => one.name === name)) throw fail("plugin already exists");
    for (const [file, text] of files) io.files.write(resolvePath(io, `${PLUGINS}/${name}/${file}`), text);
    context.out(`Installed plugin: ${name}\n`);
    return 0;
  },
};

const list: Command = {
  name: "list",
  aliases: ["ls"],
  summary: "Lists the plugins",
  usage: "plugin list",
  *run(context) {
    const rows = pluginsOf(context.io).map(({ about }) => ({
      type: "cli/v1",
      apiVersion: "legacy",
      ...about,
    }));
    printRows(context, rows, ["name", "version", "type", "apiVersion"]);
    return 0;
  },
};

/** Defines a command that acts on each specified plugin. */
const forEach = (
  name: string,
  summary: string,
  done: string,
  act: (io: ProgramIo, folder: string) => void,
): Command => ({
  name,
  summary,
  usage: `plugin ${name} NAME...`,
  *run(context) {
    for (const wanted of count(context, 1, Number.POSITIVE_INFINITY)) {
      const found = pluginsOf(context.io).find((one) => one.name === wanted);
      if (found === undefined) throw fail(`plugin: ${wanted} not found`);
      act(context.io, found.folder);
      context.out(`${done} plugin: ${wanted}\n`);
    }
    return 0;
  },
});

function removeFiles(io: ProgramIo, folder: string): void {
  for (const file of filesOf(io, folder)) io.files.remove(`${folder}/${file}`);
}

export const plugin: Command = {
  name: "plugin",
  summary: "Installs, lists and removes plugins",
  usage: "plugin",
  commands: [
    install,
    list,
    { ...forEach("uninstall", "Removes plugins", "Uninstalled", removeFiles), aliases: ["rm", "remove"] },
    forEach("update", "Asks for newer versions: here are none", "Updated", () => undefined),
  ],
};
