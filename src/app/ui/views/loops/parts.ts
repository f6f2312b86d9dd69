/** Reduces the view to the loops and parts that a slide or a figure chose. */
import type { LoopKind, LoopsView, RecordView } from "../../../../scene/loops/types";
import type { DiagramParts } from "../../../../shared/contracts/views";
import { componentOf, hasPart, MANAGER, SLIDE_RECORD_ROWS } from "./layout";

/** Records that are drawn only with one of these loops. */
const USERS_OF_RECORD: ReadonlyMap<string, readonly LoopKind[]> = new Map([
  ["Service", ["endpointslice", "kube-proxy", "cloud"]],
  ["EndpointSlice", ["endpointslice", "kube-proxy"]],
  ["Node", ["node", "daemonset"]],
]);

const isEmptyReplicaSet = ({ kind, spec, status }: RecordView): boolean =>
  kind === "ReplicaSet" && [spec, status].every(({ value }) => "count" in value && value.count === 0);

/** The kubelets need not be chosen. The loops of a part that is not drawn stay too, to reserve its place. */
export function reduceView(view: LoopsView, { loops, parts }: DiagramParts): LoopsView {
  const isChosen = (kind: LoopKind): boolean => loops?.includes(kind) ?? true;
  const isDrawn = (kind: LoopKind): boolean => isChosen(kind) && hasPart({ parts }, componentOf({ kind }));
  const isListed = ({ id, kind }: RecordView): boolean => {
    if (kind === "ReplicaSet") return id === view.workload || hasPart({ parts }, MANAGER);
    // A chosen loop brings its records even without its part, as the cloud's does on-premises.
    return USERS_OF_RECORD.get(kind)?.some(loops ? isChosen : isDrawn) ?? true;
  };
  const listed = view.records.filter(isListed);
  const isCrowded = parts !== undefined && listed.length > SLIDE_RECORD_ROWS.many;
  return {
    ...view,
    loops: view.loops.filter(({ kind }) => kind === "kubelet" || isChosen(kind)),
    records: isCrowded ? listed.filter((record) => !isEmptyReplicaSet(record)) : listed,
  };
}
