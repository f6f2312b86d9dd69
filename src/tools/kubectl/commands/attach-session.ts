/** Attaches to a container's main process for `attach`, `run -i` and `debug` (kubectl `pkg/cmd/attach/attach.go`). */
import type { Task } from "../../../machine/kernel/task";
import type { Flag } from "../cli/command";
import type { Context } from "../context";
import type { PodObject } from "../resource/pods-of";
import { runRemoteSession } from "./exec";

const RECORDED =
  "All commands and output from this session will be recorded in container logs, including credentials and " +
  "sensitive information passed through the command prompt.\n";

export const DETACH_FLAG: Flag = {
  name: "detach-keys",
  type: "string",
  default: "ctrl-p,ctrl-q",
  help: "Ignored in Kubarium, whose terminal sends whole lines.",
};

/** Attaches until the process exits, and returns its exit code. @throws Failure if the request is rejected */
export function* attachToContainer(context: Context, pod: PodObject, container: string): Task<number> {
  const { flags, io } = context;
  const isQuiet = flags.bool("quiet");
  const printNotice = (text: string): void => {
    if (!isQuiet) context.err(text);
  };
  const stdin = flags.bool("stdin");
  const { containers = [], initContainers = [], ephemeralContainers = [] } = pod.spec ?? {};
  const isTemporary = ephemeralContainers.some((c) => c.name === container);
  const found = [...containers, ...initContainers, ...ephemeralContainers].find((c) => c.name === container);
  // The container's `tty` setting overrides the flag.
  const hasTerminal = found?.tty === true;
  if (flags.bool("tty") && !hasTerminal)
    printNotice(`error: Unable to use a TTY - container ${container} did not allocate one\n`);
  const tty = hasTerminal && stdin && !io.input.piped;
  if (hasTerminal && stdin && !tty)
    printNotice("Unable to use a TTY - input is not a terminal or the right kind of file\n");
  printNotice(RECORDED);
  printNotice("If you don't see a command prompt, try pressing enter.\n");
  const code = yield* runRemoteSession(context, "attach", pod, { container, command: [], stdin, tty });
  if (isQuiet || !tty) return code;
  const { name = "", namespace = "" } = pod.metadata ?? {};
  const again = `'kubectl attach ${name} -c ${container} -n ${namespace} -i -t'`;
  context.out(
    isTemporary
      ? `Session ended, the ephemeral container will not be restarted but may be reattached using ${again} if it is ` +
          "still running\n"
      : `Session ended, resume using ${again} command\n`,
  );
  return code;
}
