/** Facts about the limits of the simulation. They are not part of the trace, so they never change a run's hash. */

export type ModelGapKind =
  /** A program that the image's model does not have. */
  | "program"
  /** An option, package, account or operation that a modelled program does not know. */
  | "feature"
  /** An installed package whose contents are not all modelled. */
  | "package"
  /** An absolute path that does not exist. */
  | "file"
  /** A name that DNS does not have. */
  | "host"
  /** An IP address that was dialled. */
  | "address"
  /** The image of a server without a model, which sent a generic response. */
  | "response";

/** A point at which a real cluster may behave differently. The listener decides whether it does. */
export interface ModelGap {
  readonly kind: ModelGapKind;
  readonly subject: string;
  /** Met by a probe or a hook, not by the container's main program. */
  readonly inExec?: boolean | undefined;
}
