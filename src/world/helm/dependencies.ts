/** `helm dependency` fetches the charts in `Chart.yaml` into `charts/`. `helm package` builds an archive. */
import type { Task } from "../kit/kernel";
import { fail, resolvePath, toYaml, type Command, type Context, type Flag } from "../kit/kubectl";
import { recordsIn } from "../kit/shared";
import { pack } from "./archives";
import { chartFolder, loadChart, nameOf } from "./chart";
import { textOf } from "./functions/text";
import { inRange } from "./functions/versions";
import { printRows } from "./report";
import { archiveOf, fromAddress, versionsOf } from "./repositories";

function wantedBy({ io }: Context, path: string) {
  return recordsIn(loadChart(io, path).metadata["dependencies"]).map((one) => ({
    name: textOf(one["name"] ?? ""),
    version: textOf(one["version"] ?? ""),
    repository: textOf(one["repository"] ?? ""),
  }));
}

/** Fetches the dependencies of the chart in a directory. */
export function* fetchDependencies(context: Context, path: string): Task {
  const { io } = context;
  const folder = resolvePath(io, path);
  const wanted = wantedBy(context, path).filter(({ repository }) => repository !== "");
  if (wanted.length === 0) return;
  context.out(`Saving ${wanted.length} charts\n`);
  const dependencies = [];
  for (const { name, version, repository } of wanted) {
    let source = resolvePath({ ...io, cwd: folder }, repository.replace("file://", ""));
    if (!repository.startsWith("file://")) {
      context.out(`Downloading ${name} from repo ${repository}\n`);
      const chart = yield* fromAddress(io, repository, name);
      const fitting = versionsOf(io, chart).find((one) => inRange(version || "*", one) === true) ?? version;
      source = chartFolder(io, (yield* archiveOf(io, chart, fitting)) ?? chart, fitting);
    }
    for (const old of io.files.list(`${folder}/charts`) ?? [])
      if (old.startsWith(name) && /^-v?\d.*\.tgz$/.test(old.slice(name.length)))
        io.files.remove(`${folder}/charts/${old}`);
    pack(io, source, `${folder}/charts`);
    dependencies.push({ name, repository, version: loadChart(io, source).metadata["version"] });
  }
  const lock = loadChart(io, path).metadata["apiVersion"] === "v1" ? "requirements.lock" : "Chart.lock";
  io.files.write(`${folder}/${lock}`, toYaml({ dependencies }));
  context.out("Deleting outdated charts\n");
}

const fetching = (name: string, aliases: readonly string[]): Command => ({
  name,
  aliases,
  summary: "Fetches the charts that a chart depends on",
  usage: `dependency ${name} CHART`,
  flags: [{ name: "skip-refresh", type: "bool", help: "Makes no difference here." }],
  *run(context) {
    yield* fetchDependencies(context, context.args[0] ?? ".");
    return 0;
  },
});

export const dependency: Command = {
  name: "dependency",
  aliases: ["dep", "dependencies"],
  summary: "Lists and fetches the charts that a chart depends on",
  usage: "dependency",
  commands: [
    fetching("build", []),
    {
      name: "list",
      aliases: ["ls"],
      summary: "Says which of them are there",
      usage: "dependency list CHART",
      *run(context) {
        const [path = "."] = context.args;
        const there = new Set(loadChart(context.io, path).charts.map(nameOf));
        const rows = wantedBy(context, path).map((one) => ({
          ...one,
          status: there.has(one.name) ? "ok" : "missing",
        }));
        printRows(context, rows, ["name", "version", "repository", "status"]);
        return 0;
      },
    },
    fetching("update", ["up"]),
  ],
};

export const packaging: Command = {
  name: "package",
  summary: "Packs a chart into an archive",
  usage: "package [CHART_PATH] [...]",
  flags: [
    { name: "destination", short: "d", type: "string", default: ".", help: "Folder to write it to." },
    { name: "version", type: "string", help: "Version that the archive is given." },
    { name: "app-version", type: "string", help: "Version of what the chart runs." },
    { name: "sign", type: "bool", help: "Is not simulated." },
    ...["key", "keyring"].map((name): Flag => ({ name, type: "string", help: "For --sign." })),
    {
      name: "dependency-update",
      short: "u",
      type: "bool",
      help: "First fetch the charts that it depends on.",
    },
  ],
  *run(context) {
    const { args, io, flags } = context;
    if (flags.bool("sign")) throw fail("signing charts is not simulated: here are no keys of GnuPG");
    if (args.length === 0) throw fail("need at least one argument, the path to the chart");
    for (const chart of args) {
      if (flags.bool("dependency-update")) yield* fetchDependencies(context, chart);
      const into = resolvePath(io, flags.string("destination"));
      const path = pack(io, resolvePath(io, chart), into, {
        version: flags.string("version"),
        appVersion: flags.string("app-version"),
      });
      context.out(`Successfully packaged chart and saved it to: ${path}\n`);
    }
    return 0;
  },
};
