/** Reads user accounts from a system's files. */
import { longHash } from "../../../shared/encoding/hash";
import { baseName } from "../../../shared/text/path";
import type { Files } from "../filesystem/files";
import type { System } from "../system";

export interface Account extends NonNullable<System["user"]> {
  readonly home: string;
  readonly shell: string;
}

const rows = (files: Files, table: string): readonly (readonly string[])[] =>
  (files.read(table) ?? "").split("\n").map((line) => line.split(":"));

/** Looks up an account by name or UID. */
export function accountOf(files: Files, user: string): Account | undefined {
  const row = rows(files, "/etc/passwd").find(
    ([name, , id]) => name !== "" && (name === user || id === user),
  );
  if (row === undefined) return undefined;
  const [name = "", , uid, gid, , home = "/", shell = ""] = row;
  const groups = rows(files, "/etc/group")
    .filter(([, , , members = ""]) => members.split(",").includes(name))
    .map(([, , id]) => Number(id));
  return { name, uid: Number(uid), gid: Number(gid), groups, home, shell };
}

/** Returns the names of a user's groups. */
export const groupNamesOf = (files: Files, { gid, groups }: System["user"]): readonly string[] =>
  rows(files, "/etc/group").flatMap(([name = "", , id]) =>
    [gid, ...groups].includes(Number(id)) ? name : [],
  );

/** Returns the password hash for `/etc/shadow`. */
export const secretOf = (user: string, password: string): string =>
  `$y$${longHash(`${user} ${password}`, 5)}`;

export const isPasswordOf = (files: Files, user: string, password: string): boolean =>
  rows(files, "/etc/shadow").some(([name, secret]) => name === user && secret === secretOf(user, password));

/** Returns a view of the system as another user. */
export const systemFor = (system: System, user: System["user"]): System =>
  // The remaining members are inherited through the prototype.
  Object.create(system, { user: { value: user, enumerable: true } }) as System;

/** The output of a shell that denies login, or undefined for a normal shell. */
export function refusalOf(shell: string): string | undefined {
  if (baseName(shell) === "nologin") return "This account is currently not available.\n";
  return baseName(shell) === "false" ? "" : undefined;
}
