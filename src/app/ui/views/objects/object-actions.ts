/** Delete actions for objects in the graph, either cascading or orphaning their dependents. */
import type { ObjectNode, ObjectsView } from "../../../../scene/objects/types";
import { objectArgs } from "../../core/actions/kubectl-args";
import { requestOrToast } from "../../core/actions/requests";
import type { Action, ActionContext } from "../../core/actions/types";
import { objectsMessages } from "../../../i18n/objects";
import { entityMark } from "../../core/navigation/entity-mark";
import { noteKubectl } from "../../core/session/kubectl-log";

function pathOf({ apiVersion, subject, name }: ObjectNode): string {
  const [resource = "", ...key] = subject.split("/");
  const scope = key.length > 1 ? `/namespaces/${key[0]}` : "";
  const base = apiVersion === "v1" ? "/api/v1" : `/apis/${apiVersion}`;
  return `${base}${scope}/${resource.split(".")[0]}/${encodeURIComponent(name)}`;
}

function deleteAction(nodes: readonly ObjectNode[], propagationPolicy: "Background" | "Orphan"): Action {
  const orphans = propagationPolicy === "Orphan";
  const nodeOf = ({ entity }: ActionContext): ObjectNode | undefined =>
    nodes.find(({ mark }) => entity !== null && mark === entityMark(entity.kind, entity.id));
  const label = (context: ActionContext): string =>
    orphans ? objectsMessages().orphan : objectsMessages().delete(nodeOf(context)?.kind ?? "");
  const kubectl = (context: ActionContext): string =>
    `kubectl delete ${objectArgs(nodeOf(context)?.subject ?? "")}${orphans ? " --cascade=orphan" : ""}`;
  return {
    id: orphans ? "orphan-object" : "delete-object",
    group: "selected",
    label,
    kubectl,
    shown: (context) => nodeOf(context) !== undefined,
    harms: (context) => nodeOf(context)?.name,
    perform: (context) => {
      const node = nodeOf(context);
      if (!node) return;
      noteKubectl(kubectl(context));
      void requestOrToast(label(context), {
        method: "DELETE",
        path: pathOf(node),
        body: { propagationPolicy },
      });
    },
  };
}

/** Pods have actions of their own. */
export function objectActions({ cards, edges }: ObjectsView): readonly Action[] {
  const nodes = cards.filter(({ role }) => role !== "pod").flatMap((card) => card.folded?.members ?? card);
  const owners = new Set(edges.flatMap(({ from, type }) => (type === "owns" ? from : [])));
  return [
    deleteAction(nodes, "Background"),
    deleteAction(
      nodes.filter(({ id }) => owners.has(id)),
      "Orphan",
    ),
  ];
}
