/** Replaces the pod names in a recorded command with their substitutes in this run. */
import { isRecord } from "../../shared/data/record";
import type { Command, HttpRequestSpec } from "../commands";
import type { PodSubstitutes } from "./pod-substitutes";

/** Maps a pod name to its substitute, or to itself if it has none. */
type ResolveName = (name: string) => string;

/** The next shell token: the start of a here-document, a quoted string, a word, or one character. */
const TOKEN = /<<<|<<-?[ \t]*(["']?)([\w.-]+)\1|'[^']*'|"(?:[^"\\]|\\[^])*"|\\[^]|[^\s'"\\|&;()<>`]+|[^]/y;
/** A word that names a pod: `NAME`, `pod/NAME`, `NAMESPACE/NAME`, or `NAME:/path` for `kubectl cp`. */
const POD_WORD = /^(["']?)((?:[a-z0-9-]+\/)?)([a-z0-9][a-z0-9.-]*)((?::[^"']*)?)\1$/;
const NAMESPACE = /(?:^|\s)(?:-n[ =]?|--namespace[ =])([a-z0-9-]+)/;

/** Returns the command with substituted pod names, or the same object if nothing changed. */
export function substitutePodNames(
  command: Command,
  standIns: Pick<PodSubstitutes, "resolve" | "markDeleted">,
): Command {
  const changed = new Map<string, string>();
  const resolverFor =
    (namespace: string | undefined, deletes: boolean): ResolveName =>
    (name) => {
      const substitute = standIns.resolve(name, namespace);
      if (deletes) standIns.markDeleted(name);
      if (substitute !== name) changed.set(name, substitute);
      return substitute;
    };
  const result = rename(command, resolverFor);
  return changed.size === 0 ? command : { ...result, insteadOf: insteadOf(command, changed) };
}

/** Merges new substitutions into earlier ones, keeping the name that the user originally gave. */
function insteadOf(command: Command, changed: Map<string, string>): [string, string][] {
  const before = (command.insteadOf ?? []).map(([old, name]): [string, string] => {
    const now = changed.get(name) ?? name;
    changed.delete(name);
    return [old, now];
  });
  return [...before, ...changed];
}

function rename(
  command: Command,
  resolverFor: (namespace: string | undefined, deletes: boolean) => ResolveName,
): Command {
  switch (command.type) {
    case "crash-container":
    case "leak-memory":
      return { ...command, pod: resolverFor(command.namespace, false)(command.pod) };
    case "trace-request": {
      const [namespace, pod] = command.from.split("/");
      return pod === undefined
        ? command
        : { ...command, from: `${namespace}/${resolverFor(namespace, false)(pod)}` };
    }
    case "http": {
      const { request } = command;
      const [, namespace] = /\/namespaces\/([^/?]+)\/(?:pods|events)\b/.exec(request.path) ?? [];
      if (namespace === undefined) return command;
      const deletes = request.method === "DELETE" || /\/eviction\b/.test(request.path);
      return { ...command, request: renameInRequest(request, resolverFor(namespace, deletes)) };
    }
    case "shell": {
      const [, namespace] = NAMESPACE.exec(command.line) ?? [];
      const deletes = /(?:^|\s)delete\s/.test(command.line);
      return { ...command, line: renameInLine(command.line, resolverFor(namespace, deletes)) };
    }
    default:
      return command;
  }
}

function renameInRequest(request: HttpRequestSpec, substitute: ResolveName): HttpRequestSpec {
  const path = request.path.replace(
    /(\/pods\/|[at]\.name(?:=|%3D))([a-z0-9.-]+)/gi,
    (_all, before: string, name: string) => before + substitute(name),
  );
  const { body } = request;
  // A binding or eviction also names its pod in the body.
  const metadata = isRecord(body) ? body["metadata"] : undefined;
  if (path === request.path || !isRecord(metadata) || typeof metadata["name"] !== "string")
    return { ...request, path };
  const name = substitute(metadata["name"]);
  return { ...request, path, body: { ...(body as object), metadata: { ...metadata, name } } };
}

/** Replaces whole words only, and skips comments and here-documents. */
function renameInLine(line: string, substitute: ResolveName): string {
  const documents: string[] = [];
  let result = "";
  let next = 0;
  for (let at = 0; at < line.length; at = next) {
    TOKEN.lastIndex = at;
    const [token = "", , document] = TOKEN.exec(line) ?? [];
    next = at + token.length;
    if (document !== undefined) documents.push(document);
    const whole = isWordBoundary(line[at - 1]) && isWordBoundary(line[next]);
    const [, quote = "", kind = "", name = "", rest = ""] = (whole && POD_WORD.exec(token)) || [];
    if (name !== "") result += quote + kind + substitute(name) + rest + quote;
    else {
      if (token === "\n") next = endOfDocuments(line, next, documents.splice(0));
      else if (token.startsWith("#") && isWordBoundary(line[at - 1])) next = endOfLine(line, at);
      result += line.slice(at, next);
    }
  }
  return result;
}

/** Returns the end of the consecutive here-documents at `from`, whose delimiters are `ends`. */
function endOfDocuments(line: string, from: number, ends: readonly string[]): number {
  let at = from;
  for (const end of ends) {
    let last = "";
    while (at < line.length && last !== end) {
      const next = endOfLine(line, at);
      last = line.slice(at, next).trim();
      at = next + 1;
    }
  }
  return Math.min(at, line.length);
}

function endOfLine(line: string, from: number): number {
  const end = line.indexOf("\n", from);
  return end < 0 ? line.length : end;
}

function isWordBoundary(character: string | undefined): boolean {
  return character === undefined || /^[\s|&;()<>`]$/.test(character);
}
