/** Reads the controllers and the sample manifests of `kubarium test-controller`. */
import { createReadStream, statSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import { MAX_SOURCE_BYTES } from "../../../shared/contracts/controller";
import { isRecord } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { UserError } from "../../../shared/user-error";
import { valuesIn } from "../../../kubernetes/api/text/manifest";
import { textOf } from "../../../engine/twin/reading/text";
import { objectsIn, readManifests } from "../input/manifests";

/** UTF-16 and CRLF can each double a source's size. */
const MAX_FILE_BYTES = 4 * MAX_SOURCE_BYTES;

/**
 * @returns the source, or the reason why this file fails all tests
 * @throws a user error if the file cannot be read
 */
export async function readSource(file: string): Promise<Result<string, string>> {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined) throw new UserError(`file not found: ${file}`);
  if (stats.isDirectory()) throw new UserError(`${file} is a folder: specify the JavaScript files in it`);
  const tooLarge = err(`The code is larger than the limit of ${MAX_SOURCE_BYTES / 1024} KB.`);
  const bytes = await buffer(createReadStream(file, { end: MAX_FILE_BYTES }));
  if (bytes.length > MAX_FILE_BYTES) return tooLarge;
  const source = textOf(bytes)?.replaceAll(/\r\n?/g, "\n");
  if (source === undefined) return err("The file is not text.");
  return Buffer.byteLength(source) > MAX_SOURCE_BYTES ? tooLarge : ok(source);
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
