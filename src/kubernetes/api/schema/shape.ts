/**
 * A shape describes a JSON value's type, its ownership granularity (server-side apply), and its merge strategy
 * (strategic merge patch).
 */

/** Leaf types. `any` is arbitrary JSON, and `object` an opaque object (Go's `RawExtension` and `FieldsV1`). */
export type ScalarShape =
  | "string"
  | "int32"
  | "int64"
  | "double"
  | "bool"
  | "intOrString"
  | "quantity"
  | "bytes"
  | "time"
  | "microTime"
  | "object"
  | "any";

export interface ListShape {
  readonly list: Shape;
  /** `x-kubernetes-list-type`; atomic by default. */
  readonly listType?: "atomic" | "set" | "map";
  /** The key fields of a `map` list (`x-kubernetes-list-map-keys`). */
  readonly keys?: readonly string[];
  /** Strategic merge patch (`x-kubernetes-patch-strategy`): items are merged rather than the list replaced. */
  readonly merge?: boolean;
  /** Strategic merge patch (`x-kubernetes-patch-merge-key`); absent: items are plain values. */
  readonly mergeKey?: string;
  /** Strategic merge patch (`retainKeys`): an item's patch lists the fields to keep. */
  readonly retainKeys?: boolean;
}
export interface MapShape {
  readonly map: Shape;
  /** Owned as a single value (`x-kubernetes-map-type: atomic`). */
  readonly atomic?: boolean;
  /** Strategic merge patch (`x-kubernetes-patch-strategy: replace`): replaced rather than merged. */
  readonly replace?: boolean;
  /** Strategic merge patch (`retainKeys`): patches list the fields to keep. */
  readonly retainKeys?: boolean;
}
export interface StructShape {
  /** Name of the Go struct, without its package. */
  readonly struct: string;
  /** The package: `v1`, `v2`. */
  readonly version: string;
  readonly fields: Readonly<Record<string, Shape>>;
  /** Fields that are left out if their scalar is zero, or if their list or map is empty. */
  readonly omitted?: ReadonlySet<string>;
  /** Feature-gated fields, which are decoded and then dropped. */
  readonly disabled?: readonly string[] | undefined;
  /** Owned as a single value (`x-kubernetes-map-type: atomic`). */
  readonly atomic?: boolean;
  /** Strategic merge patch (`x-kubernetes-patch-strategy: replace`): replaced rather than merged. */
  readonly replace?: boolean;
  /** Strategic merge patch (`retainKeys`): patches list the fields to keep. */
  readonly retainKeys?: boolean;
  /** Whether unknown fields are allowed. */
  readonly open?: boolean;
}
export type Shape = ScalarShape | ListShape | MapShape | StructShape;

/** Returns the Go type name for error messages, e.g. `[]v1.Container` or `map[string]string`. */
export function goType(shape: Shape): string {
  if (typeof shape === "string") return SCALAR_NAMES[shape] ?? shape;
  if ("list" in shape) return `[]${goType(shape.list)}`;
  if ("map" in shape) return `map[string]${goType(shape.map)}`;
  return `${shape.version}.${shape.struct}`;
}

const SCALAR_NAMES: Readonly<Partial<Record<ScalarShape, string>>> = {
  intOrString: "intstr.IntOrString",
  quantity: "resource.Quantity",
  bytes: "[]uint8",
  double: "float64",
  time: "v1.Time",
  microTime: "v1.MicroTime",
  object: "runtime.RawExtension",
  any: "v1.JSON",
};
