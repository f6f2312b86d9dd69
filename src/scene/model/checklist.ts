import type { Component } from "../../shared/contracts/components";
import type { Reason } from "../why/reasons";

export type Goal = "leader" | "api" | "pods" | "node" | "scheduled" | "container" | "rules" | "users";

/** A stopped component. */
export interface MissingStart {
  readonly host: string;
  readonly component: Component;
  /** True once the components that start before it have taken effect. */
  readonly due: boolean;
  /** Present if Start would fail right now. */
  readonly blockedBy?: Reason;
}

/** The progress of a cluster that started empty. */
export interface ChecklistView {
  readonly lines: readonly { readonly goal: Goal; readonly met: boolean }[];
  /** The reason why the first unmet item is blocked, if known. */
  readonly cause?: Reason;
  /** The stopped components, in dependency order. */
  readonly missing: readonly MissingStart[];
}
