/** `kubectl attach` (kubectl `pkg/cmd/attach/attach.go`). */
import type { Command } from "../cli/command";
import { fail } from "../cli/failure";
import { goList } from "../cli/quote";
import { completePods } from "../complete/objects";
import { DETACH_FLAG, attachToContainer } from "./attach-session";
import { SESSION_FLAGS, sessionTarget } from "./exec";

export const attach: Command = {
  name: "attach",
  group: "debug",
  summary: "Attaches to the main process of a running container",
  usage: "attach (POD | TYPE/NAME) -c CONTAINER",
  examples: ["kubectl attach web-1"],
  flags: [...SESSION_FLAGS, DETACH_FLAG],
  complete: completePods,
  *run(context) {
    const { args } = context;
    if (args.length === 0) throw fail("at least 1 argument is required for attach");
    if (args.length > 2) {
      const saw = `saw ${args.length}: ${goList(args)}`;
      throw fail(`expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) ${saw}`);
    }
    const { pod, container } = yield* sessionTarget(context, "attach");
    return yield* attachToContainer(context, pod, container);
  },
};
