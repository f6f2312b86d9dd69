/** Chooses files by name: of the thousands in a support bundle, most are logs. */
import { isTaken } from "../../../kubernetes/api/renewal/kinds";
import { kindNamed } from "../kinds";

const SKIPPED_FOLDERS =
  /(?:^|\/)(?:(?:pod|host|container|service|audit)?[-_]?(?:service[-_]?)?logs?|secrets?|\.git|__MACOSX)\//i;
const LOG_NAME = /(?:^|[-_.])logs?(?:$|[-_.])/i;
const SUPPORTED_NAME = /^[^.]*$|\.(?:json|ya?ml|txt|tar|tgz|gz|zip|xz|txz|bz2|zst|7z)$/i;

/** True if the file may hold objects that a twin imports. `path` is relative to the selected folder. */
export function isUseful(path: string): boolean {
  const plain = path.replaceAll("\\", "/");
  const parts = plain.split("/");
  const name = parts.pop() ?? "";
  if (
    SKIPPED_FOLDERS.test(plain) ||
    name.startsWith("._") ||
    LOG_NAME.test(name) ||
    !SUPPORTED_NAME.test(name)
  )
    return false;
  const def = kindNamed(name) ?? kindNamed(parts.pop() ?? "");
  return def === undefined || isTaken(def);
}

/** Infers a kind from the file or folder name, for objects without `kind`. */
export function kindOfPath(path: string): string | undefined {
  const [name = "", folder = ""] = path.split(/[/\\]/).reverse();
  return (kindNamed(name) ?? kindNamed(folder))?.kind;
}
