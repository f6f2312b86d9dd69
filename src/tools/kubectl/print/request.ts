/** The printer type and its options. */
import type { AnyObject } from "../resource/info";

/** Renders an object or a list. */
export type ObjectPrinter = (object: AnyObject) => string;

export interface PrintRequest {
  /** The value of `-o`. */
  readonly output: string;
  readonly template: string;
  readonly showManagedFields: boolean;
  readonly allowMissingKeys: boolean;
  /** Receives the diagnostic output of a failed template. */
  readonly onErrorOutput?: (text: string) => void;
  /** The operation printed after the name, such as `created (dry run)`. */
  readonly operation?: string;
}
