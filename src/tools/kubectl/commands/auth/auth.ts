/** `kubectl auth` (kubectl `pkg/cmd/auth`). */
import type { Command } from "../../cli/command";
import { canI } from "./can-i";
import { reconcile } from "./reconcile";
import { whoami } from "./whoami";

export const auth: Command = {
  name: "auth",
  group: "debug",
  summary: "Inspects your identity and permissions",
  usage: "auth",
  helpToStderr: true,
  commands: [canI, reconcile, whoami],
};
