/** The types and lookups that the readers of all subjects share. */
import type { Scene, WorkloadView } from "../../worker/protocol/protocol";
import type { PROPERTIES, Subject } from "../format/properties";
import type { CommandOutputLookup } from "./command-result";
import type { LearnerCommand } from "./learner-commands";

/** The current scene, and the one at the start of the step. */
export interface ReadContext {
  readonly scene: Scene;
  readonly begin: Scene;
  readonly outputOf: CommandOutputLookup;
  readonly commands?: readonly LearnerCommand[];
  readonly addsSpellings?: boolean;
  readonly printed?: string;
}

/** Maps property types to TypeScript types. */
interface Values {
  readonly number: number;
  readonly "yes or no": boolean;
  readonly text: string;
  readonly quantity: string;
}

type Properties<S extends Subject> = (typeof PROPERTIES)[S];
type Readings<S extends Subject, T> = {
  readonly [P in keyof Properties<S>]: (
    thing: T,
    context: ReadContext,
  ) => Values[Properties<S>[P] & keyof Values] | undefined;
};

/** The lookup by name and the property readers of one subject. */
export interface Kind<S extends Subject, T> {
  readonly find: (scene: Scene, name: string) => T | undefined;
  /** For a subject that `find` cannot look up in the scene. */
  readonly exists?: (thing: T, context: ReadContext) => boolean | undefined;
  readonly read: Readings<S, T>;
}

/** The lookup for unnamed singletons. */
export const one = (): object => ({});

/** Matches `web` in the default namespace, or a qualified name such as `shop/web`. */
export const isCalled = (
  thing: { readonly namespace: string; readonly name: string },
  name: string,
): boolean =>
  name === thing.name ? thing.namespace === "default" : name === `${thing.namespace}/${thing.name}`;

/** Workloads of different kinds can share a name. A Deployment takes precedence. */
export function findWorkload({ workloads }: Scene, name: string): WorkloadView | undefined {
  // A CronJob has no pods of its own, and must not hide a workload of the same name.
  const named = Object.values(workloads).filter((workload) => !workload.cron && isCalled(workload, name));
  return named.find(({ kind }) => kind === "Deployment") ?? named[0];
}
