/** Assumptions: everything that the verdict relies on and the manifests do not show. */

export type AssumptionKind =
  /** An ordinary container whose image has no model. It is assumed to run and to pass its probes. */
  | "unknown-image"
  /** A container that is assumed to succeed, because it needs something that the simulation does not model. */
  | "stub"
  /** An object that the manifests refer to and do not contain. */
  | "generated-object"
  /** A volume whose data is on a node's own disk. The check counts working replicas, and compares no data. */
  | "node-local-data"
  | "node-label"
  | "cluster-size";

export interface Assumption {
  readonly kind: AssumptionKind;
  /** The workload's id, such as `Deployment/shop/web`; absent for a cluster-wide assumption. */
  readonly workload?: string;
  /** The container, image, object, volume or label that is assumed. */
  readonly subject: string;
  /** One sentence, without the workload's name. */
  readonly message: string;
}
