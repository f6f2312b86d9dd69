import type { Host } from "../../../kernel/host";
import type { Answer, Asked } from "./behaviour";
import type { Call } from "./call";

/** A network plugin's per-node proxy, which may respond in place of a pod. */
export const httpGuards = new WeakMap<Host, (asked: Asked, call: Call) => Answer | undefined>();
