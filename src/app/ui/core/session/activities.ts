/** The features that can put a cluster on the stage, and the rule for each. */
import type { LayerName } from "../navigation/layers";

export type ActivityKind = "own" | "lesson" | "lab" | "incident" | "deck" | "test-run" | "controller-test";

/** `left`: by its own way back. `replaced`: another activity ended it. `suspended`: a detour is above it. */
export type ExitCause = "left" | "replaced" | "suspended";

/** Entering the active one again, as for a deck's next slide, only replaces its cluster. */
export interface Activity {
  readonly kind: ActivityKind;
  /** It comes from a file or a link, so a controller in its new clusters runs only after the user agrees. */
  readonly isExternal?: boolean;
  /** Called as soon as its cluster is on the stage, before any later request. */
  readonly onEnter?: () => void;
  /** Called when another activity's cluster is on the stage. */
  readonly onExit?: (cause: ExitCause) => void;
  /**
   * Reads its state before a detour, and changes nothing, since the detour may fail to open.
   * @returns a function that continues from that state once its cluster is back
   */
  readonly capture?: () => () => void;
}

interface ActivityRule {
  /** A detour suspends the active activity. A base ends all but the user's own, and `own` ends them all. */
  readonly role: "own" | "base" | "detour";
  /** Closing this layer leaves the activity. */
  readonly layer?: LayerName;
  /** Closed on entry, and opened again on return. */
  readonly hides: readonly LayerName[];
  /** Experiments in a detour must not be listed among the user's sessions. */
  readonly isAutosaved: boolean;
}

export const ACTIVITY_RULES: Readonly<Record<ActivityKind, ActivityRule>> = {
  own: { role: "own", hides: [], isAutosaved: true },
  lesson: { role: "base", layer: "lesson", hides: [], isAutosaved: true },
  lab: { role: "base", layer: "lab", hides: [], isAutosaved: true },
  // An incident stores its own run. An autosaved session would open without its concealment.
  incident: { role: "base", layer: "incident", hides: [], isAutosaved: false },
  deck: {
    role: "detour",
    hides: ["lesson", "lab", "incident", "controller", "files", "test-run"],
    isAutosaved: false,
  },
  "test-run": {
    role: "detour",
    layer: "test-run",
    hides: ["lesson", "incident", "controller", "files"],
    isAutosaved: false,
  },
  "controller-test": { role: "detour", layer: "controller", hides: ["test-run"], isAutosaved: false },
};

export const OWN: Activity = { kind: "own" };

export const isDetour = ({ kind }: Activity): boolean => ACTIVITY_RULES[kind].role === "detour";
