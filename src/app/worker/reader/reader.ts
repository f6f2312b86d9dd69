/** Reads a dump in a separate worker, so the stage and its cluster keep running. */
import "../../../engine/lazy/parts/images";
import "../../../engine/lazy/parts/kinds";
import { classifyInput } from "../../../engine/twin/classify-input";
import { twinOf } from "../../../engine/twin/read-twin";
import { formatReadProblem } from "../../../engine/twin/reading/problem";
import { readDump, type DumpFile } from "../../../engine/twin/reading/read-dump";
import type { FromReader, ToReader } from "../protocol/dump-reader";

const post = (message: FromReader): void => self.postMessage(message);

async function read({ name, files }: ToReader): Promise<FromReader> {
  const inputs = files.map(({ path, file }): DumpFile => ({
    path,
    bytes: async () => new Uint8Array(await file.arrayBuffer()),
  }));
  const dump = await readDump(inputs, (done, of) => post({ t: "progress", done, of }));
  // A single file may still be valid in another format.
  if (files.length > 1 && dump.objects.length === 0 && dump.problems.length > 0)
    throw new Error(dump.problems.map(formatReadProblem).join("\n"));
  const verdict = classifyInput(dump.objects);
  return verdict === "manifests"
    ? { t: "read", verdict }
    : { t: "read", verdict, session: JSON.stringify(twinOf(dump, name)) };
}

self.onmessage = ({ data }: MessageEvent<ToReader>) => {
  read(data).then(post, (error: unknown) =>
    post({ t: "failed", error: error instanceof Error ? error.message : String(error) }),
  );
};
