/** Parses and evaluates `/etc/sudoers`. Programs match by name, ignoring their path. */
import { baseName } from "../../../shared/text/path";
import { groupNamesOf } from "../../../machine/userland/process/accounts";
import type { Files } from "../../../machine/userland/filesystem/files";
import { matches } from "../../../machine/userland/shell/glob";
import type { System } from "../../../machine/userland/system";

export const SUDOERS = "/etc/sudoers";

/** The permissions granted by one rule. */
export interface Grant {
  /** The Runas spec, such as `ALL`, `ALL : ALL` or `www-data, backup`. */
  readonly runAs: string;
  readonly commands: readonly { readonly text: string; readonly needsPassword: boolean }[];
}

const RULE =
  /^([^\s=,]+(?:\s*,\s*[^\s=,]+)*)\s+([^\s=,]+(?:\s*,\s*[^\s=,]+)*)\s*=\s*(?:\(([^)]*)\))?\s*(\S.*)$/;
const ALIAS = /^(?:User|Runas|Host|Cmnd|Cmd)_Alias\s+(\w+)\s*=(.*)$/;
const INCLUDE = /^[@#]include(dir)?\s+(\S+)/;
const TAGS = /^(?:[A-Z_]+\s*:\s*)*/;

const linesOf = (text: string): readonly string[] =>
  text
    .replaceAll("\\\n", " ")
    .split("\n")
    .map((line) => line.replace(/(?:^|\s)#(?!include).*/, "").trim())
    // Each additional `(USER)` starts a new rule, which inherits the previous tag.
    .flatMap((line) => {
      const [first = "", ...more] = line.split(/,\s*(?=\()/);
      const rules = [first];
      for (const one of more) {
        const tag =
          rules
            .at(-1)
            ?.match(/(?:NO)?PASSWD\s*:/g)
            ?.at(-1) ?? "";
        rules.push(first.slice(0, first.indexOf("=") + 1) + one.replace(")", `) ${tag}`));
      }
      return rules;
    });
const itemsOf = (list: string): readonly string[] => list.split(",").map((item) => item.trim());

function isRule(line: string): boolean {
  const commands = RULE.exec(line)?.[4];
  return (
    commands !== undefined &&
    itemsOf(commands).every((one) => /^!?\s*(?:\/|sudoedit\b|[A-Z]\w*$)/.test(one.replace(TAGS, "")))
  );
}

/** Returns the line number of the first syntax error, or 0 if there is none. */
export const faultIn = (text: string): number =>
  linesOf(text).findIndex(
    (line) => !(/^(?:$|Defaults)/.test(line) || ALIAS.test(line) || INCLUDE.test(line) || isRule(line)),
  ) + 1;

/** Resolves an include directive. Directory includes skip names that contain a dot or end with `~`. */
function includedBy(files: Files, line: string): readonly string[] {
  const [, isFolder, path] = INCLUDE.exec(line) ?? [];
  if (path === undefined) return [];
  if (isFolder === undefined) return [path];
  return (files.list(path) ?? []).filter((name) => !/[./]|~$/.test(name)).map((name) => `${path}/${name}`);
}

export const filesOfSudo = (files: Files): readonly string[] => [
  SUDOERS,
  ...linesOf(files.read(SUDOERS) ?? "").flatMap((line) => includedBy(files, line)),
];

/** The last matching item wins. A leading `!` denies. */
const isListed = (items: readonly string[], fits: (item: string) => boolean): boolean =>
  items.findLast((item) => item === "ALL" || fits(item.replace(/^!\s*/, "")))?.startsWith("!") === false;

const isUserIn = (files: Files, items: readonly string[], user: System["user"]): boolean =>
  isListed(
    items,
    (item) => item === user.name || groupNamesOf(files, user).some((group) => item === `%${group}`),
  );

/** Returns a user's grants in file order. */
export function grantsOf({ files, hostname }: System, user: System["user"]): readonly Grant[] {
  const lines = linesOf(files.read(SUDOERS) ?? "").flatMap((line) => [
    line,
    ...includedBy(files, line).flatMap((path) => linesOf(files.read(path) ?? "")),
  ]);
  const aliases = new Map(lines.map((line) => ALIAS.exec(line) ?? []).map(([, name, list]) => [name, list]));
  const expandAliases = (list: string): readonly string[] =>
    itemsOf(list).flatMap((item) => {
      const not = item.startsWith("!") ? "!" : "";
      const known = aliases.get(item.slice(not.length));
      return known === undefined ? item : itemsOf(known).map((one) => not + one);
    });
  return lines.filter(isRule).flatMap((line) => {
    const [, users = "", hosts = "", runAs = "root", list = ""] = RULE.exec(line) ?? [];
    if (
      !isUserIn(files, expandAliases(users), user) ||
      !isListed(expandAliases(hosts), (one) => matches(hostname, one))
    )
      return [];
    // A tag applies to the rest of the line.
    let needsPassword = true;
    const commands = itemsOf(list).flatMap((item) => {
      const [tags = ""] = TAGS.exec(item) ?? [];
      if (tags.includes("PASSWD")) needsPassword = !/NOPASSWD(?!.*PASSWD)/.test(tags);
      return expandAliases(item.slice(tags.length)).map((text) => ({ text, needsPassword }));
    });
    return {
      runAs: runAs
        .split(":")
        .map((part) => expandAliases(part).join(", "))
        .join(" : "),
      commands,
    };
  });
}

function isCommand(text: string, [name = "", ...args]: readonly string[]): boolean {
  const [program = "", ...wanted] = text.replace(/^!\s*/, "").split(/\s+/);
  if (program === "ALL") return true;
  if (!matches(baseName(name), baseName(program))) return false;
  return wanted.length === 0 || matches(args.join(" "), wanted[0] === '""' ? "" : wanted.join(" "));
}

/** Returns the last matching entry for a command, or undefined if the command is denied. */
export function allowing(
  files: Files,
  grants: readonly Grant[],
  target: System["user"],
  words: readonly string[],
): Grant["commands"][number] | undefined {
  const last = grants
    .filter(({ runAs }) => isUserIn(files, itemsOf(runAs.split(":")[0] ?? ""), target))
    .flatMap(({ commands }) => commands)
    .findLast(({ text }) => isCommand(text, words));
  return last?.text.startsWith("!") === true ? undefined : last;
}

/** Formats a grant for `sudo -l`. */
export function grantText({ runAs, commands }: Grant): string {
  const shown = commands.map(({ text, needsPassword }, i) =>
    needsPassword === (commands[i - 1]?.needsPassword ?? true)
      ? text
      : `${needsPassword ? "" : "NO"}PASSWD: ${text}`,
  );
  return `(${runAs}) ${shown.join(", ")}`;
}
