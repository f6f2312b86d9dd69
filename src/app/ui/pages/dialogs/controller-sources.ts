/** Finds the versions of a controller's code in a serialized session, without replaying it. */
import { parseAllDocuments } from "yaml";
import { SOURCE_FILE } from "../../../../shared/contracts/controller";
import { at, listIn, textIn } from "../../../../shared/data/record";

/** A here-string in single quotes, as `shellWord` writes it, or the body of a here-document. */
const INLINE_INPUT = /<<< '((?:[^']|'\\'')*)'|<<-? ?['"]?(\w+)['"]?[^\n]*\n(.*?)\n\2$/gms;

/** A branch may share its first entries with an earlier one. */
function entriesOf(branches: readonly unknown[], index: number): readonly unknown[] {
  const [like, shared] = listIn(at(branches[index], "like")).map(Number);
  const inherited = like !== undefined && like < index ? entriesOf(branches, like).slice(0, shared) : [];
  return [...inherited, ...listIn(at(branches[index], "entries"))];
}

function sourcesInObject(object: unknown): string[] {
  const source = textIn(at(object, "data"), SOURCE_FILE);
  return source === "" ? listIn(at(object, "items")).flatMap(sourcesInObject) : [source];
}

function sourcesInManifests(text: string): string[] {
  if (!text.includes(SOURCE_FILE)) return [];
  try {
    const objects: unknown[] = text.startsWith('{"')
      ? [JSON.parse(text)]
      : parseAllDocuments(text).map((document): unknown => document.toJS());
    return objects.flatMap(sourcesInObject);
  } catch {
    // Files and a command's input need not be manifests.
    return [];
  }
}

function sourcesInCommand(command: unknown): string[] {
  const text = textIn(command, "text");
  if (textIn(command, "path").endsWith(`/${SOURCE_FILE}`)) return text === "" ? [] : [text];
  const line = textIn(command, "line");
  const inputs = [...(line.includes(SOURCE_FILE) ? line.matchAll(INLINE_INPUT) : [])].map(
    ([, word, , body = ""]) => word?.replaceAll("'\\''", "'") ?? body,
  );
  return [...sourcesInObject(at(command, "request.body")), ...[text, ...inputs].flatMap(sourcesInManifests)];
}

/**
 * Returns the distinct sources of the current branch, in the order of their last use. Code that a script computes is
 * not found, so the result is only `pending` unless it includes that.
 * @param session text that the worker has accepted, if the code comes from a session
 * @param pending the source that is about to run
 */
export function controllerSources(session: string | undefined, pending: string): readonly string[] {
  const saved: unknown = JSON.parse(session ?? "{}");
  const branches = listIn(at(saved, "lines"));
  const current = Number(at(saved, "current"));
  const sources = entriesOf(branches, current)
    .filter((entry) => Number(at(entry, "at")) <= Number(at(branches[current], "time")))
    .flatMap((entry) => sourcesInCommand(at(entry, "command")));
  return sources.includes(pending) ? [...new Set(sources.toReversed())].toReversed() : [pending];
}
