/** sshd authentication by key or password, using `sshd_config` as read at service start. */
import { compareText } from "../../../shared/text/compare";
import { resolvePath } from "../../../shared/text/path";
import type { Connection } from "../../../machine/kernel/connection";
import type { Process } from "../../../machine/kernel/process";
import {
  accountOf,
  groupNamesOf,
  isPasswordOf,
  type Account,
} from "../../../machine/userland/process/accounts";
import type { Files } from "../../../machine/userland/filesystem/files";
import { matches } from "../../../machine/userland/shell/glob";
import { sshdFiles, type SshLogin, type SshLoginResult } from "../sshd";

/** Returns all values of a keyword. The first value wins, except for list keywords. */
type Settings = (keyword: string) => readonly string[];

function settingsOf({ host }: Process): Settings {
  const files = sshdFiles.get(host) ?? new Map<string, unknown>();
  const linesAt = (path: string): readonly (readonly string[])[] => {
    const text = files.get(path);
    // In the unedited file, only the `Include` matters.
    const config = typeof text === "string" ? text : "Include sshd_config.d/*.conf";
    // Ignore `Match` blocks, which apply only to some clients.
    const [common = ""] = config.split(/^\s*Match\s/im);
    return common.split("\n").map((line) =>
      line
        .replace(/#.*/, "")
        .trim()
        .split(/[\s=]+/),
    );
  };
  const lines = linesAt("/etc/ssh/sshd_config").flatMap((line) =>
    line[0]?.toLowerCase() === "include"
      ? [...files.keys()]
          .filter((path) => matches(path, resolvePath("/etc/ssh", line[1] ?? "")))
          .sort(compareText)
          .flatMap(linesAt)
      : [line],
  );
  return (keyword) =>
    lines.flatMap(([first = "", ...values]) => (first.toLowerCase() === keyword.toLowerCase() ? values : []));
}

/** Returns the reason that the user and group allow or deny lists reject a login, if any. */
function whyUnlisted(settings: Settings, files: Files, account: Account, from: string): string | undefined {
  const isListed = (keyword: string): boolean =>
    settings(keyword).some((one) =>
      keyword.endsWith("Users")
        ? matches(one.includes("@") ? `${account.name}@${from}` : account.name, one)
        : groupNamesOf(files, account).some((group) => matches(group, one)),
    );
  const isMissing = (keyword: string): boolean => settings(keyword).length > 0 && !isListed(keyword);
  if (isListed("DenyUsers")) return "listed in DenyUsers";
  if (isMissing("AllowUsers")) return "not listed in AllowUsers";
  if (isListed("DenyGroups")) return "a group is listed in DenyGroups";
  return isMissing("AllowGroups") ? "none of user's groups are listed in AllowGroups" : undefined;
}

function isProven(files: Files, { name, home }: Account, { password, keys, isOperator }: SshLogin): boolean {
  if (password !== undefined) return isPasswordOf(files, name, password);
  const known = (files.read(`${home}/.ssh/authorized_keys`) ?? "").replaceAll(/^\s*#.*/gm, "").split(/\s+/);
  return (isOperator && name === "root") || keys.some((key) => known.includes(key));
}

/** The reason for a rejection goes to the journal, never to the client. */
export function authenticateSshLogin(
  login: SshLogin,
  sshd: Process,
  files: Files,
  { source: from }: Connection,
): SshLoginResult {
  const settings = settingsOf(sshd);
  const choice = (keyword: string): string | undefined => settings(keyword)[0]?.toLowerCase();
  const methods = [
    ...(choice("PubkeyAuthentication") === "no" ? [] : ["publickey"]),
    ...(choice("PasswordAuthentication") === "no" ? [] : ["password"]),
  ];
  const verdict = (isIn: boolean, line?: string): SshLoginResult => {
    if (line !== undefined) sshd.output?.(line);
    return { isIn, methods };
  };
  const { user } = login;
  const method = login.password === undefined ? "publickey" : "password";
  const account = accountOf(files, user);
  if (account?.name !== user) return verdict(false, `Invalid user ${user} from ${from}`);
  const why = whyUnlisted(settings, files, account, from);
  if (why !== undefined) return verdict(false, `User ${user} from ${from} not allowed because ${why}`);
  if (!methods.includes(method) || !isProven(files, account, login))
    return verdict(false, method === "password" ? `Failed password for ${user} from ${from}` : undefined);
  const root = choice("PermitRootLogin") ?? "prohibit-password";
  if (account.uid === 0 && root !== "yes" && (method === "password" || !root.endsWith("-password")))
    return verdict(false, `ROOT LOGIN REFUSED FROM ${from}`);
  return verdict(true, `Accepted ${method} for ${user} from ${from}`);
}
