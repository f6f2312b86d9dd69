/** Reads the controllers and the sample manifests of `kubarium test-controller`. */
import { statSync } from "node:fs";
import { MAX_SOURCE_BYTES } from "../../../shared/contracts/controller";
import { isRecord } from "../../../shared/data/record";
import { err, type Result } from "../../../shared/result";
import { UserError } from "../../../shared/user-error";
import { valuesIn } from "../../../kubernetes/api/text/manifest";
import { MAX_ENCODING_FACTOR, readText } from "../grading/read-text";
import { objectsIn, readManifests } from "../input/manifests";

/**
 * @returns the source, or the reason why this file fails all tests
 * @throws a user error if the file cannot be read
 */
export async function readSource(file: string): Promise<Result<string, string>> {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined) throw new UserError(`file not found: ${file}`);
  if (stats.isDirectory()) throw new UserError(`${file} is a folder: specify the JavaScript files in it`);
  const tooLarge = err(`The code is larger than the limit of ${MAX_SOURCE_BYTES / 1024} KB.`);
  const source = await readText(file, MAX_ENCODING_FACTOR * MAX_SOURCE_BYTES);
  if (!source.ok) return source.error === "too-large" ? tooLarge : err("The file is not text.");
  return Buffer.byteLength(source.value) > MAX_SOURCE_BYTES ? tooLarge : source;
}

/** @throws a user error unless every document is an object or empty */
export async function readSamples(places: readonly string[], command: string): Promise<readonly unknown[]> {
  const manifests = await readManifests(places, `${command} FILE --with`);
  for (const { place, text } of manifests)
    for (const document of valuesIn(text)) {
      if (!document.ok) throw new UserError(`${place}: ${document.error}`);
      if (!isRecord(document.value ?? {}))
        throw new UserError(`${place}: a document is not a Kubernetes object`);
    }
  return objectsIn(manifests);
}
