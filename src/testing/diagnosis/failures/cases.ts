/** The cases of the sweep, which it reads from the menus of each layout. */
import type { Entity } from "../../../app/ui/core/navigation/entity-mark";
import type { ClusterConfig } from "../../../cluster/commands";
import { twoHashes } from "../../../shared/encoding/hash";
import { Stage } from "./stage";

const inOneZone = (...names: string[]): NonNullable<ClusterConfig["machines"]> =>
  names.map((name) => ({ name, role: name.startsWith("master") ? "master" : "worker", zone: "zone-a" }));

const LAYOUTS: Readonly<Record<string, Partial<ClusterConfig>>> = {
  "one-master": {
    masters: 1,
    workers: 2,
    cloud: false,
    machines: inOneZone("master-1", "worker-1", "worker-2"),
  },
  "three-masters": { masters: 3, workers: 3, cloud: true },
  managed: { controlPlane: "managed", masters: 3, workers: 2, cloud: true },
  shared: { controlPlane: "shared", masters: 3, workers: 0, cloud: false },
  "one-machine": { controlPlane: "shared", masters: 1, workers: 0, cloud: false },
};

/** Harmful items that are no failure with a repair: a removal, and a crash that ends by itself. */
const NO_FAILURES: ReadonlySet<string> = new Set(["remove-worker", "crash-process"]);

const PAIRS = 200;
/** In seconds: past the node controller's grace period, and past the pods' toleration too. */
const HOLD = { short: 70, long: 380 };
/** One case in this many has the long hold. */
const LONG_SHARE = 10;

/** An item of an entity's menu. */
export interface Failure {
  readonly action: string;
  readonly entity: Entity;
}

export interface Case {
  readonly title: string;
  readonly config: Partial<ClusterConfig>;
  readonly failures: readonly Failure[];
  /** The seconds between two failures, and after the last. */
  readonly gap: number;
  readonly hold: number;
  readonly repairsLastFirst: boolean;
}

const nameOf = ({ action, entity }: Failure): string => `${action} ${entity.id}`;

function failuresIn(stage: Stage): Failure[] {
  const { scene } = stage;
  const all = Object.values(scene.hosts)
    .flatMap(({ id, processes }): Entity[] => [
      { kind: "host", id },
      ...processes.map((process): Entity => ({ kind: "process", id: process.id })),
    ])
    .flatMap((entity) =>
      stage
        .menuOf(entity)
        .filter(({ id, harms }) => !NO_FAILURES.has(id) && harms?.({ scene, entity }) !== undefined)
        .map(({ id }) => ({ action: id, entity })),
    );
  return [...new Map(all.map((failure) => [nameOf(failure), failure])).values()];
}

/** Each kind of failure alone in each layout, on a seeded target, and the seeded pairs. */
export function casesOf(seed: string): Case[] {
  const draw = (key: string, count: number): number => (twoHashes(`${seed} ${key}`)[0] >>> 0) % count;
  const pick = <T>(key: string, list: readonly T[]): T => list[draw(key, list.length)]!;
  const caseOf = (layout: string, key: string, failures: readonly Failure[]): Case => ({
    title: `${layout}, ${key}: ${failures.map(nameOf).join(" + ")}`,
    config: { ...LAYOUTS[layout], seed: draw(`cluster ${layout} ${key}`, 1e6), traffic: 1 },
    failures,
    gap: pick(`gap ${key}`, [1, 10, 60]),
    hold: draw(`hold ${layout} ${key}`, LONG_SHARE) === 0 ? HOLD.long : HOLD.short,
    repairsLastFirst: draw(`order ${key}`, 2) === 0,
  });
  const layouts = Object.entries(LAYOUTS).map(([layout, config]) => {
    const failures = failuresIn(new Stage(config));
    const kinds = [...Map.groupBy(failures, (failure) => nameOf(failure).replaceAll(/-\d+/g, "")).values()];
    return { layout, kinds };
  });
  const alone = layouts.flatMap(({ layout, kinds }) =>
    kinds.map((kind, index) => caseOf(layout, `alone ${index + 1}`, [pick(`${layout} ${index}`, kind)])),
  );
  const pairs = Array.from({ length: PAIRS }, (_, index) => {
    const { layout, kinds } = layouts[index % layouts.length]!;
    const key = `pair ${index + 1}`;
    const first = pick(`first ${key}`, pick(`first kind ${key}`, kinds));
    const others = kinds
      .map((kind) => kind.filter((one) => one !== first))
      .filter(({ length }) => length > 0);
    return caseOf(layout, key, [first, pick(`second ${key}`, pick(`second kind ${key}`, others))]);
  });
  return [...alone, ...pairs];
}
