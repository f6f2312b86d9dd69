/** Parts of the cause of a failure in a lab's test, which the message catalogs word. */
import type { FieldToCheck } from "./request-trace";

/** `binding`, `subject` and `role` are each a kind and a name, such as `RoleBinding reader`. */
export type MisdirectedBinding =
  | Readonly<{ type: "other-subject"; binding: string; subject: string; account: string }>
  | Readonly<{ type: "missing-role"; binding: string; role: string }>;

/** A mistake in the student's objects that no status or event names, or a fact that leads to one. */
export type Finding =
  /** The argument `text` is not replaced by the variable's value. */
  | Readonly<{
      type: "no-parentheses" | "undefined-variable";
      container: string;
      text: string;
      variable: string;
    }>
  /** The lab's own Service selects no pod, so the pods' labels must change. */
  | Readonly<{ type: "provided-selector"; service: string; labels: string }>
  /** The first word of a container's `command` cannot be executed. */
  | Readonly<{ type: "command"; program: string; check: FieldToCheck }>
  /** The claim's StorageClass `name` is not among the cluster's `classes`. */
  | Readonly<{ type: "unknown-class"; claim: string; name: string; classes: readonly string[] }>
  /** The pod `waiting` needs a volume that `pod` uses on another node. */
  | Readonly<{ type: "attached"; claim: string; waiting: string; pod: string; node: string }>
  | Readonly<{ type: "mounted"; kind: "ConfigMap"; name: string; container: string; path: string }>
  | Readonly<{ type: "unmounted"; kind: "ConfigMap" | "PersistentVolumeClaim"; name: string; pod: string }>
  | Readonly<{ type: "empty-claim"; name: string; container: string; path: string }>
  /** The new pod's `volume` is a hostPath, directly or through its claim. */
  | Readonly<{ type: "host-path"; volume: string; node: string }>
  /** The last line of a crashed container's log. */
  | Readonly<{ type: "last-log-line"; container: string; text: string }>
  | MisdirectedBinding;

/** The settings that decide how long a liveness probe takes to restart a container. */
export interface ProbeTiming {
  readonly kind: "timing";
  readonly container: string;
  readonly failureThreshold: number;
  readonly periodSeconds: number;
  readonly graceSeconds: number;
}
