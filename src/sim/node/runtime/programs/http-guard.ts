import type { Host } from "../../../kernel/host";
import type { Answer, Asked } from "./behaviour";
import type { Call } from "./call";

/** A proxy that a network plugin puts before the pods of a node: it may answer in their place. */
export const httpGuards = new WeakMap<Host, (asked: Asked, call: Call) => Answer | undefined>();
