/**
 * A twin: somebody's cluster, read from its dump and repaired, as plain data. A reader makes it, a cluster begins with
 * it: etcd holds `objects`, and the machines are switched on.
 */
import type { MachineSpec } from "./machine-spec";

export interface Twin {
  readonly name: string;
  /** When the dump was taken, in RFC 3339; undefined when nothing in it says so. */
  readonly takenAt?: string;
  readonly machines: readonly TwinMachine[];
  /** Objects of the API as they lie in etcd: of a version that is served, without `managedFields`. */
  readonly objects: readonly TwinObject[];
  /** What containers of images that nobody models do, as they did in the dump. */
  readonly deeds: readonly TwinDeed[];
  /** What was left out or made up. */
  readonly guesses: readonly Guess[];
}

export interface TwinMachine extends MachineSpec {
  /** It was not ready: its power is off when the twin begins. */
  readonly off?: true;
  /** A master that has no Node, as clouds manage it. */
  readonly managed?: true;
  /** It is new: on its disk is what every machine has, and nothing else that pods may name. */
  readonly bare?: true;
}

export interface TwinObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly uid: string };
  readonly [field: string]: unknown;
}

export interface TwinDeed {
  readonly namespace: string;
  /** Only this pod; otherwise all pods that have such a container. */
  readonly pod?: string;
  readonly container: string;
  readonly image: string;
  /** Only containers with this `containerFingerprint`; otherwise all with this name and image. */
  readonly fingerprint?: string;
  /**
   * `runs` is ready, `unready` runs and is not; `ends` with an exit code, as soon as it begins; `no-image` cannot be
   * pulled.
   */
  readonly does: "runs" | "unready" | "ends" | "no-image";
  readonly exitCode?: number;
  /** What it takes of processor and memory, where the dump tells. */
  readonly cpuMilli?: number;
  readonly memoryBytes?: number;
}

/** What a twin has otherwise than the cluster whose dump it is. Each has words in `ui/i18n/{en,de}/twin.ts`. */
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

/** One kind of thing that is not as it was, with the things it happened to. */
export interface Guess {
  readonly key: (typeof GUESS_KEYS)[number];
  readonly subjects: readonly string[];
}

const ENDINGS = /(?:\.(?:json|ya?ml|txt|tar|tgz|gz|zip|xz))+$/i;

/** What people call it: the name of the file or folder that they chose. */
export function nameOfTwin(chosen: Iterable<string>): string {
  const [first = "", ...others] = new Set(chosen);
  const name = first.replace(ENDINGS, "");
  return others.length === 0 ? name : `${name} …`;
}

/** What kubectl is asked for when a cluster is to be read. */
export const DUMP_REQUEST: readonly string[] = [
  "get",
  "ns,no,po,deploy,rs,sts,ds,controllerrevisions,job,cj,svc,ing,pvc,pv,sc,pdb,hpa,sa,limits,quota,netpol,pc",
  "-A",
  "-o",
  "json",
];

/** What people can run themselves. */
export const DUMP_COMMAND = `kubectl ${DUMP_REQUEST.join(" ")} > cluster.json`;
