/** Places the rejections of an apply, and the cluster's problems, at the lines of a folder. */
import type { Problem } from "../../../../scene/model/problems";
import type { RejectedObject, UnsentManifest } from "../../../../shared/contracts/apply";
import type { ManifestFile, ManifestObject } from "../../../../shared/contracts/manifests";
import { compareText } from "../../../../shared/text/compare";
import { clusterProblemText, rejectionText } from "../../../i18n/files";
import { keyOf, lineOfField, type Named } from "../../core/files/object-lines";
import { reportedProblems, type EditorProblem } from "../../core/manifest-editor/editor-problem";
import type { CheckedFiles } from "../../core/manifest-editor/use-report";
import { knownHistory } from "../../core/session/session-history";
import { send } from "../../core/session/session-transport";

interface Applied {
  readonly manifests: readonly ManifestFile[];
  readonly rejected: readonly RejectedObject[];
}

/** The folder's files as they were when an object was last applied; undefined if it never was. */
export type SentFiles = (object: Named) => readonly ManifestFile[] | undefined;

export interface ClusterInput {
  readonly problems: readonly Problem[];
  readonly applied: Applied | undefined;
  readonly sent: SentFiles;
  /** The result of `storedForRejections`. */
  readonly stored: readonly Named[];
}

const NONE: readonly never[] = [];

const linesOf = ({ text }: ManifestFile): readonly string[] =>
  text
    .replace(/^\uFEFF/, "")
    .split("\n")
    .map((line) => line.trimEnd());

function objectLines(
  { file, firstLine, lastLine }: ManifestObject,
  files: readonly ManifestFile[],
): readonly string[] {
  const lines = files
    .filter(({ name }) => name === file)
    .flatMap(linesOf)
    .slice(firstLine - 1, lastLine);
  return lines.slice(0, lines.findLastIndex((line) => line !== "") + 1);
}

const hasContent = (line: string): boolean => /^\s*[^\s#]/.test(line);

/** True if the lines contain a whole object, rather than a longer one of which it is a part. */
function containsObject(lines: readonly string[], object: readonly string[]): boolean {
  const [first = ""] = object;
  // Not 0 for an item of a List, which starts at its dash.
  const keyIndent = first.search(/[^\s-]/);
  const isInBraces = first[keyIndent] === "{";
  const isOutside = (line: string | undefined): boolean =>
    line === undefined || /^(?:---|\.\.\.)/.test(line) || line.search(/\S/) < keyIndent;
  const isWholeAt = (start: number): boolean =>
    (keyIndent > 0 || isOutside(lines.slice(0, start).findLast(hasContent))) &&
    isOutside(lines.slice(start + object.length).find(hasContent));
  return lines.some(
    (_, start) =>
      object.every((line, index) => lines[start + index] === line) && (isInBraces || isWholeAt(start)),
  );
}

function rejectedField(rejected: RejectedObject): string {
  if ("fault" in rejected) return rejected.fault.type === "unknown-kind" ? "kind" : "";
  const { refusal } = rejected;
  if (refusal?.type === "missing")
    return refusal.kind.toLowerCase() === "namespace" ? "metadata.namespace" : "";
  return refusal && "field" in refusal ? refusal.field : "";
}

const missingOf = (rejected: RejectedObject): Omit<Named, "namespace"> | undefined =>
  "refusal" in rejected && rejected.refusal?.type === "missing" ? rejected.refusal : undefined;

/** Queries the cluster's objects, if a rejection waits for one. */
export const storedForRejections = async (
  applied: Applied | undefined,
  at?: number,
): Promise<readonly Named[]> =>
  applied?.rejected.some((one) => one.isEarly ?? missingOf(one)) ? send({ t: "object-summaries", at }) : NONE;

/**
 * Any line that names the folder writes its files to the workstation, even `cat`, so later writes are ignored.
 * @param entries the response to `applied-entries`
 */
export function sentFiles(folderId: string, entries: Readonly<Record<string, number>>): SentFiles {
  return (object) => {
    const entry = entries[keyOf(object)];
    if (entry === undefined) return undefined;
    const written = knownHistory()
      .slice(0, entry + 1)
      .flatMap(({ command }) => (command.type === "shell" ? (command.folders ?? []) : []))
      .flatMap((update) => (update.id === folderId ? update.written : []));
    return [...new Map(written.map((file) => [file.name, file])).values()];
  };
}

function isSolved(rejected: RejectedObject, object: Named, stored: readonly Named[]): boolean {
  if (rejected.isEarly) return stored.some((one) => keyOf(one) === keyOf(object));
  const missing = missingOf(rejected);
  return stored.some(
    ({ kind, namespace, name }) =>
      kind === missing?.kind && name === missing.name && ["", rejected.namespace].includes(namespace),
  );
}

/** A problem or a rejection names only an object, which several files may hold. */
function objectFinder(
  all: readonly ManifestObject[],
  rejected: readonly RejectedObject[],
): (named: Named | RejectedObject) => ManifestObject | undefined {
  // kubectl reads the files in the order of their names, and the last outcome counts.
  const byKey = Map.groupBy(
    all.toSorted((a, b) => compareText(a.file, b.file)),
    keyOf,
  );
  const namesakes = (named: Named): readonly ManifestObject[] =>
    byKey.get(keyOf(named)) ?? byKey.get(keyOf({ ...named, namespace: "default" })) ?? [];
  const unsentOf = ({ file: path, fault, ...named }: Named & UnsentManifest): ManifestObject | undefined => {
    const fitting = namesakes(named).filter(
      ({ apiVersion }) => fault.type !== "unknown-kind" || apiVersion === fault.apiVersion,
    );
    // Of `a.yaml` and `old/a.yaml`, the longer name decides. A kustomization's output has no file.
    const inFile = fitting.filter(({ file }) => `/${path}`.endsWith(`/${file}`));
    return inFile.toSorted((a, b) => a.file.length - b.file.length).at(-1) ?? fitting.at(-1);
  };
  const unsent = new Set(rejected.flatMap((one) => ("fault" in one ? unsentOf(one) : [])));
  return (named) =>
    "fault" in named
      ? unsentOf(named)
      : (namesakes(named).findLast((one) => !unsent.has(one)) ?? namesakes(named).at(-1));
}

/** All three stages of problems, ordered by file and line. */
export function folderProblems(
  { files, report }: CheckedFiles,
  { problems, applied, sent, stored }: ClusterInput,
  isEnglish = false,
): readonly EditorProblem[] {
  const keys = new Set(report.objects.map(keyOf));
  const find = objectFinder(report.objects, applied?.rejected ?? []);
  const at = (object: ManifestObject, field: string): Pick<EditorProblem, "file" | "line"> => ({
    file: object.file,
    line: lineOfField(object, field),
  });
  const hasError = ({ file, firstLine, lastLine }: ManifestObject): boolean =>
    report.problems.some(
      (one) => one.severity === "error" && one.file === file && one.line >= firstLine && one.line <= lastLine,
    );
  const isAsIn = (others: readonly ManifestFile[], object: ManifestObject): boolean => {
    const lines = objectLines(object, files);
    return others.some((file) => containsObject(linesOf(file), lines));
  };
  const standing = (applied?.rejected ?? []).flatMap((rejected) => {
    const object = find(rejected);
    return object && isAsIn(applied?.manifests ?? [], object) && !isSolved(rejected, object, stored)
      ? [{ rejected, object }]
      : [];
  });
  const differsFromCluster = (object: ManifestObject): boolean => {
    const known = sent(object) ?? applied?.manifests ?? [];
    return (known.length > 0 && !isAsIn(known, object)) || standing.some((one) => one.object === object);
  };
  const rejections = standing.flatMap(({ rejected, object }): EditorProblem[] => {
    // Validation has already named the mistake.
    if (hasError(object)) return [];
    return [
      {
        ...at(object, rejectedField(rejected)),
        severity: rejected.isEarly ? "warning" : "error",
        origin: "cluster",
        message: rejectionText(rejected, isEnglish),
      },
    ];
  });
  const failures = problems.flatMap((problem): EditorProblem[] => {
    const check = [problem.check, problem.observedAt].find((one) => one && keys.has(keyOf(one)));
    const object = check && find(check);
    if (!object) return [];
    return [
      {
        ...at(object, check.field),
        severity: "warning",
        origin: problem.isOfOldRevision || differsFromCluster(object) ? "earlier" : "cluster",
        message: clusterProblemText(problem, isEnglish),
        failsInCluster: problem.severity === "error",
      },
    ];
  });
  const order = new Map(files.map(({ name }, index) => [name, index]));
  return [...reportedProblems(report, isEnglish), ...rejections, ...failures].toSorted(
    (a, b) => (order.get(a.file) ?? 0) - (order.get(b.file) ?? 0) || a.line - b.line,
  );
}
