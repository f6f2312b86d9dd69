/** User preferences in `~/.kube/kuberc`: flag defaults and command aliases (kubectl `pkg/kuberc`). */
import { isRecord } from "../../../shared/data/record";
import { readYaml, splitDocuments } from "../../../kubernetes/api/text/yaml";
import type { ProgramIo } from "../../../machine/userland/io";
import type { Command, Flag } from "../cli/command";
import { bare, fail, Failure } from "../cli/failure";
import { findCommand, flagsOf } from "../cli/parse";
import { goQuote } from "../cli/quote";
import { homeOf, resolvePath } from "./paths";

export interface OptionDefault {
  readonly name: string;
  readonly default: string;
}

export interface Defaults {
  readonly command: string;
  readonly options: readonly OptionDefault[] | null;
}

export interface Alias {
  readonly name: string;
  readonly command: string;
  readonly prependArgs?: readonly string[];
  readonly appendArgs?: readonly string[];
  readonly options?: readonly OptionDefault[];
}

export interface Preferences {
  readonly kind: string;
  readonly apiVersion: string;
  readonly defaults?: readonly Defaults[] | null;
  readonly aliases?: readonly Alias[] | null;
}

/** Returns the kuberc path and whether it was set explicitly, or undefined if kuberc is disabled. */
export function preferencesFile(
  io: Pick<ProgramIo, "env">,
  kubercFlag: string,
): { readonly path: string; readonly explicit: boolean } | undefined {
  const named = io.env.get("KUBERC") ?? "";
  if (named === "off") {
    if (kubercFlag === "") return undefined;
    throw fail("disabling kuberc via KUBERC=off and passing kuberc flag are mutually exclusive");
  }
  const path = kubercFlag || named;
  return path === "" ? { path: `${homeOf(io)}/.kube/kuberc`, explicit: false } : { path, explicit: true };
}

/** Applies aliases and flag defaults to the arguments. @throws Failure if the preferences are invalid */
export function withPreferences(root: Command, io: ProgramIo): readonly string[] {
  const { args } = io;
  if (args.length === 0 || io.env.get("KUBECTL_KUBERC") === "false") return args;
  try {
    const preferences = load(io, fileFromArgs(args));
    if (preferences === undefined) return args;
    check(preferences);
    const { path, rest } = findCommand(root, args);
    return path.length === 1
      ? withAlias(root, preferences, args)
      : [
          ...path.slice(1).map(({ name }) => name),
          ...defaultsFor(root, io, path, preferences, args),
          ...rest,
        ];
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    throw bare(`error occurred while applying preferences ${e.message}\n`);
  }
}

/** Extracts `--kuberc`, which is needed before regular flag parsing. */
function fileFromArgs(args: readonly string[]): string {
  const at = args.findIndex((arg) => arg === "--" || arg === "--kuberc" || arg.startsWith("--kuberc="));
  const found = args[at] ?? "--";
  if (found === "--") return "";
  const file = found === "--kuberc" ? args[at + 1] : found.slice("--kuberc=".length);
  if (file === undefined || file === "") throw fail("kuberc file is not found");
  return file;
}

function load(io: ProgramIo, kubercFlag: string): Preferences | undefined {
  const file = preferencesFile(io, kubercFlag);
  if (file === undefined) return undefined;
  const text = io.files.read(resolvePath(io, file.path));
  if (text === undefined) {
    if (!file.explicit) return undefined;
    throw fail(`kuberc error kuberc: open ${file.path}: no such file or directory`);
  }
  const documents = splitDocuments(text).filter((document) => document.trim() !== "");
  if (documents.length === 0) return undefined;
  for (const document of documents) {
    const read = readYaml(document);
    if (read.ok && isPreferences(read.value)) return read.value;
  }
  const problem = `no valid preferences found in ${file.path}, use --v=5 to see details`;
  if (file.explicit) throw fail(`kuberc error kuberc: ${problem}`);
  io.err(`kuberc: no preferences loaded from ${file.path}: ${problem}`);
  return undefined;
}

function isPreferences(value: unknown): value is Preferences {
  if (!isRecord(value) || value["kind"] !== "Preference") return false;
  return /^kubectl\.config\.k8s\.io\/v1(?:alpha|beta)1$/.test(String(value["apiVersion"]));
}

function check({ aliases, defaults }: Preferences): void {
  const names = new Set<string>();
  for (const { name } of aliases ?? []) {
    if (!/^[a-zA-Z]+$/.test(name)) throw fail("invalid alias name, can only include alphabetical characters");
    if (names.has(name)) throw fail(`duplicate alias name ${name}`);
    names.add(name);
  }
  const options = [...(aliases ?? []), ...(defaults ?? [])].flatMap((entry) => entry.options ?? []);
  const dashed = options.find(({ name }) => name.startsWith("-"));
  if (dashed !== undefined) throw fail(`flag name ${dashed.name} should be in long form without dashes`);
}

const wordsOf = (command: string): string[] => command.split(/\s+/).filter((word) => word !== "");

function withAlias(root: Command, { aliases }: Preferences, args: readonly string[]): readonly string[] {
  const at = args.findIndex((arg) => !arg.startsWith("-"));
  const alias = (aliases ?? []).find(({ name }) => name === args[at]);
  if (alias === undefined) return args;
  const { path } = findCommand(root, wordsOf(alias.command));
  if (path.length === 1) {
    throw fail(`command ${goQuote(alias.command)} not found to set alias ${goQuote(alias.name)}: []`);
  }
  const flags = optionsOf(
    path,
    alias.options ?? [],
    args,
    (name) => `invalid alias flag ${name} in alias kubectl`,
  );
  const own = [...wordsOf(alias.command), ...flags, ...(alias.prependArgs ?? [])];
  return [...args.slice(0, at), ...own, ...args.slice(at + 1), ...(alias.appendArgs ?? [])];
}

function defaultsFor(
  root: Command,
  io: ProgramIo,
  path: readonly Command[],
  { defaults }: Preferences,
  args: readonly string[],
): string[] {
  return (defaults ?? []).flatMap(({ command, options }) => {
    const found = findCommand(root, wordsOf(command)).path;
    if (found.length === 1) {
      io.err(`Warning: command ${goQuote(command)} not found to set kuberc override\n`);
      return [];
    }
    if (found.at(-1)?.name !== path.at(-1)?.name) return [];
    return optionsOf(path, options ?? [], args, (name) => `invalid flag ${name} for command ${command}`);
  });
}

/** The default flags that are not already on the command line. */
function optionsOf(
  path: readonly Command[],
  options: readonly OptionDefault[],
  args: readonly string[],
  errorFor: (name: string) => string,
): string[] {
  const known = flagsOf(path);
  return options.flatMap((option) => {
    const flag = known.find(({ name }) => name === option.name);
    if (flag === undefined) throw fail(errorFor(option.name));
    return args.some((arg) => gives(arg, flag)) ? [] : [`--${option.name}=${option.default}`];
  });
}

function gives(arg: string, { name, short }: Flag): boolean {
  if (arg === `--${name}` || arg.startsWith(`--${name}=`)) return true;
  if (short === undefined) return false;
  return arg.startsWith(`-${short}`) || (/^-[a-zA-Z]+$/.test(arg) && arg.includes(short));
}
