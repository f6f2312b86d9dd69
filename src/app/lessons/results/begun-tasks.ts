/** Finds the tasks that a student has worked on. Each test runs all tasks, so only the files can show that. */
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { solutionOf, type Lab } from "../format/lab";

type Files = readonly ManifestFile[];

/** Without comments and blank lines, since a starter file's comments depend on the student's language. */
const contentOf = ({ text }: ManifestFile): string =>
  text
    .split("\n")
    .filter((line) => !/^\s*(?:#|$)/.test(line))
    .join("\n");

/** Without indentation and the dashes of lists and documents. */
const linesOf = (files: Files): ReadonlySet<string> =>
  new Set(files.flatMap((file) => contentOf(file).match(/[^\s-](?:.*\S)?/g) ?? []));

const without = (lines: ReadonlySet<string>, others: ReadonlySet<string>): readonly string[] =>
  [...lines].filter((line) => !others.has(line));

const keyOf = (line: string): string => line.replace(/:.*/, "");

const hasFile = (files: Files, { name }: ManifestFile): boolean => files.some((file) => file.name === name);

/** True if `files` have a line that the step from `before` to `after` adds, or a field that it adds or changes. */
function hasPartOf(files: Files, before: Files, after: Files): boolean {
  const [old, solved] = [linesOf(before), linesOf(after)];
  const added = without(solved, old);
  const replacedKeys = new Set(without(old, solved).map(keyOf));
  const oldKeys = new Set([...old].map(keyOf));
  const keys = new Set(added.map(keyOf).filter((key) => !oldKeys.has(key) || replacedKeys.has(key)));
  // Without a solution that adds anything, any edit may be meant for the task.
  if (added.length === 0) return files.length > 0;
  return without(linesOf(files), old).some((line) => added.includes(line) || keys.has(keyOf(line)));
}

/**
 * A task is begun if the student has edited a file that no earlier task's solution has, or has written a part of its
 * solution. Edits that fit no task count for the first.
 * @returns the ids
 */
export function begunTasks(lab: Lab, files: Files): readonly string[] {
  const { starterFiles, tasks } = lab;
  const provided = new Set(["", ...starterFiles.map(contentOf)]);
  const edited = files.filter((file) => !provided.has(contentOf(file)));
  const begun = tasks.filter(({ id, solution }, i) => {
    const earlier = tasks.slice(0, i).flatMap((task) => task.solution);
    if (edited.some((file) => hasFile(solution, file) && !hasFile(earlier, file))) return true;
    // A task with a starter file of its own is not written in that of another task.
    const hasStarter = solution.some((file) => hasFile(starterFiles, file));
    const own = edited.filter(
      (file) => !hasStarter || hasFile(solution, file) || !hasFile(starterFiles, file),
    );
    return hasPartOf(own, i === 0 ? starterFiles : solutionOf(lab, tasks[i - 1]?.id), solutionOf(lab, id));
  });
  return (begun.length === 0 && edited.length > 0 ? tasks.slice(0, 1) : begun).map(({ id }) => id);
}
