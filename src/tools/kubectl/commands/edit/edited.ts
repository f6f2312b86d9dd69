/** Strips comments from the editor's result, then validates and parses it. */
import { readYaml } from "../../../../kubernetes/api/text/yaml";
import type { Task } from "../../../../machine/kernel/task";
import { aggregate, Failure } from "../../cli/failure";
import type { Context } from "../../context";
import { compactJson } from "../../print/json";
import { flattened, readObjects } from "../../resource/documents";
import { mappingOf } from "../../resource/files";
import type { AnyObject, Info } from "../../resource/info";
import { objectProblem } from "../../resource/object-problem";

const SOURCE = "edited-file";

/** Removes comment lines. */
export function withoutComments(text: string): string {
  return text
    .split("\n")
    .filter((line) => !/^\s*#(?!!)/.test(line))
    .join("\n");
}

/** Normalizes YAML so that comparisons ignore comments and formatting. */
export function meaning(text: string): string {
  const read = readYaml(text);
  return read.ok ? compactJson(read.value) : withoutComments(text);
}

/** Whether the text has any line that is neither blank nor a comment. */
export function hasLines(text: string): boolean {
  return text.split("\n").some((line) => line.trim() !== "" && !line.trim().startsWith("#"));
}

/** Returns a validation error, or undefined if the text is a valid object. */
export function problemOf(text: string): string | undefined {
  const read = readYaml(withoutComments(text));
  if (!read.ok) return read.error;
  return objectProblem(read.value);
}

/** Parses the edited objects. @throws Failure for invalid documents or unknown kinds */
export function* parseEdited(context: Context, text: string): Task<Info[]> {
  const infos: Info[] = [];
  const failures: Failure[] = [];
  for (const loaded of readObjects(text, SOURCE)) {
    if (loaded instanceof Failure) {
      failures.push(loaded);
      continue;
    }
    for (const { object } of flattened(loaded)) {
      try {
        infos.push(yield* infoOf(context, object as AnyObject));
      } catch (e) {
        if (!(e instanceof Failure)) throw e;
        failures.push(e);
      }
    }
  }
  const failure = aggregate(failures);
  if (failure !== undefined) throw failure;
  return infos;
}

function* infoOf(context: Context, object: AnyObject): Task<Info> {
  const { apiVersion = "", kind = "", metadata = {} } = object;
  const mapping = yield* mappingOf(context, apiVersion, kind, object, SOURCE);
  const namespace = mapping.namespaced ? (metadata.namespace ?? "") : "";
  return { mapping, namespace, name: metadata.name ?? "", object, source: SOURCE };
}
