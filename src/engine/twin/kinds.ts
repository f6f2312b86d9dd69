import { findByName } from "../../kubernetes/api/registry";
import type { ResourceDefinition } from "../../kubernetes/api/resource";

/** The kind that a file, a folder or a member of an export is named after: `pods`, `storage-classes`, `pvcs.json`. */
export function kindNamed(name: string): ResourceDefinition | undefined {
  const plain = name.toLowerCase().replace(/^\d+-/, "").split(".", 1)[0]?.replaceAll(/[-_ ]/g, "") ?? "";
  return findByName(plain) ?? findByName(plain.replace(/s$/, ""));
}
