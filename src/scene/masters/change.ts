/** Chooses the field by which the members' copies of an object are told apart. */
import { StoredValue } from "../../kubernetes/apiserver/storage/stored-value";
import type { EntryRound } from "../../kubernetes/etcd/entry-round";
import { valueOf } from "./entry";
import type { FieldChange } from "./types";

const SECTIONS = [["spec"], ["data"], ["metadata", "labels"], ["status"]];

const isNested = (value: unknown): value is object => typeof value === "object" && value !== null;

const read = (object: unknown, path: readonly string[]): unknown =>
  path.reduce((value, name) => (isNested(value) ? Reflect.get(value, name) : undefined), object);

const textOf = (value: unknown): string | undefined =>
  typeof value === "string" ? value : value === undefined ? undefined : JSON.stringify(value);

function changedPaths(before: unknown, after: unknown, path: readonly string[]): (readonly string[])[] {
  const value = read(after, path);
  if (value === undefined || value === read(before, path)) return [];
  const old = read(before, path);
  // After a removal, equal positions hold different items.
  if (Array.isArray(value) && Array.isArray(old) && value.length < old.length) return [];
  return isNested(value)
    ? Object.keys(value).flatMap((name) => changedPaths(before, after, [...path, name]))
    : [path];
}

export function changeOf(round: EntryRound, hosts: readonly string[]): FieldChange | undefined {
  const objectOn = (host: string): unknown => {
    const value = round.before.get(host);
    return value instanceof StoredValue ? value.object : undefined;
  };
  const { object, seal } = valueOf(round) ?? {};
  const before = objectOn(round.process.host.name);
  if (!object || !before || seal || object.kind === "Secret") return undefined;
  const path = SECTIONS.flatMap((section) => changedPaths(before, object, section)).find(
    (one) => !one.includes("conditions"),
  );
  return (
    path && {
      field: path.findLast((name) => Number.isNaN(Number(name))) ?? "",
      after: textOf(read(object, path)) ?? "",
      before: hosts.map((host) => textOf(read(objectOn(host), path))),
    }
  );
}
