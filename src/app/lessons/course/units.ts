/** The course: its units in their order, and the parts of each. */
import { itemOfIncidents, itemOfLab } from "../../../shared/contracts/assignment";
import type { IncidentLevel, IncidentTopic } from "../../../shared/contracts/incidents";

export interface Unit {
  /** Also the name of its lecture, whose article it begins with. */
  readonly id: "architecture" | "workloads" | "networking" | "storage" | "troubleshooting";
  /** The article's reading time. A test compares both times with the files, which load only when they are opened. */
  readonly minutes: number;
  readonly lessons: readonly string[];
  readonly lab?: { readonly id: string; readonly minutes: number };
  /** Without one, the incidents are of any topic. */
  readonly topic?: IncidentTopic;
  /** The level of each incident that the unit asks for. */
  readonly levels: readonly IncidentLevel[];
  /** The numbers that its lecture sets as homework. They count for this unit, whatever their topic. */
  readonly lectureIncidents?: readonly number[];
}

export const UNITS: readonly Unit[] = [
  {
    id: "architecture",
    minutes: 12,
    lessons: [
      "42-masters-and-workers",
      "43-the-api-server",
      "44-etcd",
      "45-the-controllers",
      "79-reconcile-loops",
      "46-the-scheduler",
      "47-the-kubelet",
      "48-the-container-runtime",
      "49-kube-proxy",
      "50-the-cloud-controller-manager",
    ],
    lab: { id: "architecture", minutes: 90 },
    topic: "architecture",
    levels: ["easy", "medium"],
  },
  {
    id: "workloads",
    minutes: 10,
    lessons: [
      "05-a-rolling-update",
      "70-readiness-liveness-and-startup-probes",
      "07-requests-not-usage",
      "15-the-autoscaler-is-late-twice",
    ],
    lab: { id: "workloads", minutes: 90 },
    topic: "workloads",
    levels: ["easy", "medium"],
  },
  {
    id: "networking",
    minutes: 10,
    lessons: [
      "61-service-types-and-ports",
      "35-a-name-for-a-service",
      "29-an-ingress-needs-somebody",
      "28-a-policy-shuts-a-door",
    ],
    lab: { id: "networking", minutes: 90 },
    topic: "networking",
    levels: ["easy", "medium"],
  },
  {
    id: "storage",
    minutes: 10,
    lessons: [
      "72-secrets-and-configmaps",
      "31-a-claim-that-waits",
      "18-a-statefulset-would-rather-wait",
      "25-no-by-default",
    ],
    lab: { id: "storage", minutes: 90 },
    topic: "storage",
    levels: ["easy", "medium"],
  },
  {
    id: "troubleshooting",
    minutes: 11,
    lessons: [
      "13-running-is-not-ready",
      "30-a-version-that-was-never-made",
      "64-a-failure-in-a-chain-of-services",
      "32-a-node-is-not-ready",
    ],
    levels: ["easy", "medium", "medium", "hard"],
    lectureIncidents: [3, 19, 29, 13, 16, 39],
  },
];

export const PART_KINDS = ["article", "lessons", "lab", "incidents"] as const;

export interface Part {
  readonly unit: Unit;
  readonly kind: (typeof PART_KINDS)[number];
}

/** In the order of the course. */
export const PARTS: readonly Part[] = UNITS.flatMap((unit) =>
  PART_KINDS.filter((kind) => kind !== "lab" || unit.lab).map((kind) => ({ unit, kind })),
);

/** Identifies a part in stored progress. */
export const keyOfPart = ({ unit, kind }: Part): string => `${unit.id}/${kind}`;

/** Undefined after the last part. */
export const partAfter = (part: Part): Part | undefined =>
  PARTS[PARTS.findIndex((one) => keyOfPart(one) === keyOfPart(part)) + 1];

/** Counts from 1. */
export const numberOfUnit = (unit: Unit): number => UNITS.indexOf(unit) + 1;

/** The name of the unit's lessons, as in `?course=`. */
export const courseOfUnit = ({ id }: Unit): string => `unit-${id}`;

export const unitOfCourse = (course: string): Unit | undefined =>
  UNITS.find((unit) => courseOfUnit(unit) === course);

/** The unit as homework. An article has no result, and so is no item. */
export const itemsOfUnit = ({ lessons, lab, topic, levels }: Unit): readonly string[] => [
  ...lessons,
  ...(lab ? [itemOfLab(lab.id)] : []),
  ...[...new Set(levels)].map((level) =>
    itemOfIncidents({ catalog: "", count: levels.filter((one) => one === level).length, level, topic }),
  ),
];
