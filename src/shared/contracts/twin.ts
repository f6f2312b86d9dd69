/**
 * A real cluster, read from its dump and repaired, as plain data. A simulated cluster starts from it with `objects`
 * in etcd and the machines powered on.
 */
import type { MachineSpec } from "./machine-spec";

export interface Twin {
  readonly name: string;
  /** The time of the dump in RFC 3339, if the dump reveals it. */
  readonly takenAt?: string;
  readonly machines: readonly TwinMachine[];
  /** API objects as stored in etcd: in a served version, without `managedFields`. */
  readonly objects: readonly TwinObject[];
  /** Stub behaviours that reproduce the dumped state of containers whose images have no model. */
  readonly deeds: readonly StubBehavior[];
  /** Everything that was omitted or synthesized. */
  readonly guesses: readonly Guess[];
}

export interface TwinMachine extends MachineSpec {
  /** The node was not ready, so the machine starts powered off. */
  readonly off?: true;
  /** A cloud-managed master, which has no Node. */
  readonly managed?: true;
  /** A fresh machine: its disk has only the standard files, and no other paths that pods may reference. */
  readonly bare?: true;
}

export interface TwinObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly uid: string };
  readonly [field: string]: unknown;
}

export interface StubBehavior {
  readonly namespace: string;
  /** Limits the behaviour to one pod. By default it applies to all pods with such a container. */
  readonly pod?: string;
  readonly container: string;
  readonly image: string;
  /** Only containers with this `containerFingerprint`; otherwise all with this name and image. */
  readonly fingerprint?: string;
  /**
   * `runs`: becomes ready. `unready`: runs but is not ready. `ends`: exits at once with `exitCode`. `no-image`: the
   * pull fails.
   */
  readonly does: "runs" | "unready" | "ends" | "no-image";
  readonly exitCode?: number;
  /** CPU and memory usage, if the dump has them. */
  readonly cpuMilli?: number;
  readonly memoryBytes?: number;
}

/** The ways in which a twin can differ from the dumped cluster. Each has a message in `i18n/{en,de}/twin.ts`. */
export const GUESS_KEYS = [
  "noSuccessors",
  "ownersMade",
  "ownersForgotten",
  "nodesMade",
  "nodesRenamed",
  "controlPlaneUnblocked",
  "imagesRenamed",
  "made",
  "revisionsMade",
  "disksRented",
  "emptyVolumes",
  "valuesLeftOut",
  "kindsForbidden",
  "unreadable",
  "filesSkipped",
  "kindsLeftOut",
] as const;

/** One kind of deviation from the dump, with the affected subjects. */
export interface Guess {
  readonly key: (typeof GUESS_KEYS)[number];
  readonly subjects: readonly string[];
}

const FILE_EXTENSIONS = /(?:\.(?:json|ya?ml|txt|tar|tgz|gz|zip|xz))+$/i;

/** Derives a twin's display name from the chosen files or folders. */
export function nameOfTwin(chosen: Iterable<string>): string {
  const [first = "", ...others] = new Set(chosen);
  const name = first.replace(FILE_EXTENSIONS, "");
  return others.length === 0 ? name : `${name} …`;
}

/** The kubectl arguments that dump a cluster. */
export const DUMP_REQUEST: readonly string[] = [
  "get",
  "ns,no,po,deploy,rs,sts,ds,controllerrevisions,job,cj,svc,ing,pvc,pv,sc,pdb,hpa,sa,limits,quota,netpol,pc",
  "-A",
  "-o",
  "json",
];

/** The command with which users can create a dump themselves. */
export const DUMP_COMMAND = `kubectl ${DUMP_REQUEST.join(" ")} > cluster.json`;
