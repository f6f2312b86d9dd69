/** Chart archives: `helm package shop` creates an installable `shop-0.1.0.tgz`. */
import { fail, resolvePath } from "../kit/kubectl";
import { longHash, readTar, writeTar } from "../kit/shared";
import type { ProgramIo } from "../kit/shell";
import { textOf } from "./functions/text";
import { ignoredBy, type IsIgnored } from "./ignored-files";
import { readValues } from "./values";

/** The start of virtual time (2026), in Unix seconds. */
const TIME = 1_767_225_600;
const UNPACKED = "~/.cache/helm/unpacked";

/** As much of a machine as reading a chart needs. */
export interface ChartDisk extends Pick<ProgramIo, "cwd" | "env"> {
  readonly files: Pick<ProgramIo["files"], "read" | "list" | "write">;
}

/** Lists the paths of the files below a folder. It does not enter an ignored directory. */
export function filesBelow(
  io: ChartDisk,
  folder: string,
  isIgnored?: IsIgnored,
  within = "",
): readonly string[] {
  return (io.files.list(`${folder}/${within}`.slice(0, -1)) ?? [])
    .map((name) => within + name)
    .filter((path) => isIgnored?.(path) !== true)
    .flatMap((path) => (path.endsWith("/") ? filesBelow(io, folder, isIgnored, path) : [path]));
}

/** Lists a chart's files, excluding those matched by `.helmignore`. */
export const filesOf = (io: ChartDisk, folder: string): readonly string[] =>
  filesBelow(io, folder, ignoredBy(io.files.read(`${folder}/.helmignore`) ?? ""));

/** Writes a chart's archive into a folder. @returns its path */
export function pack(
  io: ProgramIo,
  folder: string,
  into: string,
  given: { version?: string; appVersion?: string } = {},
): string {
  const files = filesOf(io, folder);
  const text = files.includes("Chart.yaml") ? io.files.read(`${folder}/Chart.yaml`) : undefined;
  if (text === undefined) throw fail("Chart.yaml file is missing");
  const metadata = readValues(text, "Chart.yaml");
  const name = textOf(metadata["name"] ?? "");
  const version = given.version || textOf(metadata["version"] ?? "");
  if (name === "" || version === "")
    throw fail(`validation: chart.metadata.${name === "" ? "name" : "version"} is required`);
  const entries = files.map((file) => ({
    name: `${name}/${file}`,
    kind: "file" as const,
    mode: 0o644,
    uid: 0,
    gid: 0,
    time: TIME,
    text:
      file === "Chart.yaml"
        ? text
            .replace(/^version:.*$/m, `version: ${version}`)
            .replace(/^appVersion:.*$/m, (line) =>
              given.appVersion ? `appVersion: "${given.appVersion}"` : line,
            )
        : (io.files.read(`${folder}/${file}`) ?? ""),
  }));
  const path = `${into === "/" ? "" : into}/${name}-${version}.tgz`;
  io.files.write(path, writeTar(entries));
  return path;
}

/** Extracts an archive. @returns the chart's directory, or undefined if the archive is not a chart */
export function unpacked(io: ChartDisk, path: string): string | undefined {
  const entries = readTar(io.files.read(path) ?? "") ?? [];
  const chart = entries.find(({ name }) => /^[^/]+\/Chart\.yaml$/.test(name))?.name.replace(/\/.*$/, "");
  if (chart === undefined) return undefined;
  // Key the directory by content, so that files from different archives never mix.
  const to = resolvePath(io, `${UNPACKED}/${longHash(io.files.read(path) ?? "", 2)}`);
  for (const { kind, name, text } of entries) if (kind === "file") io.files.write(`${to}/${name}`, text);
  return `${to}/${chart}`;
}
