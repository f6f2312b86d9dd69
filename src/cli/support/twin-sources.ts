/** Builds a twin from files, or from a cluster read with the user's kubectl. */
import path from "node:path";
import { UserError } from "../../shared/user-error";
import { nameOfTwin, type Guess, type Twin } from "../../shared/contracts/twin";
import "../../engine/lazy/whole";
import { classifyInput } from "../../engine/twin/classify-input";
import { formatReadProblem } from "../../engine/twin/reading/problem";
import { readDump, type DumpFile } from "../../engine/twin/reading/read-dump";
import { twinOf } from "../../engine/twin/read-twin";
import { filesAt } from "./dump-files";
import { listCluster } from "./list-cluster";

/** @throws a user-facing error if the files contain no cluster */
export async function fromFiles(paths: readonly string[]): Promise<Twin> {
  return read(
    filesAt(paths),
    nameOfTwin(paths.map((entryPath) => path.basename(path.resolve(entryPath)))),
    [],
  );
}

export async function fromContext(context: string): Promise<Twin> {
  const listed = await listCluster(context);
  if (!listed.ok) throw new UserError(listed.error);
  const { json, forbidden } = listed.value;
  const guesses: Guess[] = forbidden.length === 0 ? [] : [{ key: "kindsForbidden", subjects: forbidden }];
  return read([{ path: "cluster.json", bytes: () => json }], context, guesses);
}

async function read(files: readonly DumpFile[], name: string, guesses: readonly Guess[]): Promise<Twin> {
  const dump = await readDump(files);
  if (classifyInput(dump.objects) === "manifests" && dump.problems.length > 0)
    throw new UserError(dump.problems.map(formatReadProblem).join("\n"));
  if (classifyInput(dump.objects) === "manifests")
    throw new UserError(
      `${name}: not a cluster dump, because it contains no nodes. To apply manifests, drop them on the page.`,
    );
  const twin = twinOf(dump, name);
  return { ...twin, guesses: [...guesses, ...twin.guesses] };
}
