/** Lists the stored objects of all kinds and namespaces, for search. */
import type { Cluster } from "../../cluster/cluster";
import { markOf } from "./object-node";
import { builtInKind, storedAt } from "./stored";
import type { ObjectName } from "./types";

export const objectNamesOf = (cluster: Cluster, at?: number): readonly ObjectName[] =>
  Array.from(storedAt(cluster, at) ?? [], ([subject, object]) => {
    const { name = "", namespace = "" } = object.metadata;
    // A Node is inspected through its machine.
    const mark = builtInKind(object) === "Node" ? `host:${name}` : markOf(subject, object);
    return { kind: object.kind, name, namespace, mark };
  });
