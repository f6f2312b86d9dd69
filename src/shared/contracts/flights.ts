/** The messages behind a beat, which the page shows as tokens, and the wall time that they take. */
import type { ScalingCalculation } from "./autoscaling";

/** A token's text. Only these few fields are ever quoted, so no label has a secret value. */
export type TokenLabel =
  | { readonly key: "field"; readonly field: string; readonly value: string }
  | { readonly key: "create" | "delete" | "name"; readonly name: string }
  | { readonly key: "start" | "heartbeat" | "vote-request" | "vote" };

/** One message that was sent. */
export interface Leg {
  /**
   * A write goes to an API server, which has etcd `store` it. A follower must `forward` it to the leader, which will
   * `replicate` it.
   */
  readonly kind: "watch" | "write" | "store" | "forward" | "replicate" | "call" | "vote";
  /** The sender and the receiver, as `host/name`. */
  readonly from: string;
  readonly to: string;
  readonly label?: TokenLabel;
  readonly isLost?: true;
}

/** Why an actor acts, from what it knows. */
export type ActorReason =
  | { readonly key: "pods" | "replicas" | "endpoints"; readonly want: number; readonly have: number }
  /** In a rollout, the numbers are those of one ReplicaSet, and differ from the Deployment's. */
  | { readonly key: "old-set" | "new-set"; readonly want: number; readonly before?: number }
  | { readonly key: "best-node" | "tied-node" | "only-node"; readonly node: string }
  | ({ readonly key: "autoscaler" } & ScalingCalculation)
  | { readonly key: "expired"; readonly seconds: number }
  | {
      readonly key:
        | "no-node"
        | "new-template"
        | "own-pod"
        | "containers-ready"
        | "no-heartbeat"
        | "no-leader";
    };

/** The messages of one decision. Those of a stage travel together, and the stages in order. */
export interface Flight {
  readonly stages: readonly (readonly Leg[])[];
  /** The virtual times before the decision had any effect, and of the scene that shows it. */
  readonly from: number;
  readonly until: number;
  /** Shows from the stage in which `actor` sends. */
  readonly reason?: ActorReason & { readonly actor: string };
}

/** The members of a beat that decide how it is paced. */
export interface PacedBeat {
  readonly flights?: readonly Flight[];
  /**
   * A beat like this was shown before. It has no caption while it plays, and only the `first` and `last` token of its
   * story have labels.
   */
  readonly repeat?: "first" | "middle" | "last";
  /** Its tokens travel as in a repeat, and have no labels, but it has its caption. */
  readonly isQuick?: true;
  /** Replaces the reading time, in milliseconds. */
  readonly holdMs?: number;
}

const hostOf = (process: string): string => process.slice(0, process.indexOf("/"));

/** A token with a label must be readable. One without only shows the direction. */
function legMs({ kind, from, to, label }: Leg): number {
  if (!label) return kind === "write" || kind === "watch" ? 500 : 270;
  return hostOf(from) === hostOf(to) ? 500 : kind === "forward" ? 600 : 850;
}

const REPEAT = { flightMs: 360, labelMs: 500 };

const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0);

/** True for the stages of a repeated beat that keep their labels. */
export function hasLabels(
  { flights = [], repeat, isQuick }: PacedBeat,
  flight: number,
  stage: number,
): boolean {
  if (isQuick) return false;
  if (repeat === "first") return flight === 0 && stage === 0;
  const isLast = flight === flights.length - 1 && stage === (flights[flight]?.stages.length ?? 0) - 1;
  return repeat === undefined || (repeat === "last" && isLast);
}

/** The duration of each stage of each flight, in milliseconds. */
export const stageDurations = (beat: PacedBeat): number[][] =>
  (beat.flights ?? []).map(({ stages }, flight) => {
    const full = stages.map((legs) => Math.max(...legs.map(legMs)));
    if (!beat.repeat && !beat.isQuick) return full;
    const share = Math.min(0.5, REPEAT.flightMs / sum(full));
    return full.map((ms, stage) => (hasLabels(beat, flight, stage) ? REPEAT.labelMs : ms * share));
  });

export const flightMs = (beat: PacedBeat): number => sum(stageDurations(beat).flat());
