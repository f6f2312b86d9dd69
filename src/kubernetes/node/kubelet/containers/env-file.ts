/** Reads environment variables from volume files written by other containers of the pod. */
import { err, ok, type Result } from "../../../../shared/result";
import type { FileKeySelector, Pod } from "../../../api/types";
import type { Host } from "../../../../machine/kernel/host";
import { nodeAt, volumeAt } from "../../runtime/cri/file-tree";
import { volumePath } from "../volumes/volume-paths";

/** Upstream gives no details, because the file may contain secrets. */
const UNREADABLE = "couldn't parse env file";

/** Resolves a `fileKeyRef`; undefined if an optional key is missing (`pkg/kubelet/kubelet_pods.go`). */
export function fileValue(
  host: Host,
  pod: Pod,
  reference: FileKeySelector,
): Result<string | undefined, string> {
  const { volumeName = "", path = "", key = "", optional } = reference;
  const volume = pod.spec.volumes?.find(({ name }) => name === volumeName);
  const place = volume && volumePath(pod.metadata.uid, volume);
  if (place === undefined) return err(`cannot find the volume "${volumeName}" referenced by FileKeyRef`);
  const tree = volumeAt(host, place);
  const file = tree && nodeAt(tree.root, path);
  if (file?.kind !== "file" || typeof file.content !== "string") return err(UNREADABLE);
  const value = variableIn(file.content, key);
  if (value === undefined) return err(UNREADABLE);
  if (value !== "") return ok(value);
  if (optional === true) return ok(undefined);
  return err(`environment variable key "${key}" not found in file "${place}/${path}"`);
}

/** Matches a blank line, a comment, an empty variable (whitespace after `=`), or a single-quoted value. */
const ENTRY =
  /[ \t]*(?:(?:#[^\n]*)?|([^\s=#][^\s=]*)=(?:[ \t][^\n]*|'([^']*)'[ \t]*(?:#[^\n]*)?))(?:\r?\n|$)/y;

/**
 * Returns the first value of a variable in a `NAME='value'` file, "" if it is absent, or undefined on a parse error
 * (`pkg/kubelet/util/env/env_util.go`).
 */
export function variableIn(text: string, key: string): string | undefined {
  ENTRY.lastIndex = 0;
  while (ENTRY.lastIndex < text.length) {
    const entry = ENTRY.exec(text);
    if (entry === null) return undefined;
    if (entry[1] === key) return entry[2] ?? "";
  }
  return "";
}
