/** Trivial single-purpose utilities. */
import { resolvePath } from "../../../shared/text/path";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError } from "./inputs";

const atOnce = (run: (io: ShellIo) => number): ShellProgram =>
  function* program(io) {
    return run(io);
  };

function mountpoint({ args, cwd, files, out }: ShellIo): number {
  const name = args.find((arg) => !arg.startsWith("-")) ?? "";
  const path = resolvePath(cwd, name);
  const is =
    path === "/" || (files.read("/proc/mounts") ?? "").split("\n").some((row) => row.split(" ")[1] === path);
  if (!args.includes("-q")) out(`${name} is ${is ? "" : "not "}a mountpoint\n`);
  return is ? 0 : 1;
}

function tty({ input, place, out }: ShellIo): number {
  const is = place.screen.tty && !input.piped;
  out(is ? "/dev/pts/0\n" : "not a tty\n");
  return is ? 0 : 1;
}

export const oneLiners: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["arch", (io) => io.run(["uname", "-m"])],
  ["mountpoint", atOnce(mountpoint)],
  ["tty", atOnce(tty)],
  [
    "unlink",
    atOnce((io) =>
      io.files.remove(resolvePath(io.cwd, io.args[0] ?? ""))
        ? 0
        : reportToolError(io, `cannot unlink '${io.args[0] ?? ""}': No such file or directory`),
    ),
  ],
  ["usleep", (io) => io.run(["sleep", (Number(io.args[0]) / 1e6).toFixed(6)])],
]);
