/** Chart repositories that a disk knows, and the charts that come from there. */
import { isRecord, recordsIn } from "../../shared/record";
import type { Task } from "../kernel/task";
import type { Command, Flag } from "../kubectl/cli/command";
import { fail } from "../kubectl/cli/failure";
import { resolvePath } from "../kubectl/config/paths";
import type { Context } from "../kubectl/context";
import { toYaml } from "../kubectl/print/yaml";
import type { ProgramIo } from "../userland/io";
import { baseName } from "../../shared/path";
import { filesOf, pack, unpacked } from "./archives";
import { OUTPUT_FLAG, SOURCE_FLAGS } from "./flags";
import { textOf } from "./functions/text";
import { HUB } from "./hub";
import { fromRegistry, isInLocalRegistry } from "./registry";
import { inRange } from "./functions/versions";
import { printRows } from "./report";
import { newChart } from "./scaffold";
import { overlay, readValues, type Values } from "./values";

export const CACHE = "~/.cache/helm/repository";
export const ADDRESSES = "~/.config/helm/repositories.yaml";
/** By this name a repository is kept that only `--repo` names. */
const UNNAMED = "repo";

const OWN =
  "\nThis chart is Kubarium's own and smaller than the one of its name: `helm show values` lists all its values.\n";

/** What charts of repositories have beyond a new one, at the end of their Service's port. */
const NODE_PORT = `      {{- with (.Values.service.nodePorts | default dict).http }}
      nodePort: {{ . }}
      {{- end }}
  selector:`;

/** After this the manifest has definitions of kinds: the chart's of this name, which are made before all else. */
const KINDS_OF = /\n---\n# crds of (\S+)\n---\n/;

const indexAt = (io: ProgramIo, name: string): string => resolvePath(io, `${CACHE}/${name}-index.yaml`);

function addresses(io: ProgramIo): readonly Values[] {
  const text = io.files.read(resolvePath(io, ADDRESSES)) ?? "";
  return recordsIn(readValues(text, ADDRESSES)["repositories"]);
}

function keep(io: ProgramIo, repositories: readonly Values[]): void {
  io.files.write(resolvePath(io, ADDRESSES), toYaml({ apiVersion: "", generated: null, repositories }));
}

/** The index of a repository, and after it the manifest of charts that have no values. */
function* fetchIndex(io: ProgramIo, name: string, url: string): Task<void> {
  const address = `${url.replace(/\/$/, "")}/index.yaml`;
  const answer = yield* io.download(address);
  if ("status" in answer && answer.status === "200 OK") {
    io.files.write(indexAt(io, name), answer.body);
    return;
  }
  const why =
    "problem" in answer
      ? `Get "${address}": ${answer.problem}`
      : `failed to fetch ${address} : ${answer.status}`;
  throw fail(
    `looks like "${url}" is not a valid chart repository or cannot be reached: ${why}\n` +
      "The simulated world has those that `helm search hub --list-repo-url` shows. Your own Helm has all, and works\n" +
      "with this cluster: click the plug in the top bar, and paste the line that it shows into your own shell",
  );
}

/** All versions of all charts of a repository, the newest first; undefined: nobody has added it. */
function chartsOf(io: ProgramIo, name: string): readonly Values[] | undefined {
  const [index] = io.files.read(indexAt(io, name))?.split("\n---\n") ?? [];
  if (index === undefined) return undefined;
  const { entries } = readValues(index, "index.yaml");
  return isRecord(entries) ? Object.values(entries).flatMap(recordsIn) : [];
}

/** The argument that finds the chart: another one where `--repo` says whose it is. */
export function* located(context: Context, argument: string): Task<string> {
  if (isInLocalRegistry(argument))
    return yield* fromRegistry(context.io, argument, context.flags.string("version"));
  const [, registry, name] = /^oci:\/\/(.+)\/([^/]+)$/.exec(argument) ?? [];
  if (registry !== undefined) return yield* fromAddress(context.io, `oci://${registry}`, name ?? "");
  const url = context.flags.string("repo");
  return url === "" ? argument : yield* fromAddress(context.io, url, argument);
}

/** The argument that finds a chart of the repository at an address, or of one that was added: `@name`. */
export function* fromAddress(io: ProgramIo, url: string, name: string): Task<string> {
  if (url.startsWith("@")) return `${url.slice(1)}/${name}`;
  yield* fetchIndex(io, UNNAMED, url.replace(/^oci:/, "https:"));
  return `${UNNAMED}/${name}`;
}

/** The versions that a repository has of `REPOSITORY/NAME`, the newest first. */
export function versionsOf(io: ProgramIo, argument: string): readonly string[] {
  const [repository = "", name] = argument.split("/");
  return (chartsOf(io, repository) ?? [])
    .filter((one) => one["name"] === name)
    .map((one) => textOf(one["version"]));
}

const usualPort = ({ service }: Values): string =>
  textOf((isRecord(service) ? service["port"] : undefined) ?? 80);

/** Puts a chart of a repository on the disk. @returns its folder */
export function unpack(io: ProgramIo, argument: string, version: string, into = CACHE): string {
  const [repository = "", name = ""] = argument.split("/");
  const charts = chartsOf(io, repository);
  if (charts === undefined) throw fail(`repo ${repository} not found`);
  const found = charts.filter((one) => one["name"] === name);
  const chart =
    found.find((one) => version === "" || inRange(version, textOf(one["version"])) === true) ??
    inVersion(found, version);
  if (chart === undefined)
    throw fail(
      `chart "${name}" matching ${version} not found in ${repository} index. ` +
        "(try 'helm repo update'): no chart name found",
    );
  const { values, defaults = {}, ...metadata } = chart;
  const folder = resolvePath(io, `${into}/${name}`);
  const write = (file: string, text: string): void => io.files.write(`${folder}/${file}`, text);
  if (isRecord(values))
    for (const file of newChart(name)) {
      if (file.name === "values.yaml")
        write(file.name, toYaml(overlay(readValues(file.text, file.name), values)));
      else if (file.name.endsWith("/service.yaml"))
        write(file.name, file.text.replace("  selector:", NODE_PORT));
      // Its program listens where it does, whatever port its Service gets.
      else if (file.name.endsWith("/deployment.yaml"))
        write(
          file.name,
          file.text.replace("{{ .Values.service.port }}", () => usualPort(values)),
        );
      else write(file.name, file.name.endsWith("NOTES.txt") ? file.text + OWN : file.text);
    }
  else {
    const [manifest = "", owner, kinds = ""] = io.files.read(indexAt(io, repository))?.split(KINDS_OF) ?? [];
    write("templates/all.yaml", inAnyNamespace(manifest.split("\n---\n").slice(1)));
    if (owner === name) write("crds/all.yaml", kinds);
    write("templates/NOTES.txt", OWN);
    write("values.yaml", toYaml(defaults));
  }
  write("README.md", `# ${name}\n\n${textOf(metadata["description"])}\n${OWN}`);
  write("Chart.yaml", toYaml({ apiVersion: "v2", ...metadata }));
  return folder;
}

/**
 * One manifest stands for all versions of its chart, as it does at GitHub's addresses. A chart with values also stands
 * for the versions before it, which tutorials name.
 */
function inVersion(charts: readonly Values[], version: string): Values | undefined {
  const chart = charts.findLast(
    (one) => !isRecord(one["values"]) || inRange(`>${version}`, textOf(one["version"])) === true,
  );
  return chart === undefined || !/^v?\d+\.\d+\.\d+$/.test(version) ? undefined : { ...chart, version };
}

/** Kinds whose objects lie in no namespace, of those that charts have. */
const CLUSTER_WIDE = /^kind: (?:Cluster|CustomResourceDefinition|IngressClass|\w+WebhookConfiguration)/m;

/** A manifest brings its own namespace along, or leaves it to kubectl; a release is told one. */
function inAnyNamespace(objects: readonly string[]): string {
  const its = objects.find((text) => /^kind: Namespace$/m.test(text));
  const name = /^ {2}name: (\S+)$/m.exec(its ?? "")?.[1];
  return objects
    .filter((text) => text !== its)
    .map((text) =>
      CLUSTER_WIDE.test(text) || /^ {2}namespace: /m.test(text)
        ? text
        : text.replace(/^metadata:$/m, "metadata:\n  namespace: {{ $.Release.Namespace }}"),
    )
    .join("\n---\n")
    .replaceAll(`namespace: ${name}`, "namespace: {{ $.Release.Namespace }}");
}

const add: Command = {
  name: "add",
  summary: "Adds a repository of charts",
  usage: "add [NAME] [URL]",
  flags: [{ name: "force-update", type: "bool", help: "Also where there is one of this name." }],
  *run(context) {
    const { args, io, flags } = context;
    const [name = "", url = ""] = args;
    if (args.length !== 2)
      throw fail('"helm repo add" requires 2 arguments\n\nUsage:  helm repo add [NAME] [URL] [flags]');
    const others = addresses(io).filter((one) => one["name"] !== name);
    const last = addresses(io).find((one) => one["name"] === name);
    if (last !== undefined && last["url"] !== url && !flags.bool("force-update"))
      throw fail(`repository name (${name}) already exists, please specify a different name`);
    yield* fetchIndex(io, name, url);
    keep(io, [...others, { name, url }]);
    context.out(
      last === undefined
        ? `"${name}" has been added to your repositories\n`
        : `"${name}" already exists with the same configuration, skipping\n`,
    );
    return 0;
  },
};

const update: Command = {
  name: "update",
  aliases: ["up"],
  summary: "Asks the repositories for newer charts",
  usage: "update",
  *run(context) {
    const { io } = context;
    const all = addresses(io);
    if (all.length === 0) throw fail("no repositories found. You must add one before updating");
    context.out("Hang tight while we grab the latest from your chart repositories...\n");
    for (const { name, url } of all) {
      yield* fetchIndex(io, textOf(name), textOf(url));
      context.out(`...Successfully got an update from the "${textOf(name)}" chart repository\n`);
    }
    context.out("Update Complete. ⎈Happy Helming!⎈\n");
    return 0;
  },
};

const list: Command = {
  name: "list",
  aliases: ["ls"],
  summary: "Lists the repositories",
  usage: "list",
  flags: [OUTPUT_FLAG],
  // eslint-disable-next-line require-yield
  *run(context) {
    const all = addresses(context.io);
    if (all.length === 0) throw fail("no repositories to show");
    printRows(context, all, ["name", "url"]);
    return 0;
  },
};

const remove: Command = {
  name: "remove",
  aliases: ["rm"],
  summary: "Forgets a repository",
  usage: "remove [NAME]",
  // eslint-disable-next-line require-yield
  *run(context) {
    const { args, io } = context;
    for (const name of args) {
      const all = addresses(io);
      const others = all.filter((one) => one["name"] !== name);
      if (others.length === all.length) throw fail(`no repo named "${name}" found`);
      keep(io, others);
      io.files.remove(indexAt(io, name));
      context.out(`"${name}" has been removed from your repositories\n`);
    }
    return 0;
  },
};

const index: Command = {
  name: "index",
  summary: "Writes the index of the packed charts in a folder",
  usage: "index [DIR]",
  flags: [
    { name: "url", type: "string", help: "Where the folder is served." },
    { name: "merge", type: "string", help: "An index whose other charts stay in the new one." },
  ],
  *run({ args, io, flags }) {
    yield* [];
    if (args.length !== 1)
      throw fail('"helm repo index" requires 1 argument\n\nUsage:  helm repo index [DIR] [flags]');
    const folder = resolvePath(io, args[0] ?? "");
    const entries = new Map<string, readonly Values[]>();
    for (const file of (io.files.list(folder) ?? []).filter((name) => name.endsWith(".tgz"))) {
      const chart = unpacked(io, `${folder}/${file}`);
      if (chart === undefined) continue;
      const metadata = readValues(io.files.read(`${chart}/Chart.yaml`) ?? "", "Chart.yaml");
      const name = textOf(metadata["name"]);
      const urls = [flags.string("url").replace(/(.)\/?$/, "$1/") + file];
      entries.set(name, [{ ...metadata, urls }, ...(entries.get(name) ?? [])]);
    }
    const old = readValues(io.files.read(resolvePath(io, flags.string("merge"))) ?? "", "index.yaml")[
      "entries"
    ];
    for (const [name, versions] of Object.entries(isRecord(old) ? old : {})) {
      const fresh = entries.get(name) ?? [];
      const isNew = ({ version }: Values): boolean => fresh.some((one) => one["version"] === version);
      entries.set(name, [...fresh, ...recordsIn(versions).filter((one) => !isNew(one))]);
    }
    io.files.write(
      `${folder}/index.yaml`,
      toYaml({ apiVersion: "v1", entries: Object.fromEntries(entries) }),
    );
    return 0;
  },
};

export const repo: Command = {
  name: "repo",
  summary: "Adds, lists and removes repositories of charts",
  usage: "repo",
  commands: [add, index, list, remove, update],
};

const VERSIONS: Flag = { name: "versions", short: "l", type: "bool", help: "Not only the newest one." };

const ABOUT = ["chart_version", "app_version", "description"];

/** Those charts of a repository that have all words which are looked for; `all`: also older versions. */
function found({ args }: Context, of: string, charts: readonly Values[], all: boolean): readonly Values[] {
  return charts.flatMap(({ name, version, appVersion, description }, i) => {
    const full = `${of}/${textOf(name)}`;
    const words = `${full} ${textOf(description)}`.toLowerCase();
    const isFound =
      args.every((word) => words.includes(word.toLowerCase())) && (all || charts[i - 1]?.["name"] !== name);
    return isFound ? [{ name: full, chart_version: version, app_version: appVersion, description }] : [];
  });
}

function printFound(context: Context, rows: readonly Values[], columns: readonly string[]): number {
  if (rows.length === 0) context.out("No results found\n");
  else printRows(context, rows, columns);
  return 0;
}

export const search: Command = {
  name: "search",
  summary: "Looks for charts",
  usage: "search",
  commands: [
    {
      name: "hub",
      summary: "Looks in all repositories that there are",
      usage: "hub [KEYWORD]",
      flags: [{ name: "list-repo-url", type: "bool", help: "Also where each is to be had." }, OUTPUT_FLAG],
      *run(context) {
        const rows: Values[] = [];
        for (const [of, address] of Object.entries(HUB)) {
          yield* fetchIndex(context.io, UNNAMED, `https://${address}`);
          for (const { name, ...row } of found(context, of, chartsOf(context.io, UNNAMED) ?? [], false))
            rows.push({
              url: `https://artifacthub.io/packages/helm/${textOf(name)}`,
              ...row,
              repo_url: `https://${address}`,
            });
        }
        return printFound(context, rows, [
          "url",
          ...ABOUT,
          ...(context.flags.bool("list-repo-url") ? ["repo_url"] : []),
        ]);
      },
    },
    {
      name: "repo",
      summary: "Looks in the repositories that were added",
      usage: "repo [KEYWORD]",
      flags: [
        VERSIONS,
        OUTPUT_FLAG,
        { name: "version", type: "string", help: "Only versions in this range: ^1.2." },
        { name: "devel", type: "bool", help: "Also versions that are not released: here are none." },
      ],
      // eslint-disable-next-line require-yield
      *run(context) {
        const { io, flags } = context;
        if (addresses(io).length === 0) throw fail("no repositories configured");
        const isInRange = ({ version }: Values): boolean =>
          flags.string("version") === "" || inRange(flags.string("version"), textOf(version)) === true;
        const rows = addresses(io).flatMap(({ name }) =>
          found(
            context,
            textOf(name),
            (chartsOf(io, textOf(name)) ?? []).filter(isInRange),
            flags.bool("versions"),
          ),
        );
        return printFound(context, rows, ["name", ...ABOUT]);
      },
    },
  ],
};

export const pull: Command = {
  name: "pull",
  aliases: ["fetch"],
  summary: "Fetches a chart of a repository",
  usage: "pull [CHART]",
  flags: [
    { name: "untar", type: "bool", help: "As a folder, not packed." },
    { name: "destination", short: "d", type: "string", default: ".", help: "Where to." },
    { name: "untardir", type: "string", default: ".", help: "Where to in there, as a folder." },
    ...SOURCE_FLAGS,
  ],
  *run(context) {
    const { args, io, flags } = context;
    const cwd = resolvePath(io, flags.string("destination"));
    const into = resolvePath({ ...io, cwd }, flags.string("untardir"));
    for (const chart of args) {
      const from = yield* located(context, chart);
      const folder = from.endsWith(".tgz") ? unpacked(io, from) : undefined;
      if (folder !== undefined && flags.bool("untar"))
        for (const file of filesOf(io, folder))
          io.files.write(`${into}/${baseName(folder)}/${file}`, io.files.read(`${folder}/${file}`) ?? "");
      else if (folder !== undefined) pack(io, folder, cwd);
      else if (flags.bool("untar")) unpack(io, from, flags.string("version"), into);
      else pack(io, unpack(io, from, flags.string("version")), cwd);
    }
    return 0;
  },
};
