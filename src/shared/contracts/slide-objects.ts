/** The objects that a slide's author wrote, for **Open in Files**. */
import type { AuthoredObject } from "./authored-object";

export interface FieldChange {
  /** Such as `spec.ports[0].targetPort`. */
  readonly path: string;
  /** As JSON; null if the field is removed. */
  readonly value: string | null;
}

/** An image that no public registry has. */
export interface SimulatedImage {
  readonly name: string;
  /** False if Kubarium cannot pull it either. */
  readonly exists: boolean;
  /** A public image that does all that the manifest asks of this one. */
  readonly substitute: string | null;
}

export interface SlideObject extends AuthoredObject {
  readonly isCreatedLater: boolean;
  readonly laterChanges: readonly FieldChange[];
  /** It no longer exists at the slide's end. */
  readonly isDeleted: boolean;
  /** An add-on defines its kind. */
  readonly needsAddOn: boolean;
  readonly images: readonly SimulatedImage[];
  /** A StorageClass's provisioner, if it exists only in Kubarium. */
  readonly provisioner: string | null;
}

export interface Prerequisite {
  /** A command line of the slide. */
  readonly line: string;
  /** It installs an add-on, labels or taints a node, or changes another object that the slide does not own. */
  readonly purpose: "add-on" | "node" | "cluster";
}

export interface SlideObjects {
  /** In an order in which they can be applied. */
  readonly objects: readonly SlideObject[];
  readonly prerequisites: readonly Prerequisite[];
  /** The index of the first object that the slide's moves write, or else of the last one that its setup writes. */
  readonly mainIndex?: number | undefined;
}
