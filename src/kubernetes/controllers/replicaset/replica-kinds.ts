import { replicaSets } from "../../api/kinds/replica-set";
import { replicationControllers } from "../../api/kinds/replication-controller";
import type { ResourceDefinition } from "../../api/resource";
import { compileLabelMap, compileLabelSelector, type Selector } from "../../api/requests/selector";
import type {
  ApiObject,
  NamespacedMeta,
  PodTemplateSpec,
  ReplicaSet,
  ReplicationController,
} from "../../api/types";
import type { EngineName } from "../framework/failures";

/** Fields common to ReplicaSets and ReplicationControllers. */
export interface ReplicaObject extends ApiObject {
  metadata: NamespacedMeta;
  spec: { replicas?: number; minReadySeconds?: number; template?: PodTemplateSpec };
  status: ReplicaSet["status"];
}

/** Adapts the controller to ReplicaSets or ReplicationControllers. */
export interface ReplicaKind {
  /** The name used in `--controllers`. */
  readonly controller: EngineName;
  /** The source component of its Events. */
  readonly component: string;
  readonly def: ResourceDefinition<ReplicaObject>;
  selector(obj: ReplicaObject): Selector;
}

export const REPLICA_SET: ReplicaKind = {
  controller: "replicaset-controller",
  component: "replicaset-controller",
  def: replicaSets as unknown as ResourceDefinition<ReplicaObject>,
  selector: (obj) => compileLabelSelector((obj as ReplicaSet).spec.selector),
};

export const REPLICATION_CONTROLLER: ReplicaKind = {
  controller: "replicationcontroller-controller",
  component: "replication-controller",
  def: replicationControllers as unknown as ResourceDefinition<ReplicaObject>,
  selector: (obj) => compileLabelMap((obj as ReplicationController).spec.selector),
};
