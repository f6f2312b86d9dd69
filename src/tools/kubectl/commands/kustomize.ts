import type { Command } from "../cli/command";
import { fail } from "../cli/failure";
import { resolvePath } from "../config/paths";
import { kustomize } from "../kustomize/build";

/** Returns the output file name for a manifest, such as `apps_v1_deployment_web.yaml`. */
function fileOf(text: string): string {
  const parts = [
    /^ {2}namespace: (.+)$/m,
    /^apiVersion: (.+)$/m,
    /^kind: (.+)$/m,
    /^metadata:\n(?: .*\n)*? {2}name: (.+)$/m,
  ];
  return `${parts
    .flatMap((part) => part.exec(text)?.[1] ?? [])
    .join("_")
    .replaceAll("/", "_")
    .toLowerCase()}.yaml`;
}

export const kustomizeCommand: Command = {
  name: "kustomize",
  summary: "Prints the objects of a kustomization",
  usage: "kustomize DIR",
  examples: ["kubectl kustomize overlays/production"],
  flags: [
    {
      name: "output",
      short: "o",
      type: "string",
      help: "Output file, or a directory for one file per object.",
    },
    { name: "enable-helm", type: "bool", help: "Render helmCharts with Helm." },
    {
      name: "load-restrictor",
      type: "string",
      default: "LoadRestrictionsRootOnly",
      help: "LoadRestrictionsNone allows files outside the kustomization's root.",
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
    else if (io.files.list(resolvePath(io, file)) === undefined) io.files.write(resolvePath(io, file), text);
    else
      for (const one of text.split(/^---\n/m)) io.files.write(resolvePath(io, `${file}/${fileOf(one)}`), one);
    return 0;
  },
};
