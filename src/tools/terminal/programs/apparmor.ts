/** apparmor_parser and aa-status: manage and list the kernel's profiles. */
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { notSimulated, opened } from "../../../machine/userland/tools/inputs";
import { options } from "../../../machine/userland/tools/options";

const KERNEL = "/sys/kernel/security/apparmor";
const POLICIES = `${KERNEL}/policy/profiles/`;
const PROFILE =
  /^\s*(?:profile\s+)?("[^"]+"|[\w./-]+)\s*(?:flags=\((?<flags>[^)]*)\))?\s*\{(?<rules>[^]*?)^\s*\}/gm;
/** The profile for containers that do not specify one. */
const DEFAULT_PROFILE = "cri-containerd.apparmor.d";

const loaded = (io: ShellIo): readonly string[] => [
  DEFAULT_PROFILE,
  ...(io.files.list(POLICIES.slice(0, -1)) ?? []),
];

export function* apparmorParser(io: ShellIo): Task<number> {
  const opts = options(io.args, {
    flags: "qraRTWv",
    long: { quiet: "q", replace: "r", add: "a", remove: "R", "skip-cache": "T", "write-cache": "W" },
  });
  if (opts.problem !== undefined) return io.printError(`${io.name}: ${opts.problem}`);
  for (const name of opts.rest.length === 0 ? ["-"] : opts.rest) {
    const text = yield* opened(io, name)?.rest() ?? [];
    if (text === undefined) return 1;
    const found = Array.from(text.matchAll(PROFILE));
    if (found.length === 0)
      return io.printError(`AppArmor parser error for ${name}: syntax error, unexpected end of file`);
    if (!opts.has("R") && found.some(({ groups }) => groups?.["flags"]?.includes("complain")))
      return notSimulated(io, "complain mode");
    for (const { 1: named = "", groups } of found) {
      const path = POLICIES + named.replaceAll('"', "");
      if (opts.has("R")) io.files.remove(path);
      else io.files.write(path, groups?.["rules"] ?? "");
    }
  }
  io.files.write(
    `${KERNEL}/profiles`,
    loaded(io)
      .map((name) => `${name} (enforce)\n`)
      .join(""),
  );
  return 0;
}

export function* aaStatus(io: ShellIo): Task<number> {
  const names = loaded(io);
  io.out(`apparmor module is loaded.\n${names.length} profiles are loaded.\n`);
  io.out(`${names.length} profiles are in enforce mode.\n${names.map((name) => `   ${name}\n`).join("")}`);
  io.out("0 profiles are in complain mode.\n");
  return 0;
}
