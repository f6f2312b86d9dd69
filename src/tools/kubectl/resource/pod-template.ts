/** Reads and updates the pod spec of a workload (kubectl `pkg/polymorphichelpers/updatepodspec.go`). */
import { matchesWildcards, parseWildcards } from "../../../shared/text/wildcards";
import type { Container, PodSpec } from "../../../kubernetes/api/types";
import { fail } from "../cli/failure";
import type { AnyObject, Info } from "./info";

/** The path to the pod spec for each kind. */
const PATHS: Readonly<Record<string, readonly string[]>> = {
  Pod: ["spec"],
  ReplicationController: ["spec", "template", "spec"],
  Deployment: ["spec", "template", "spec"],
  DaemonSet: ["spec", "template", "spec"],
  ReplicaSet: ["spec", "template", "spec"],
  StatefulSet: ["spec", "template", "spec"],
  Job: ["spec", "template", "spec"],
  CronJob: ["spec", "jobTemplate", "spec", "template", "spec"],
};

type Fields = Readonly<Record<string, unknown>>;

/** @throws Failure if the kind has no pod spec */
export function podSpecOf(object: AnyObject, { mapping }: Pick<Info, "mapping">): PodSpec {
  const path = pathFor(mapping);
  return path.reduce<unknown>((at, key) => (at as Fields | undefined)?.[key] ?? {}, object) as PodSpec;
}

/** Returns the object with its pod spec replaced. @throws Failure if the kind has no pod spec */
export function withPodSpec(object: AnyObject, { mapping }: Pick<Info, "mapping">, spec: PodSpec): AnyObject {
  return replaced(object, pathFor(mapping), spec) as AnyObject;
}

function pathFor({ kind, version }: Info["mapping"]): readonly string[] {
  const path = PATHS[kind];
  if (path === undefined)
    throw fail(`the object is not a pod or does not have a pod template: *${version}.${kind}`);
  return path;
}

function replaced(at: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const fields = (at ?? {}) as Fields;
  return { ...fields, [key]: replaced(fields[key], rest, value) };
}

/** Applies `change` to all containers, including init containers. */
export function mapContainers(spec: PodSpec, change: (container: Container) => Container): PodSpec {
  const { initContainers } = spec;
  return {
    ...spec,
    containers: (spec.containers ?? []).map(change),
    ...(initContainers === undefined ? {} : { initContainers: initContainers.map(change) }),
  };
}

/** Whether a name matches a pattern with `*` wildcards. */
export function matchesName(name: string, pattern: string): boolean {
  return matchesWildcards(name, parseWildcards(pattern, "*"));
}
