import type { Command } from "../cli/command";
import { fail } from "../cli/failure";
import { resolvePath } from "../config/paths";
import { kustomize } from "../kustomize/build";

export const kustomizeCommand: Command = {
  name: "kustomize",
  summary: "Prints the objects of a kustomization",
  usage: "kustomize DIR",
  examples: ["kubectl kustomize overlays/production"],
  flags: [
    { name: "output", short: "o", type: "string", help: "File to write them to." },
    { name: "enable-helm", type: "bool", help: "Have Helm make what helmCharts names." },
    {
      name: "load-restrictor",
      type: "string",
      default: "LoadRestrictionsRootOnly",
      help: "LoadRestrictionsNone: resources may lie anywhere.",
    },
  ],
  *run({ io, args, flags }) {
    if (args.length > 1) throw fail("specify one path to kustomization.yaml");
    const text = yield* kustomize(io, args[0] ?? ".", {
      helm: flags.bool("enable-helm"),
      anyFile: flags.string("load-restrictor") === "LoadRestrictionsNone",
    });
    const file = flags.string("output");
    if (file === "") io.out(text);
    else io.files.write(resolvePath(io, file), text);
    return 0;
  },
};
