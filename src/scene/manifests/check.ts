/** Tells what `kubectl apply` would say of a folder, without a request and without a change to the cluster. */
import type { Cluster } from "../../cluster/cluster";
import type {
  ManifestFile,
  ManifestObject,
  ManifestProblem,
  ManifestReport,
  ToolInput,
} from "../../shared/contracts/manifests";
import { baseName } from "../../shared/text/path";
import { EXTENSIONS } from "../../tools/kubectl/resource/files";
import { storedAt } from "../objects/stored";
import type { Source } from "./source/read-source";
import { FolderCheck } from "./validation/folder-check";
import { cachedSource } from "./validation/source-cache";
import { folderTools } from "./validation/tool-inputs";

const FILE_PROBLEMS_MAX = 100;
const PROBLEMS_MAX = 1000;

/** Drops warnings before errors, and keeps the order. */
function capped(problems: readonly ManifestProblem[], max: number): readonly ManifestProblem[] {
  if (problems.length <= max) return problems;
  const rank = ({ severity }: ManifestProblem): number => Number(severity === "warning");
  const kept = new Set(problems.toSorted((a, b) => rank(a) - rank(b)).slice(0, max));
  return problems.filter((problem) => kept.has(problem));
}

function checkFile(check: FolderCheck, file: string, source: Source): Omit<ManifestReport, "toolInputs"> {
  const problems = [...source.problems];
  const objects: ManifestObject[] = [];
  // A repeated key is a mistake of its own, and explains no other.
  const syntaxAt = new Map(
    problems.flatMap(({ line, fault }, index) =>
      fault.type === "duplicate-key" ? [] : [[line, index] as const],
    ),
  );
  // An alias repeats its anchor's faults, and one mistake may break several rules.
  const taken = new Set<string>();
  for (const located of source.objects) {
    const { object, findings } = check.check(file, located);
    objects.push(object);
    for (const { path, part, reason, isWarning } of findings) {
      const range = located.locate(path, part);
      const key = `${range.line}:${range.column} ${JSON.stringify(reason)}`;
      const index = syntaxAt.get(range.line) ?? -1;
      const cause = problems[index];
      // The syntax problem stands for this one, so it must not be less severe.
      if (cause !== undefined && !isWarning) problems[index] = { ...cause, severity: "error" };
      if (cause !== undefined || taken.has(key)) continue;
      taken.add(key);
      const severity = isWarning ? "warning" : "error";
      problems.push({ ...range, file, severity, fault: { stage: "validation", ...reason } });
    }
  }
  problems.sort((a, b) => a.line - b.line || a.column - b.column);
  return { objects, problems: capped(problems, FILE_PROBLEMS_MAX) };
}

/** kubectl skips a folder's other files. A single file is named on the command line, and needs no extension. */
export const isManifest = (name: string, isOnlyFile: boolean): boolean =>
  EXTENSIONS.some((extension) => name.endsWith(extension)) || (isOnlyFile && !baseName(name).includes("."));

/**
 * @param isUpdate the files hold stored objects that are being edited
 * @param at a past time, with whose objects the files are compared
 */
export function checkManifests(
  cluster: Cluster,
  files: readonly ManifestFile[],
  isUpdate = false,
  at?: number,
): ManifestReport {
  const tools = folderTools(files);
  const toolInputs: ToolInput[] = [];
  const sources: (readonly [file: string, source: Source])[] = [];
  for (const file of files) {
    const ofFolder = tools.toolOf(file.name);
    const isRead = ofFolder === undefined && (isUpdate || isManifest(file.name, files.length === 1));
    const source = isRead ? cachedSource(file) : undefined;
    const tool = ofFolder ?? source?.tool;
    if (tool !== undefined) toolInputs.push({ file: file.name, tool });
    else if (source !== undefined) sources.push([file.name, source]);
  }
  const check = new FolderCheck(
    cluster,
    sources.flatMap(([, { objects }]) => objects),
    { tools, isUpdate, past: at === undefined ? undefined : storedAt(cluster, at) },
  );
  const reports = sources.map(([file, source]) => checkFile(check, file, source));
  return {
    problems: capped(
      reports.flatMap(({ problems }) => problems),
      PROBLEMS_MAX,
    ),
    objects: reports.flatMap(({ objects }) => objects),
    toolInputs,
  };
}
