/** Renames Nodes whose names collide with the simulation's external hosts, and all references to them. */
import { isRecord } from "../../../shared/data/record";
import type { DumpObject } from "../reading/objects";

const RESERVED: ReadonlySet<string> = new Set(["load-balancer", "cloud", "workstation", "users"]);
const HOSTNAME = "kubernetes.io/hostname";
/** Fields that hold a node name. A `values` list does too, depending on its `key`. */
const NODE_NAME_FIELDS: ReadonlySet<string> = new Set(["nodeName", HOSTNAME]);

const unreserved = (name: string): string => (RESERVED.has(name) ? `${name}-node` : name);

/** @returns the updated objects, and the original names of the renamed Nodes */
export function renameReservedNodes(objects: readonly DumpObject[]): {
  readonly objects: readonly DumpObject[];
  readonly renamed: readonly string[];
} {
  const named = objects.map(({ def, name, object: { spec } }) =>
    def.kind === "Node" ? name : def.kind === "Pod" && isRecord(spec) ? String(spec["nodeName"]) : "",
  );
  const renamed = [...new Set(named)].filter((name) => RESERVED.has(name));
  if (renamed.length === 0) return { objects, renamed };
  const updated = objects.map((one, i): DumpObject => {
    const object = copy(one.object, "");
    if (!isRecord(object)) return one;
    const node = named[i] ?? "";
    // Static pods are named after their machine.
    const isNamedAfter = RESERVED.has(node) && one.name.endsWith(`-${node}`);
    const name =
      one.def.kind === "Node" ? unreserved(one.name) : isNamedAfter ? `${one.name}-node` : one.name;
    return { ...one, name, object };
  });
  return { objects: updated, renamed };
}

function copy(value: unknown, key: string): unknown {
  if (typeof value === "string") return NODE_NAME_FIELDS.has(key) ? unreserved(value) : value;
  if (Array.isArray(value)) return value.map((item: unknown) => copy(item, key));
  if (!isRecord(value)) return value;
  const isOfNodes = value["key"] === HOSTNAME || value["key"] === "metadata.name";
  return Object.fromEntries(
    Object.entries(value).map(([own, member]) => [
      own,
      copy(member, isOfNodes && own === "values" ? HOSTNAME : own),
    ]),
  );
}
