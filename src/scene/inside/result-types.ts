/** View types for the objects that a user's controller manages, compared with its exercise's goal. */

export type ControllerGoal =
  | { readonly type: "site" }
  | { readonly type: "scheduler"; readonly schedulerName: string }
  | { readonly type: "mirror"; readonly labels: Readonly<Record<string, string>> }
  /** No goal is known, so objects are only listed. */
  | { readonly type: "none" };

export type NodeProblem = "master" | "cordoned" | "not-ready" | "unknown-node";

export type ObjectProblem =
  | NodeProblem
  | "unbound"
  | "other-image"
  | "other-spec"
  | "missing"
  | "not-deleted"
  | "other-data"
  | "unlabelled-namespace";

export interface ManagedObject {
  /** The object's name, qualified with its namespace unless that is `default`. */
  readonly name: string;
  /** kubectl's STATUS column for a pod that is not ready, `Terminating` for any object being deleted, or "". */
  readonly status: string;
  /** The node of a scheduled pod, the data of a copy, or "". */
  readonly detail: string;
  readonly problem: ObjectProblem | undefined;
}

export interface ObjectGroup {
  /**
   * `ownerless` and `sourceless`: pods and copies that the controller has made, and that belong to no Site or source.
   * `reconciled` and `written`: objects of one kind, if there is no goal.
   */
  readonly type: "pods" | "ownerless" | "scheduled" | "copies" | "sourceless" | "reconciled" | "written";
  /** The name of the Site or the source, the kind if there is no goal, or "". */
  readonly subject: string;
  readonly count: number;
  /** Undefined if there is no goal. */
  readonly goal: { readonly wanted: number; readonly isMet: boolean } | undefined;
  /** A truncated list of objects. Objects with a problem come first. */
  readonly objects: readonly ManagedObject[];
  readonly unlistedObjects: number;
}

export interface ControllerResult {
  /** A truncated list of groups. Groups with an unmet goal come first. */
  readonly groups: readonly ObjectGroup[];
  readonly unlistedGroups: number;
}
